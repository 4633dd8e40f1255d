import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readLatencyCsv } from '../../src/results/format/latency-csv.ts';
import { inferLevels } from '../../src/results/values/latency-groups.ts';
import { PUBLISHED, rangeOf } from '../../src/results/values/published-latencies.ts';
import { externalData, NEEDS_DATA } from '../external-data.ts';
import { machineWith, placesOf, tourCell } from '../report/pair-cells.ts';
import { build, recordOf } from '../report/thread-cells.ts';

test('the latency report places the fastest matrix among the published machines', async () => {
  const places = placesOf({ packages: 1, coresPerPackage: 4, coresPerL3: 4, smt: 1 });
  const cells = [300, 60].map((ns) => tourCell(places, { subject: `${ns}`, cost: () => ns }));
  const record = recordOf(cells, { x: null, views: ['published'] }, { machine: machineWith(places) });
  const { sentence, table } = await build('published', record);
  expect(sentence).toMatch(
    /^This machine has a median latency of (?:59|6[01])\.\d ns .* lower than 23 of 36 published/,
  );
  expect(sentence).toMatch(/native code, one-way/);
  expect(table?.rows.findIndex(([name]) => name === 'This machine')).toBe(13);
});

/** The hardware, as groups of each kind: `8 smt` is eight cores with two threads. */
const HARDWARE: Readonly<Record<string, string>> = {
  'EPYC 7773X': '64 smt, 8 l3',
  '2× EPYC 7R13': '96 smt, 12 l3, 2 socket',
  '2× EPYC 7742': '128 smt, 32 l3, 2 socket',
  'Ryzen 7 2700X': '8 smt, 2 l3',
  'Ryzen 7 5700X': '8 smt',
  'Ryzen 7 5800U': '8 smt',
  'Ryzen 9 5900HX': '8 smt',
  'Ryzen 9 5900X': '12 smt, 2 l3',
  'Ryzen 9 5950X': '16 smt, 2 l3',
  'Threadripper 1950X': '16 smt, 4 l3, 2 socket', // two NUMA nodes in one socket
  'Threadripper 3960X': '24 smt, 8 l3',
  'AWS Graviton2': '',
  'AWS Graviton3': '',
  'Apple M1 Pro': '3 l3', // the last cache that these clusters have to themselves is the L2
  '2× IBM Power7': '2 socket', // one thread of each core was measured
  '2× SPARC T4': '2 socket', // likewise
  '2× Xeon 6242': '32 smt, 2 socket',
  '2× Xeon E5-2630 v4': '20 smt, 2 socket',
  '2× Xeon E5-2680 v4': '28 smt, 2 socket',
  '2× Xeon E5-2690': '16 smt, 2 socket',
  '2× Xeon E5-2695 v4': '36 smt, 2 socket',
  '2× Xeon 8275CL': '48 smt, 2 socket',
  '2× Xeon 8375C': '64 smt, 2 socket',
  'Xeon 6242': '16 smt',
  'Xeon Phi 7210': '32 cluster',
  'Kunpeng 920-6426': '2 l3',
  'Core i5-10310U': '4 smt',
  'Core i5-4590': '',
  'Core i7-1165G7': '4 smt',
  'Core i7-6700K': '4 smt',
  'Core i9-12900K': '8 smt',
  'Core i9-9900K': '8 smt',
  'Atom D510': '2 smt',
  'Loongson 3A5000HV': '',
};

/** Where the inference falls short of the hardware. */
const KNOWN_MISSES: Readonly<Record<string, string>> = {
  'Ryzen 9 7950X': '9 smt, 2 l3', // 16 cores; the values come in steps of 5 ns
  '2× Xeon X5650': '12 smt, 2 l3', // the two groups are sockets, only 74 ns apart
};

const folder = externalData('core-to-core');

describe.skipIf(folder === null)(`the published matrices (${NEEDS_DATA})`, () => {
  test.for(PUBLISHED)('$name gives the stored values and its groups', ({ file, ...stored }) => {
    const pairs = readLatencyCsv(readFileSync(join(folder ?? '', file)));
    const { nearestNs, medianNs, farthestNs, ...rest } = rangeOf(stored.name, pairs);
    const [near, middle, far] = [nearestNs, medianNs, farthestNs].map((ns) => Number(ns.toPrecision(3)));
    expect({ ...rest, nearestNs: near, medianNs: middle, farthestNs: far }).toEqual(stored);
    const found = inferLevels(pairs).map(
      ({ kind, groups }) => `${groups.filter(({ length }) => length > 1).length} ${kind}`,
    );
    expect(found.join(', ')).toBe(HARDWARE[stored.name] ?? KNOWN_MISSES[stored.name]);
  });
});
