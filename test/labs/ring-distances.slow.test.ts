/** What the ring lab says about distances, pinning and producers, on machines whose truth is known. */
import { expect, test } from 'vitest';
import { summarize } from '../../src/results/values/summary.ts';
import { inventedScreen, MACHINES, type Timing } from './invented-screens.ts';

const sections = ['one-at-a-time', 'distance', 'distance-round-trip', 'producers', 'many-to-one'];
const desktop = { ...MACHINES['two L3 caches'], sections };
/** The findings on single items would fill the screen. */
const laterSections = sections.slice(1);

/** Unpinned threads take `unpinned` times as long as two cores of one L3 cache. */
const byDistance =
  (unpinned: number, siblings = 1): Timing =>
  (subject, { placement, threads }, span) => {
    const ns = subject === 'post-message' ? 1500 : 25;
    if (placement.policy === 'none') return ns * unpinned;
    if (span('package') > 1) return ns * 5;
    if (span('l3') > 1) return ns * 3;
    if (span('kind') > 1) return ns * 2;
    return span('core') < threads ? ns * siblings : ns;
  };

test.for([
  ['two CPUs', {}],
  ['two L3 caches', { 'SMT siblings': '40 M/s', 'same L3': '40 M/s', 'another L3': '13 M/s' }],
  ['a hybrid laptop', { 'same L3': '40 M/s', 'P-core and E-core': '20 M/s' }],
  ['a Mac', {}],
  [
    'two sockets',
    { 'SMT siblings': '40 M/s', 'same L3': '40 M/s', 'another L3': '13 M/s', 'another socket': '8.0 M/s' },
  ],
] as const)('on %s, each of several distances has a row', ([name, expected]) => {
  const { tables, lines, text } = inventedScreen('ringbuf', MACHINES[name], byDistance(4));
  const rows = tables.find((table) => table.sections?.includes('distance'))?.rows ?? [];
  expect(rows.map((row) => [row.name, row.values[0]])).toEqual(Object.entries(expected));
  expect(rows.flatMap(({ values }) => values)).not.toContain('–');
  expect(lines.length).toBeLessThanOrEqual(56);
  const isPinned = name !== 'a Mac';
  expect(text).toMatch(isPinned ? /CPUs 0 and 1 \(same L3\)\./ : /Threads ran without pinning\./);
});

test('pinning is a finding only where it clearly helps, and a tie supports no advice', () => {
  const machine = { shape: {}, sections: laterSections, addsThorough: true };
  expect(inventedScreen('ringbuf', machine, byDistance(4)).text).toContain(
    'Pinning the threads (same L3) makes a ring 4.0x as fast',
  );
  expect(inventedScreen('ringbuf', machine, byDistance(1)).text).not.toMatch(/makes a ring|Leave the threads/);
  expect(inventedScreen('ringbuf', { ...desktop, sections: laterSections }, byDistance(1)).text).toContain(
    'takes 3.0x as long between the slowest pair of CPUs (another L3)',
  );
});

test('a pair that could not be pinned has no row, and no advice rests on it', () => {
  const { tables, text } = inventedScreen(
    'ringbuf',
    { shape: {}, sections, addsThorough: true },
    byDistance(4),
    (record) => ({
      ...record,
      cells: record.cells.map((cell) => ({
        ...cell,
        placement: { ...cell.placement, pinned: false, verified: false },
      })),
    }),
  );
  expect(tables.map(({ title }) => title)).not.toContain('ring() by placement');
  expect(text).not.toMatch(/as fast as unpinned/);
});

test.for([
  [40, 'With 15 producers, the ring without a lock is 5.0x as fast as one under a mutex.'],
  [1000, 'the ring without a lock takes 5.0x as long as one under a mutex'],
] as const)('producers are columns, with a finding for a lock-free ring of %d ns', ([lockFreeNs, sentence]) => {
  const { tables, text } = inventedScreen(
    'ringbuf',
    { shape: { coresPerL3: 16 }, sections: laterSections, addsThorough: true },
    (subject, { threads }) => {
      if (subject.includes('mutex')) return 200;
      if (threads > 2) return lockFreeNs;
      return subject === 'post-message' ? 1500 : 25;
    },
  );
  expect(tables.at(-1)?.heads).toEqual(['1 producer', '3 producers', '7 producers', '15 producers']);
  expect(text).toContain(sentence);
});

test('a case that two sections share has each section’s label', () => {
  const { record } = inventedScreen('ringbuf', { ...desktop, choice: { effort: 'thorough' } }, byDistance(1));
  const labelsIn = (id: string) =>
    summarize(record)
      .find(({ section }) => section.id === id)
      ?.rows.map(({ label }) => label);
  expect(labelsIn('one-at-a-time')).toContain('ring()');
  expect(labelsIn('distance')).toContain('ring() (same L3)');
  expect(labelsIn('many-to-one')).toContain('ring(mpmc-vyukov) 15P1C');
  expect(labelsIn('producers')).toContain('ring(mpmc-vyukov)');
});
