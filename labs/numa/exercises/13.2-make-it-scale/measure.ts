/** Times plans on pinned threads of this machine. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { moduleUrl } from '../../../../src/io/paths.mjs';
import { bindMemory } from '../../../../src/machine/memory/bind-memory.ts';
import { allocate } from '../../../../src/machine/memory.ts';
import type { Host } from './host.ts';
import { initialize, type Plan, wordsOf } from './program.ts';
import type { Done, Task } from './worker.ts';

export interface Timing {
  /** Of each trial. */
  readonly elapsedMs: number[];
  isPinned: boolean;
  /** The kernel has accepted the node of every page. */
  readonly isBound: boolean;
}

const WARMUP_TRIALS = 1;
const TRIALS = 5;

/** The plans take turns, so that a noisy period affects all of them. They must be for the same job. */
export async function measure(plans: readonly Plan[], host: Host): Promise<Timing[]> {
  const memories = await Promise.all(plans.map((plan) => placedWords(plan, host)));
  const timings = memories.map(({ isBound }): Timing => ({ elapsedMs: [], isPinned: true, isBound }));
  const url = moduleUrl(new URL('./worker.ts', import.meta.url));
  const workers = plans[0].job.teamOf.map((_, thread) => new Worker(url, { workerData: thread }));
  try {
    for (let trial = -WARMUP_TRIALS; trial < TRIALS; trial++)
      for (const [at, plan] of plans.entries()) {
        const threads = await runOnce(workers, plan, memories[at].words, host);
        const startNs = Math.min(...threads.map((thread) => Number(thread.startNs)));
        const endNs = Math.max(...threads.map((thread) => Number(thread.endNs)));
        if (trial >= 0) timings[at].elapsedMs.push((endNs - startNs) / 1e6);
        timings[at].isPinned &&= threads.every(({ isPinned }) => isPinned);
      }
    return timings;
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

async function placedWords(plan: Plan, { machine, nodeIds }: Host): Promise<{ words: Int32Array; isBound: boolean }> {
  const pageBytes = 4 * machine.pageWords;
  const pages = Math.ceil(wordsOf(plan) / machine.pageWords);
  const { buffer } = await allocate(pages * pageBytes);
  let isBound = nodeIds !== null;
  for (let page = 0; nodeIds && isBound && page < pages; page++) {
    const view = new Uint8Array(buffer, page * pageBytes, pageBytes);
    isBound = bindMemory(view, nodeIds[plan.placement.pages[page] ?? 0]).isBound;
  }
  return { words: new Int32Array(buffer), isBound };
}

/** @throws Error if the program's result is wrong. */
async function runOnce(workers: readonly Worker[], plan: Plan, words: Int32Array, host: Host): Promise<Done[]> {
  const expected = initialize(words.fill(0), plan);
  const ready = new Int32Array(new SharedArrayBuffer(4));
  const threads = await Promise.all(
    workers.map(async (worker, thread): Promise<Done> => {
      worker.postMessage({ plan, words, ready, cpu: host.cpuIds[plan.placement.cpus[thread]] } satisfies Task);
      return (await once(worker, 'message'))[0];
    }),
  );
  // plain: every thread has reported the end of its run
  const total = (at: Iterable<number>): number => [...at].reduce((sum, word) => (sum + words[word]) | 0, 0);
  if (total(plan.layout.sum) !== expected || total(new Set(plan.layout.count)) !== 2 * plan.job.items)
    throw new Error('The threads have computed a wrong result.');
  return threads;
}
