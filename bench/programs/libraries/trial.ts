/** One run of a program: every result is verified, and thread start-up and warm-up are not timed. */
import type { Task } from './tasks.ts';

/** Starts its threads, passes each result to `take` in order, and ends its threads. */
export type Program = (input: unknown, take: Take) => Promise<void>;

export interface Take {
  (result: unknown): void;
  /** Takes the first `length` results at once. A call for each would cost more than passing them between threads. */
  batch(results: Int32Array, length: number): void;
}

/** Results that arrive before the clock starts, as a share of all. */
const WARMUP_SHARE = 0.25;

/** A run has at least one step for the warm-up and three that are timed. */
export const MIN_STEPS = 4;

/** The most that calibration multiplies a run's length by: a short run may only drain a queue that is already full. */
const MAX_GROWTH = 32;

export class WrongResult extends Error {}

export function fileOf({ folder }: Task, name: string): URL {
  return new URL(`${folder}/${name}.ts`, import.meta.url);
}

/**
 * Returns results per second.
 *
 * @param steps - the length of the run, in the task's steps.
 * @throws WrongResult if a result is wrong, missing or surplus.
 */
export async function trial(task: Task, program: Program, steps: number): Promise<number> {
  const count = steps * task.step;
  // Whole steps, so that the clock starts and stops at the end of a batch.
  const warmup = Math.ceil(steps * WARMUP_SHARE) * task.step;
  const checker = new Checker(task, warmup, count);
  const take: Take = (result) => checker.take(result);
  take.batch = (results, length) => checker.takeBatch(results, length);
  await program(task.input(count), take);
  if (checker.firstWrong !== null) throw new WrongResult(`${checker.firstWrong} is wrong`);
  if (checker.taken !== count) throw new WrongResult(`expected ${count} results, found ${checker.taken}`);
  return (1000 * (count - warmup)) / (checker.endMs - checker.startMs);
}

/**
 * The steps with which a run takes about `runMs` without its start-up. It ends only after a run of nearly that length:
 * in shorter ones V8 is still optimizing, and some programs reach a tenth of their speed.
 */
export async function calibrate(task: Task, program: Program, runMs: number): Promise<number> {
  for (let steps = MIN_STEPS; ; ) {
    const wanted = Math.ceil(((await trial(task, program, steps)) * runMs) / 1000 / task.step);
    if (wanted <= 1.5 * steps) return Math.max(MIN_STEPS, wanted);
    steps = Math.min(wanted, steps * MAX_GROWTH);
  }
}

class Checker {
  taken = 0;
  firstWrong: string | null = null;
  startMs = 0;
  endMs = 0;
  readonly #isCorrect: Task['isCorrect'];
  readonly #isCorrectBatch: Task['isCorrectBatch'];
  readonly #warmup: number;
  readonly #count: number;

  constructor({ isCorrect, isCorrectBatch }: Task, warmup: number, count: number) {
    this.#isCorrect = isCorrect;
    this.#isCorrectBatch = isCorrectBatch;
    this.#warmup = warmup;
    this.#count = count;
  }

  /** Does not throw: programs call it from event listeners. */
  take(result: unknown): void {
    if (!this.#isCorrect(result, this.taken)) this.firstWrong ??= `result ${this.taken}`;
    this.#advance(1);
  }

  takeBatch(results: Int32Array, length: number): void {
    if (length === 0) return;
    if (!this.#isCorrectBatch?.(results, length, this.taken)) this.firstWrong ??= `the batch from result ${this.taken}`;
    this.#advance(length);
  }

  #advance(results: number): void {
    const wasWarmingUp = this.taken < this.#warmup;
    this.taken += results;
    if (wasWarmingUp && this.taken >= this.#warmup) this.startMs = performance.now();
    if (this.taken === this.#count) this.endMs = performance.now();
  }
}
