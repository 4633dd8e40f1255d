/** The grader of exercise 14.3 accepts other designs and rejects subtle bugs, and its measurements follow the theory. */
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { Curve, LawChart } from '../../src/course/exercise.ts';
import { exerciseIn } from '../../src/course/find.ts';
import { load } from '../../src/course/load.ts';
import { type Variant, verdictOf } from './variants.ts';

const changed = (...replace: [string, string][]): Variant => ({ replace });
const consumer = (code: string): Variant => ({ holes: { 'return a consumer': code } });
const partitioner = (code: string): Variant => ({ holes: { 'return the partition': code } });

const BY_SEQUENCE = consumer(`
  let next = partition.committed(group);
  return {
    poll() {
      const [entry] = partition.fetch(next, 1);
      if (!entry) return;
      const row = store.get(entry.key) ?? { values: [], metadata: [] };
      const seen = new Map(row.metadata);
      if (entry.sequence > (seen.get(entry.producer) ?? -1)) {
        row.values.push(entry.value);
        store.put(entry.key, { ...row, metadata: [...seen.set(entry.producer, entry.sequence)] });
      }
      partition.commit(group, ++next);
    },
  };`);

const DRAINING = consumer(`
  const cache = new Map();
  return {
    poll() {
      const entries = [];
      const start = partition.committed(group);
      for (let batch; (batch = partition.fetch(start + entries.length, Infinity)).length > 0; ) entries.push(...batch);
      for (const [key, own] of Map.groupBy(entries, ({ key }) => key)) {
        const { values, metadata } = cache.get(key) ?? store.get(key) ?? { values: [], metadata: { next: 0 } };
        const fresh = own.filter(({ offset }) => offset >= metadata.next).map(({ value }) => value);
        cache.set(key, { values: values.concat(fresh), metadata: { next: own.at(-1).offset + 1 } });
        store.put(key, cache.get(key));
      }
      if (entries.length > 0) partition.commit(group, entries.at(-1).offset + 1);
    },
  };`);

const SCANNING: Variant = {
  holes: {
    'return an empty partition': `
      return new (class {
        #log = []; #commits = Object.create(null);
        append(record) {
          const own = this.#log.filter(({ producer }) => producer === record.producer);
          if (record.sequence === own.length) return this.#log.push(Object.assign(record, { offset: this.#log.length, extra: 1 })) - 1;
          return own[record.sequence]?.offset ?? null;
        }
        fetch(from, count) { return this.#log.slice(from).slice(0, count); }
        commit(group, offset) { if (offset > this.committed(group)) this.#commits[group] = offset; }
        committed(group) { return this.#commits[group] ?? 0; }
      })();`,
  },
};

test.each<[string, Variant]>([
  ['deduplication by producer and sequence number', BY_SEQUENCE],
  ['a consumer that drains the partition and writes each key once', DRAINING],
  ['a partition that scans its log', SCANNING],
  ['the hash djb2', changed(['hash = 0', 'hash = 5381'], ['31 * hash', '33 * hash'])],
  ['the hash FNV-1a', changed(['31 * hash + key.charCodeAt(i)', 'Math.imul(hash ^ key.charCodeAt(i), 16777619)'])],
])('%s passes', async (_, variant) => {
  expect(await verdictOf('14.3', variant)).toBe('pass');
});

const COMMIT = 'partition.commit(group, start + entries.length);';

test.each<[string, Variant, RegExp]>([
  ['hashes only the length', partitioner('return key.length % partitionCount;'), /^partitioner: .*its share/],
  ['lets the hash go negative', changed(['>>> 0', '| 0']), /^partitioner: Expected an integer/],
  ['returns no partition', { holes: { 'return an empty partition': '' } }, /^append and fetch: .*function append/],
  [
    'removes what it fetches',
    changed(['slice(offset, offset + maxCount)', 'splice(offset, maxCount)']),
    /^append and fetch: /,
  ],
  ['takes maxCount for an offset', changed(['offset + maxCount', 'maxCount']), /^append and fetch: .*must return/],
  [
    'answers a retry with the latest offset',
    changed(['offsets[record.sequence]', 'offsets.at(-1)']),
    /^retried appends: /,
  ],
  [
    'remembers five appends',
    changed(['offsets[record.sequence]', 'offsets.length - record.sequence > 5 ? null : $&']),
    /^retried appends: /,
  ],
  [
    'shares offsets between groups',
    changed(['groups.get(group) ?? 0', 'Math.max(0, ...groups.values())']),
    /^committed offsets: /,
  ],
  ['never commits', changed([COMMIT, '']), /^consumer: .*left the committed offset/],
  ['assumes a full batch', changed(['start + entries.length', 'start + 10']), /^consumer: .*the partition ends/],
  ['always starts from 0', changed(['start = partition.committed(group)', 'start = 0']), /^consumer: .*must resume/],
  [
    'compares sequence numbers of different producers',
    changed(['{ key, value, offset }', '{ key, value, sequence: offset }']),
    /^consumer: .*lost/,
  ],
  [
    'compares offsets as text',
    changed(['offset > Number(metadata)', 'String(offset) > String(metadata)']),
    /^consumer: .*lost/,
  ],
  [
    'keeps every offset',
    changed(
      ['metadata: offset }', 'metadata: [metadata, offset].flat() }'],
      ['Number(metadata)', '[metadata].flat().at(-1)'],
    ),
    /^consumer: .*metadata has grown/,
  ],
  [
    'keeps a Set in the row',
    changed(['metadata: offset }', 'metadata: new Set([offset]) }']),
    /^consumer: .*plain data/,
  ],
  [
    'remembers nine offsets per row',
    changed(
      ['metadata: offset }', 'metadata: [metadata, offset].flat().slice(-9) }'],
      ['offset > Number(metadata)', '![metadata].flat().includes(offset)'],
    ),
    /^one crash: .*twice/,
  ],
  ['takes offset 0 for none', changed(['Number(metadata)', '(metadata || -1)']), /^one crash: .*twice/],
  [
    'skips only the last record of a key',
    changed(['offset > Number(metadata)', 'offset !== metadata']),
    /^one crash: .*twice/,
  ],
  [
    'commits each record before it writes the row',
    changed(['const { values, metadata }', 'partition.commit(group, offset + 1);\n$&']),
    /^one crash: .*lost/,
  ],
  [
    'skips a whole batch if its first record was applied',
    changed(['if (offset > Number(metadata))', 'if (offset <= Number(metadata)) break;\n']),
    /^one crash: .*lost/,
  ],
  [
    'lowers the mark when it skips a record',
    changed([' metadata: offset });', '$&\nelse store.put(key, { values, metadata: offset });']),
    /^one crash: .*twice/,
  ],
  [
    'takes a maxCount of 0 for none',
    changed(['offset + maxCount', 'offset + (maxCount || 10)']),
    /^append and fetch: /,
  ],
  [
    'takes a producer without a name for an error',
    changed(['const offsets =', 'if (!record.producer) return null;\n$&']),
    /^append and fetch: /,
  ],
  [
    "splits a producer's name at a colon",
    changed(['get(record.producer)', "get(record.producer.split(':')[0])"]),
    /^append and fetch: /,
  ],
  [
    'needs a read before the first commit',
    changed(
      ['groups.get(group) ?? 0', 'groups.set(group, groups.get(group) ?? 0).get(group)'],
      ['Math.max(committed(group)', 'Math.max(groups.get(group)'],
    ),
    /^committed offsets: /,
  ],
  [
    'splits values at commas',
    changed(['[...values, value]', "[...values, value].join().split(',')"]),
    /^consumer: A value is wrong/,
  ],
  [
    'keeps the last value in the metadata',
    changed(['metadata: offset }', 'metadata: [offset, value] }'], ['Number(metadata)', '[metadata].flat()[0]']),
    /^consumer: .*metadata has grown/,
  ],
  [
    'catches the error of a commit beyond the end',
    changed([COMMIT, 'try { partition.commit(group, start + 10); } catch { $& }']),
    /^consumer: .*the partition ends/,
  ],
  [
    'remembers 4,096 appends',
    changed(['offsets[record.sequence]', 'offsets.length - record.sequence > 4096 ? null : $&']),
    /^a full partition: A retry/,
  ],
  [
    'returns at most 1,000 entries',
    changed(['offset + maxCount', 'offset + Math.min(maxCount, 1000)']),
    /^a full partition: .*must return 5000/,
  ],
  [
    'keeps 12 bits of the offset in a row',
    changed(['metadata: offset }', 'metadata: offset % 4096 }']),
    /^a full partition: .*twice/,
  ],
])('a program that %s fails', async (_, variant, verdict) => {
  expect(await verdictOf('14.3', variant)).toMatch(verdict);
});

const found = await exerciseIn(
  resolve(import.meta.dirname, '../../labs/distributed/queues/exercises/14.3-partitioned-log'),
);
const solution = await load(found, found.solution);
const chart = found.exercise.chart as LawChart;
const heightsAt = (x: number) =>
  Promise.all([chart, ...(chart.beside as Curve<unknown>[])].map(({ measure }) => measure(solution, x)));
const rowsOf = async (table: number) => (await found.exercise.tables?.[table].rows(solution)) ?? [];
const numbersOf = async (table: number) =>
  (await rowsOf(table)).map(([, ...cells]) => cells.map((cell) => Number(cell.replace(/\D/g, ''))));

test('a crash loses or repeats about half a batch, unless the consumer is idempotent', async () => {
  expect(await heightsAt(0)).toEqual([1000, 1000, 1000]);
  const [exactly, atLeast, atMost] = await heightsAt(40);
  expect(exactly).toBe(chart.law.at(40, []));
  for (const count of [atLeast - 1000, 1000 - atMost]) expect(Math.abs(count / 40 - 5)).toBeLessThan(1);
  expect(await rowsOf(0)).toEqual([
    ['at most once', String(1000 - atMost), '0', 'fail'],
    ['at least once', '0', String(atLeast - 1000), 'fail'],
    ['yours', '0', '0', 'pass'],
  ]);
});

test('correlated failures dominate the losses, and a backup only makes them smaller', async () => {
  const [single, oneRack, threeRacks, backedUp] = await numbersOf(1);
  for (const [[, days], expected] of [
    [single, 60_440],
    [oneRack, 11_110],
    [threeRacks, 1210],
  ] as const)
    expect(Math.abs(days - expected)).toBeLessThan(3 * Math.sqrt(expected));
  expect(threeRacks).toEqual([211, backedUp[1], 95]);
  expect(backedUp[2]).toBe(5);
});

test('only loss that depends on the load biases the mean', async () => {
  const [[, , all], [count, , atRandom], [sameCount, , underLoad]] = await numbersOf(2);
  expect(sameCount).toBe(count);
  expect(Math.abs(atRandom / all - 1)).toBeLessThan(0.05);
  expect(underLoad / all).toBeLessThan(0.7);
});
