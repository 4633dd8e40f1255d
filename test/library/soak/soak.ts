/** Runs random episodes until the time is up. A seed fixes the episodes, but not how their threads interleave. */
import assert from 'node:assert/strict';
import { once as event } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, type Worker } from 'node:worker_threads';
import { open, pool } from '../../../src/library/index.ts';
import { createRandom, type Random } from '../../../src/stats/random.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { startExport } from '../in-worker.ts';
import { anyOptions, type Episode, oneOf, THREADS, unlessCancelled } from './episode.ts';
import { locks } from './locks.ts';
import { barriers, conditions, setups } from './meetings.ts';
import { queues } from './queues.ts';

const EPISODES: Record<string, Episode<object>> = { queues, locks, barriers, conditions, setups };
const WEIGHTED = ['queues', 'queues', 'queues', 'locks', ...Object.keys(EPISODES)];

/** How much more memory the last quarter of a run may need than the second one. */
const MAX_GROWTH_MIB = 100;

/** In a worker. */
export function serve(): void {
  // A collected handle would give up its seats, and with them the position of a broadcast consumer.
  let opened: object;
  let hasExited = false;
  process.on('exit', () => {
    hasExited = true;
  });
  parentPort!.on('message', async (message) => {
    if (message === 'exit') process.exit(1);
    const { name, shared, seed, inJavaScript, ...part } = message;
    // A handle without its WebAssembly memory runs the algorithm in JavaScript.
    if (inJavaScript)
      for (const field of Object.values<{ memory?: unknown }>(shared)) if (field.memory) field.memory = undefined;
    opened = open(shared);
    const failure = await EPISODES[name].run(opened, { ...part, random: createRandom(seed) }).catch((error) => error);
    // The error about a held mutex interrupts process.exit(), and a critical section that ends then has lost its lock.
    if (!hasExited) parentPort!.postMessage(failure);
  });
}

async function startThread(): Promise<Worker> {
  const worker = startExport(import.meta.url, 'serve', undefined);
  await event(worker, 'message');
  return worker;
}

/** A call's failure is thrown even if its thread is killed afterwards. */
function play(worker: Worker, message: object): Promise<void> {
  worker.postMessage(message);
  return new Promise((resolve, reject) => {
    const onExit = (): void => resolve();
    worker.once('exit', onExit).once('message', (failure) => {
      worker.off('exit', onExit);
      if (failure) reject(failure);
      else resolve();
    });
  });
}

/** `spare` replaces a killed thread. */
async function runEpisode(name: string, threads: Worker[], spare: Worker | undefined, random: Random): Promise<void> {
  const victim = spare ? random.below(THREADS) : -1;
  const shared = EPISODES[name].create(random, victim);
  const inJavaScript = random.below(3) === 0;
  const [seed, killMs, disturbMs, exits] = [2 ** 32, 10, 10, 4].map(random.below);
  const message = (self: number, isReplacement: boolean) =>
    ({ name, shared, inJavaScript, self, victim, isReplacement, seed: seed + self }) as const;
  const kill = async (): Promise<void> => {
    const worker = threads[victim].on('error', () => {}); // it reports a mutex that it holds
    const exited = new Promise((resolve) => worker.once('exit', resolve));
    while (EPISODES[name].mayKill?.(shared) === false) await sleep(1);
    await sleep(killMs);
    if (exits === 0) worker.postMessage('exit');
    else worker.terminate();
    await exited;
    threads[victim] = spare!;
    await play(spare!, message(victim, true));
  };
  const pending = new Set(threads.keys());
  const hang = Promise.withResolvers<never>();
  const timer = setTimeout(() => hang.reject(new Error(`Threads ${[...pending]} hang.`)), TIMEOUT_MS / 2);
  try {
    const parts = threads.map((worker, self) => play(worker, message(self, false)).then(() => pending.delete(self)));
    const disturbed = sleep(disturbMs).then(() => EPISODES[name].disturb?.(shared));
    await Promise.race([Promise.all([...parts, disturbed, spare && kill()]), hang.promise]);
    EPISODES[name].verify?.(shared, victim);
  } catch (cause) {
    const fields = JSON.stringify({ ...message(-1, false), exits }, (_, value) =>
      ArrayBuffer.isView(value) ? undefined : value,
    );
    throw new Error(`An episode has failed: ${fields}`, { cause });
  } finally {
    clearTimeout(timer);
  }
}

export async function soak(seconds: number, seed: number): Promise<void> {
  const random = createRandom(seed);
  queues.algorithms = (await import('../ring-algorithms.ts')).RING_ALGORITHMS; // too slow for each worker
  const threads = await Promise.all(Array.from({ length: THREADS }, startThread));
  await using workers = pool({ threads: 2 });
  let spare = startThread();
  const totals = { episodes: 0, kills: 0, peakMibByQuarter: [0, 0, 0, 0] };
  for (const quarter of totals.peakMibByQuarter.keys()) {
    const end = performance.now() + 250 * seconds;
    do {
      const hasKill = random.below(6) === 0;
      const replacement = hasKill ? await spare : undefined;
      if (hasKill) spare = startThread();
      await runEpisode(oneOf(random, WEIGHTED), threads, replacement, random);
      const doubled = workers.map([1, 2, 3], 'data:text/javascript,export default (n) => 2 * n', anyOptions(random));
      await doubled.then((results) => assert.deepEqual(results, [2, 4, 6]), unlessCancelled);
      totals.episodes++;
      totals.kills += Number(hasKill);
      const mib = Math.round(process.memoryUsage.rss() / 2 ** 20);
      totals.peakMibByQuarter[quarter] = Math.max(mib, totals.peakMibByQuarter[quarter]);
    } while (performance.now() < end);
  }
  console.log(`soak test: SEED=${seed}`, JSON.stringify(totals));
  await Promise.all([...threads, await spare].map((worker) => worker.terminate()));
  const [, second, , last] = totals.peakMibByQuarter;
  assert(last - second < MAX_GROWTH_MIB, `Memory has grown from ${second} to ${last} MiB.`);
}
