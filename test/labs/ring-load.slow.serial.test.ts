/** The open loop against queues whose latency is known. A busy machine only adds to it, so all bounds are lower ones. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Params, ThreadOutcome } from '../../src/contract.ts';
import { discover, PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { SERVICE_NS } from '../lab/fixtures/slow-ring.ts';
import { ITEMS_PER_STALL, STALL_MS } from '../lab/fixtures/stalling-ring.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const scenario = (await discover()).scenario('ring', 'load');
const defaults = Object.fromEntries(Object.entries(scenario.spec.params).map(([name, one]) => [name, one.default]));

/** The threads of the first trial after the warm-up that timed at least `minSamples` items. */
async function trialOf(path: string, asked: Params, trialMs: number, minSamples: number): Promise<ThreadOutcome[]> {
  const subject = await subjectAt(join(PROJECT, path));
  const params = { ...defaults, ...asked };
  expect(scenario.spec.refuses(subject.spec, params)).toBeNull();
  const cell = new OpenCell({ subject, scenario, params, cpus: [null, null], kernel: null }, TIMEOUT_MS);
  try {
    for (let trial = 0; ; trial++) {
      const threads = await cell.trial(trial === 0 ? 1 : trialMs);
      expect(scenario.spec.violations(threads, params, subject.spec)).toEqual([]);
      if (trial > 0 && threads[1].samples.length >= minSamples) return threads;
    }
  } finally {
    await cell.close();
  }
}

test('in a burst, the k-th item takes k service times', async () => {
  const burstItems = 8;
  const [, { samples }] = await trialOf('test/lab/fixtures/slow-ring.ts', { itemsPerSecond: 1000, burstItems }, 50, 24);
  expect([...samples].filter((ns, at) => ns < ((at % burstItems) + 1) * SERVICE_NS)).toEqual([]);
});

test('in overload, each item waits longer by the service time minus the gap, also while the ring is full', async () => {
  const gapNs = SERVICE_NS / 2;
  const params = { itemsPerSecond: 1e9 / gapNs, capacitySlots: 4 };
  const [, { samples }] = await trialOf('test/lab/fixtures/slow-ring.ts', params, 50, 100);
  expect([...samples].filter((ns, at) => ns < SERVICE_NS + at * (SERVICE_NS - gapNs))).toEqual([]);
});

test('a stall of 10 ms counts for every item that was due meanwhile, and so appears in the p99', async () => {
  const params = { itemsPerSecond: 10_000 };
  const threads = await trialOf('test/lab/fixtures/stalling-ring.ts', params, 150, 2 * ITEMS_PER_STALL);
  const stallNs = STALL_MS * 1e6;
  const dueInHalfAStall = (params.itemsPerSecond * STALL_MS) / 2000;
  expect(threads[1].samples.filter((ns) => ns >= 0.48 * stallNs).length).toBeGreaterThanOrEqual(dueInHalfAStall);
  // The slowest hundredth are the first 5 to 10 items behind each stall.
  expect(scenario.spec.figures?.(threads, params, {} as never).p99Ns).toBeGreaterThan(0.8 * stallNs);
});
