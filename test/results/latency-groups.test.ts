import { expect, test } from 'vitest';
import { groupsResult } from '../../src/report/charts/groups-result.ts';
import type { CpuPlace } from '../../src/results/values/cpu-order.ts';
import { inferLevels } from '../../src/results/values/latency-groups.ts';
import { pairsOf } from '../../src/results/values/pair-matrix.ts';
import { byDistance, type Cost, machineWith, placesOf, tourCell } from '../report/pair-cells.ts';

const TWO_SOCKETS = placesOf({ packages: 2, coresPerPackage: 8, coresPerL3: 4, smt: 2 });

const matrixOf = (places: readonly CpuPlace[], cost: Cost = byDistance, share = 1) =>
  pairsOf(tourCell(places, { subject: 'cas', cost, share, passes: 1 }), []);
const sentenceOf = (pairs: ReturnType<typeof matrixOf>, reported: readonly CpuPlace[], trust?: string) =>
  groupsResult(pairs, machineWith(reported, trust).topology).sentence;

test('SMT siblings, L3 groups and sockets are found in the latencies alone', () => {
  const pairs = matrixOf(TWO_SOCKETS);
  const levels = inferLevels(pairs);
  expect(levels.map(({ kind, groups }) => [kind, groups.length, groups[1].slice(0, 5)])).toEqual([
    ['smt', 16, [1, 17]],
    ['l3', 4, [4, 5, 6, 7, 20]],
    ['socket', 2, [8, 9, 10, 11, 12]],
  ]);
  expect(levels.map(({ withinNs }) => Math.round(withinNs / 5) * 5)).toEqual([10, 25, 45]);
  expect(sentenceOf(pairs, TWO_SOCKETS)).toBe(
    'The latencies suggest 16 SMT pairs, 4 L3 groups of 8 CPUs and 2 distant groups of 16 CPUs (sockets, NUMA nodes or dies). The reported topology agrees with the latencies.',
  );
});

test('distant groups are no sockets if they are small, or if the machine reports one socket', () => {
  const clusters = (size: number) =>
    Array.from({ length: 2 * size }, (_, b) =>
      Array.from({ length: b }, (_, a) => ({ cpus: [a, b] as const, ns: a < size === b < size ? 45 : 170 })),
    ).flat();
  const oneSocket = placesOf({ packages: 1, coresPerPackage: 16, coresPerL3: 8, smt: 1 });
  const kinds = [
    inferLevels(clusters(4)),
    inferLevels(clusters(8)),
    inferLevels(clusters(8), machineWith(oneSocket, 'physical').topology),
  ];
  expect(kinds.map(([{ kind }]) => kind)).toEqual(['l3', 'socket', 'l3']);
});

test('neither a gradual mesh nor one slow pair makes a level', () => {
  const mesh = placesOf({ packages: 1, coresPerPackage: 24, coresPerL3: 24, smt: 1 });
  expect(inferLevels(matrixOf(mesh, (a, b) => 30 + 1.5 * Math.abs(a.cpu - b.cpu)))).toEqual([]);
  const disturbed: Cost = (a, b) => (a.cpu === 2 && b.cpu === 3 ? 300 : byDistance(a, b));
  expect(sentenceOf(matrixOf(TWO_SOCKETS, disturbed), TWO_SOCKETS)).toContain('agrees');
});

test('a hypervisor that hides SMT and the L3 groups is found out', () => {
  const real = placesOf({ packages: 1, coresPerPackage: 8, coresPerL3: 4, smt: 2 });
  const flat = placesOf({ packages: 1, coresPerPackage: 16, coresPerL3: 16, smt: 1 });
  const sentence = sentenceOf(matrixOf(real), flat, 'virtual');
  expect(sentence).toMatch(/SMT pairs differ from the reported topology in 8 of 120 pairs: .* no common core but take/);
  expect(sentence).toMatch(
    /L3 groups differ from the reported topology in 64 of 120 pairs: .* one L3 cache but take 4\d/,
  );
  expect(sentence).toContain('hypervisor');
});

test('reported siblings and sockets that make no difference are named', () => {
  const reported = placesOf({ packages: 2, coresPerPackage: 2, coresPerL3: 2, smt: 2 });
  expect(
    sentenceOf(
      matrixOf(reported, () => 50),
      reported,
    ),
  ).toMatch(
    /show no groups.* reported cores do not show as groups: pairs take \d\d\.\d ns within.* reported sockets do not show/,
  );
});

test('a level may match the topology under another name', () => {
  const tiles = placesOf({ packages: 1, coresPerPackage: 8, coresPerL3: 8, smt: 1 }).map((place) => ({
    ...place,
    l2: place.cpu >> 1,
  }));
  const pairs = matrixOf(tiles, (a, b) => (a.l2 === b.l2 ? 20 : 90));
  expect(sentenceOf(pairs, tiles)).toContain('agrees');
});

test('a sample of the pairs is checked against the topology, but its groups are not counted', () => {
  const large = placesOf({ packages: 2, coresPerPackage: 32, coresPerL3: 4, smt: 2 });
  const sample = groupsResult(matrixOf(large, byDistance, 0.08), machineWith(large).topology);
  expect(sample.sentence).toMatch(/^The latencies form 4 levels: .* too few to count the groups\. .* agrees/);
  expect(sample.table?.rows.map(([name]) => name)).toEqual(['level 1', 'level 2', 'level 3', 'the whole machine']);
  expect(sentenceOf(matrixOf(large, byDistance, 0.01), large)).toContain('too few to infer groups');
  expect(sentenceOf(matrixOf(large.slice(0, 3)), large)).toBe('Inferring groups needs at least 4 CPUs.');
});
