import { expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { stagesOf } from '../../src/lab/plan/stages.ts';
import { curveFor, curveOver, doublingOver, scalingCounts } from '../../src/lab/plan/thread-counts.ts';
import { coresOrder } from '../../src/machine/placement/placement-order.ts';
import { HYBRID, macOf } from '../machine/mac.ts';
import { type SyntheticMachine, syntheticTopology } from '../machine/synthetic-machine.ts';

const orderOf = (machine: SyntheticMachine) => coresOrder(syntheticTopology(machine).cpus);
const EPYC = { packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 };

test.for([
  [{ coresPerL3: 1 }, [1, 2]],
  [{ coresPerL3: 2 }, [1, 2]],
  [{ coresPerL3: 8, threadsPerCore: 2 }, [1, 2, 4, 6, 8, 16]],
  [{ packages: 2, coresPerL3: 22, threadsPerCore: 2 }, [1, 2, 8, 22, 44, 88]],
  [EPYC, [1, 2, 8, 32, 64, 128, 256]],
] as const)('the default curve of %o', ([machine, points]) => {
  expect(curveOver(orderOf(machine), 'default')).toEqual(points);
});

test.for([
  [{ coresPerL3: 2 }, [1, 2], [1, 2]],
  [{ coresPerL3: 4 }, [1, 2, 4], [1, 2, 4]],
  [{ coresPerL3: 8, threadsPerCore: 2 }, [1, 2, 4, 8, 16], [1, 2, 4, 8, 16]],
  [{ coresPerL3: 14, kinds: { P: '0-5', E: '6-13' } }, [1, 2, 4, 6, 8, 14], [1, 2, 4, 6, 14]],
  [{ l3PerNode: 2, coresPerL3: 6, threadsPerCore: 2 }, [1, 2, 4, 6, 12, 24], [1, 2, 6, 12, 24]],
  [{ packages: 2, coresPerL3: 22, threadsPerCore: 2 }, [1, 2, 4, 8, 22, 44, 88], [1, 2, 22, 44, 88]],
  [{ ...EPYC, nodesPerPackage: 2, l3PerNode: 4 }, [1, 2, 8, 32, 64, 128, 256], [1, 2, 64, 128, 256]],
] as const)('the counts of a main lab double and have the boundaries of %o', ([machine, usual, quick]) => {
  expect(doublingOver(orderOf(machine), 'default')).toEqual(usual);
  expect(doublingOver(orderOf(machine), 'quick')).toEqual(quick);
});

test('a quick curve has only its ends, and a thorough one never more than doubles', () => {
  expect(curveOver(orderOf(EPYC), 'quick')).toEqual([1, 2, 256]);
  expect(curveOver(orderOf(EPYC), 'thorough')).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256]);
});

test('a hybrid machine has a point where the strong cores are full', () => {
  const order = orderOf({ coresPerL3: 14 }).map((cpu, at) => ({ ...cpu, kind: at < 5 ? 1 : 0 }));
  expect(curveOver(order, 'default')).toContain(5);
});

test('without a topology the curve still has inner points', () => {
  expect(curveOver(Array(10).fill(null), 'default')).toEqual([1, 2, 4, 8, 10]);
});

test('all CPUs are oversubscribed where that takes few threads, or where threads are not pinned', () => {
  const range = { doubling: [], maxWorkers: 1024, maxThreads: 1024, canCrowd: true };
  const counts = scalingCounts(2);
  expect(counts(16, { ...range, curve: [1, 2, 16] })).toEqual([2, 16, 64]);
  expect(counts(64, { ...range, curve: [1, 2, 64] })).toEqual([2, 64]);
  expect(counts(64, { ...range, curve: [1, 2, 64], canCrowd: false })).toEqual([2, 64, 128]);
  expect(counts(64, { ...range, curve: [1, 2, 40], canCrowd: false, maxWorkers: 40 })).toEqual([2, 40]);
});

test('every lab tells its thread counts to a caller that knows only the number of CPUs', async () => {
  for (const lab of (await findLabs()).values())
    for (const cpus of [1, 2, 64]) expect(lab.threads(cpus).filter(Number.isInteger), lab.name).not.toEqual([]);
});

test.for(['quick', 'default'] as const)('on a Mac, each %s curve has a point where the P cores end', async (effort) => {
  const choice = { subjects: null, backends: ['js'], threads: null, capacitySlots: 1024, effort, pin: 'none' } as const;
  const { context } = stagesOf((await findLabs()).get('counters')!, macOf(HYBRID).topology, choice).main;
  expect(curveFor(context, true)).toContain(6);
  expect(curveFor(context, false).filter((count) => count <= 10)).toEqual([1, 2, 6, 10]);
});
