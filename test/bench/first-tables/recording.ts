/** Plays a planned case's benchmark loop in this thread, and records what each role calls. A step of work stands for 1 ns. */
import { basename, dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import type { Params } from '../../../src/contract.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import type { Played, Thread } from '../broken-subjects/example.ts';
import locks from '../broken-subjects/locks.ts';
import rings from '../broken-subjects/rings.ts';
import signals from '../broken-subjects/signals.ts';
import structures from '../broken-subjects/structures.ts';
import { Trial } from '../broken-subjects/trial.ts';
import work from '../broken-subjects/work.ts';

const EXAMPLES = [...locks, ...structures, ...rings, ...signals, ...work];

export interface Call {
  readonly method: string;
  /** Only the numbers among the arguments. */
  readonly args: readonly number[];
  /** The last reading of the trial's clock. */
  readonly atNs: number;
}

let trial: Trial;
let currentThread: () => Thread;
let calls: Call[][];
let atNs = 0;

/** The test's mocks of the subject, the work and the clock forward to these. */
export const recorder = {
  call(method: string, args: unknown[]): unknown {
    calls[currentThread().rank].push({ method, args: args.filter((arg) => typeof arg === 'number'), atNs });
    return trial.call(method, args);
  },
  nowNs(): number {
    atNs = trial.nowNs();
    return atNs;
  },
  pause: (): void => trial.pause(),
};

/** Returns the calls of each thread. @param sizes - replace parameters that only make the trial long. */
export async function callsOf(
  { scenario, params }: PlannedCell,
  sizes: Params = {},
  changes: Partial<Played> = {},
): Promise<Call[][]> {
  const file = `${basename(dirname(scenario.path))}/${basename(scenario.path, '.ts')}`;
  const example = { ...EXAMPLES.find((candidate) => candidate.file === file), ...changes } as Played;
  const subject: Played['subject'] = (own, current) => {
    currentThread = current;
    return example.subject(own, current);
  };
  trial = new Trial(await import(pathToFileURL(scenario.path).href), { ...example, subject }, { ...params, ...sizes });
  calls = trial.calls.map(() => []);
  await trial.run();
  return calls;
}

export function callsTo(method: string, all: readonly Call[]): Call[] {
  return all.filter((call) => call.method === method);
}

export function workNsIn(all: readonly Call[]): number[] {
  return callsTo('work', all).map(({ args: [steps] }) => steps);
}

/** A method's name, or the nanoseconds of some work. */
export type Step = string | number;

/** Expects that a thread repeats these steps from the first call of `steps[0]` to the last, and does nothing else. */
export function expectLoop(all: readonly Call[], steps: readonly Step[]): void {
  const made = all.map(({ method, args }) => (method === 'work' ? args[0] : method)).filter((step) => step !== 0);
  const rounds = made.slice(made.indexOf(steps[0]), made.lastIndexOf(steps[0]));
  expect(rounds.slice(0, steps.length)).toEqual(steps);
  expect(rounds.findIndex((step, at) => step !== steps[at % steps.length])).toBe(-1);
}

/** Returns how often thread 0 of the running trial has called a method. */
export function callsSoFar(method: string): number {
  return trial?.calls[0].get(method) ?? 0;
}
