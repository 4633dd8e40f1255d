/** A screen says only what its run supports, and keeps what a reader needs to understand it. */
import { expect, test } from 'vitest';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { screenTables } from '../../src/report/terminal/screen-tables.ts';
import type { DistanceEffect, LabResult } from '../../src/results/format/schema.ts';
import { otherDistanceRatio } from '../../src/results/text/distance-text.ts';
import { inventedScreen, MACHINES, type Timing } from './invented-screens.ts';
import { statementsOf } from './outcomes.ts';

const TWO_CPUS = MACHINES['two CPUs'];

function textOf(lab: string, timing: Timing): string {
  return statementsOf(inventedScreen(lab, TWO_CPUS, timing).record).join('\n');
}

test.for([
  ['locks', 'ticket', 'ticket is far slower than the unfair spinlock tas: 20 k/s against 10 M/s.'],
  ['ringbuf', 'post-message', 'channel() is far faster than postMessage: 10 M/s against 20 k/s'],
  ['counters', 'fetch-add', 'striped is far faster than fetch-add: 10 M/s against 20 k/s'],
  ['structures', 'map-futex', 'far faster than map-futex: 10 M/s against 20 k/s'],
])('%s gives a ratio of 500 as two values', ([lab, slow, sentence]) => {
  const { text } = inventedScreen(lab, TWO_CPUS, (name, { params }) =>
    name === slow && !params.thinkNs ? 50_000 : 100,
  );
  expect(text).toContain(sentence);
  expect(text).not.toMatch(/\d{3}x/);
});

test.for([
  [500, true],
  [4000, false],
] as const)('with a server that takes %i ns on a CPU of its own, sharing CPUs explains 4,000: %s', ([ns, hasCause]) => {
  const text = textOf('delegation', (name, { threads }) => {
    if (name !== 'ffwd') return 100;
    return threads > 2 ? 4000 : ns;
  });
  expect(text).toContain('With 8 threads on 2 CPUs, a server thread takes 40x as long');
  expect(text.includes('while the server is descheduled')).toBe(hasCause);
});

test.for([
  [100, true],
  [400, false],
] as const)('with a locked map that takes %i ns on one thread, contention explains 400: %s', ([ns, hasCause]) => {
  const text = textOf('structures', (name, { threads }) => {
    if (name !== 'map-futex') return 100;
    return threads > 1 ? 400 : ns;
  });
  expect(text.includes('all cores keep copies')).toBe(hasCause);
});

test('parking has one name on the barriers’ screen', () => {
  const { text } = inventedScreen('barriers', TWO_CPUS, (name) => 100 * name.length);
  expect(text).toContain('parking (0 spins)');
  expect(text).not.toContain('spin-then-wait');
});

test('long notes displace neither the marks nor the scale of the bars', () => {
  const [table] = inventedScreen('replication', TWO_CPUS, (name) => 10 ** name.length).tables;
  const onScreen = { title: '', marks: ['~ marks a noisy value.'], notes: ['word '.repeat(31)] };
  const [{ notes }] = screenTables([{ ...table, bars: 'log', onScreen }]);
  expect(notes.join()).toMatch(/noisy value.*logarithmic/);
});

test.for<[string, Pick<DistanceEffect, 'slowdown' | 'isClear'>, RegExp]>([
  ['a clear change', { slowdown: 3, isClear: true }, /further apart, spsc-padded took 3\.0x as long\.$/],
  ['an unclear change', { slowdown: 3, isClear: false }, /^$/],
  ['no change', { slowdown: 1.1, isClear: false }, /about the same\.$/],
])('an equal ratio at the other distance, beside %s in its table', ([, change, expected]) => {
  const machine = { shape: {}, sections: ['one-at-a-time'] };
  const { record } = inventedScreen('ringbuf', machine, (name) => (name === 'spsc-cached' ? 25 : 100));
  const values = [{ name: 'spsc-padded', ...change }];
  const otherDistance = { roundTripNs: 400, headlineRatio: 4, effects: { values } };
  const moved = { ...record, distance: { roundTripNs: 70 }, overview: { ...record.overview, otherDistance } };
  expect(otherDistanceRatio(moved as unknown as LabResult) ?? '').toMatch(expected);
});

test('a stored run whose section has moved to --thorough still gets today’s words', async () => {
  const { record } = await readRun('reports/gallery/epyc-kvm-2c/locks.json');
  expect(record.sections.map(({ id }) => id)).toContain('map');
  expect(record.hasStoredText).toBeUndefined();
});

test('a row that is slow when far is fast at the other distance, if the run reports the far one', () => {
  const machine = { shape: {}, sections: ['one-at-a-time'] };
  const { record } = inventedScreen('ringbuf', machine, (name) => (name === 'spsc-cached' ? 25 : 100));
  const values = [{ name: 'spsc-padded', slowdown: 3, isClear: true }];
  const otherDistance = { roundTripNs: 70, headlineRatio: 4, effects: { values } };
  const moved = { ...record, distance: { roundTripNs: 400 }, overview: { ...record.overview, otherDistance } };
  expect(otherDistanceRatio(moved as unknown as LabResult)).toMatch(/closer together, spsc-padded was 3\.0x as fast/);
});
