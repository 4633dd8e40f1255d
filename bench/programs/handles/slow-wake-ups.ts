/** Two unpinned threads that wait for each other, with a delay added to every wake-up from `Atomics.wait`. */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { barrier, condition, mutex, open, ring } from '../../../src/library/index.ts';
import type { Random } from '../../../src/stats/random.ts';
import { interleave } from '../interleave.ts';

export const DELAYS_US: readonly number[] = [0, 20, 40, 100];

/** While V8 compiles, its threads take CPUs from these two. */
const WARM_UP_MS = 800;
const TRIAL_MS = 60;
const TRIALS = 9;
const ROUNDS_PER_CLOCK_READ = 20;

function createObjects() {
  const word = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
  return {
    requests: ring(),
    responses: ring(),
    step: barrier(2),
    changed: condition(mutex()),
    turn: word(),
    delayUs: word(),
  };
}

type Objects = ReturnType<typeof createObjects>;
/** One thread's part of a round. Thread 0 is timed. */
type Round = (objects: Objects, thread: number) => void;

function work(minUs: number, maxUs = minUs): void {
  if (maxUs === 0) return;
  const endMs = performance.now() + (minUs + Math.random() * (maxUs - minUs)) / 1000;
  while (performance.now() < endMs);
}

function roundTrip(minUs: number, maxUs: number): Round {
  return ({ requests, responses }, thread) => {
    if (thread === 0) {
      requests.push(7);
      if (responses.pop() !== 7) throw new Error('The response differs from the request: fix the ring.');
      return;
    }
    const request = requests.pop()!;
    work(minUs, maxUs);
    responses.push(request);
  };
}

function phase(minUs: number, maxUs: number): Round {
  return ({ step }) => {
    work(minUs, maxUs);
    step.wait();
  };
}

function takeTurn({ changed, turn }: Objects, thread: number): void {
  changed.mutex.lock();
  changed.wait(() => turn[0] === thread); // plain, as below: under the mutex
  turn[0] = 1 - thread;
  changed.notifyAll();
  changed.mutex.unlock();
}

export const ROUNDS: Readonly<Record<string, Round>> = {
  'round trip through two rings': roundTrip(0, 0),
  'the same with 20 to 40 µs of work': roundTrip(20, 40),
  'two turns at a condition()': takeTurn,
  'barrier(), tight loop': phase(0, 0),
  'barrier(), phases of 10 to 30 µs': phase(10, 30),
};

/** Microseconds per round, by delay and then by trial. Thread 1 falls asleep between two trials. */
export async function timeWithDelays(name: string, random: Random): Promise<number[][]> {
  const objects = createObjects();
  const threads = [0, 1].map(
    (thread) => new Worker(new URL(import.meta.url), { workerData: { name, objects, thread } }),
  );
  const runTrial = async (delayUs: number, durationMs = TRIAL_MS): Promise<number> => {
    Atomics.store(objects.delayUs, 0, delayUs); // [relaxed] pairs with the load in delayWakeUps
    threads[0].postMessage(durationMs);
    const [roundUs] = await once(threads[0], 'message');
    return roundUs;
  };
  try {
    await runTrial(0, WARM_UP_MS);
    return await interleave(DELAYS_US, TRIALS, random, runTrial);
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

function delayWakeUps(delayUs: Int32Array): void {
  const { wait } = Atomics;
  Atomics.wait = ((...args: Parameters<typeof wait>) => {
    const outcome = wait(...args);
    if (outcome === 'ok') work(Atomics.load(delayUs, 0)); // [relaxed] pairs with the store in runTrial
    return outcome;
  }) as typeof wait;
}

function timeRounds(runRound: () => void, durationMs: number): number {
  const startMs = performance.now();
  let rounds = 0;
  for (; performance.now() - startMs < durationMs; rounds += ROUNDS_PER_CLOCK_READ)
    for (let i = 0; i < ROUNDS_PER_CLOCK_READ; i++) runRound();
  return (1000 * (performance.now() - startMs)) / rounds;
}

if (!isMainThread) {
  const { name, objects, thread } = workerData as { name: string; objects: Objects; thread: number };
  const opened = open(objects);
  const round = ROUNDS[name];
  const runRound = (): void => round(opened, thread);
  delayWakeUps(opened.delayUs);
  if (thread === 1) for (;;) runRound();
  parentPort?.on('message', (durationMs: number) => parentPort?.postMessage(timeRounds(runRound, durationMs)));
}
