/** bench/barrier/episodes.ts, without work, for an adapter whose `wait` returns a promise. */
import { nowNs } from '../../src/atomics/clock.ts';
import type { BarrierSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { GUARDED, ITEMS, LATE_NS, OPS, STOP } from '../../src/lab/harness/protocol.ts';
import episodes from '../barrier/episodes.ts';
import { objects } from './subject.ts';

/** The last episode of this trial, once the first thread has chosen it. */
const LAST = GUARDED;

export async function pass(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  await objects.last.wait(); // some threads start late, so this episode does not count
  mine[LATE_NS] = (nowNs() - beganNs) | 0; // plain: own words
  let episode = 0;
  do {
    episode++;
    // [acquire] pairs with the main thread's store of STOP; [relaxed] the barrier under test publishes LAST
    if (self === 0 && Atomics.load(control, STOP) !== 0) Atomics.store(control, LAST, episode);
    await objects.last.wait();
  } while (Atomics.load(control, LAST) !== episode); // [relaxed] see the store
  await objects.last.wait();
  if (self === 0) Atomics.store(control, LAST, 0); // [relaxed] all threads have read it before that episode
  mine[ITEMS] = episode; // plain: own words, published by the worker's add to FINISHED
  mine[OPS] = self === 0 ? episode + 1 : 0;
}

export default {
  ...episodes,
  name: 'episodes-async',
  params: { threads: episodes.params.threads },
  limits: (params) => episodes.limits({ ...params, workNs: 0 }),
} satisfies ScenarioSpec<BarrierSpec>;
