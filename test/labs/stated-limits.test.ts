/** Sentences claim no more than was measured. The trials are recorded, the conclusions are drawn anew. */
import { expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { confidence } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { answerSentence, cellsOf, takeawaysOf } from '../../src/results/text/words.ts';
import { recordedRun as stored } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';

const labs = await findLabs();

const anew = (record: LabResult): LabResult => concluded(labs.get(record.lab.name)!, record, subjects);
const said = (record: LabResult, section: string): string =>
  takeawaysOf(record, record.sections.find(({ id }) => id === section)!).join(' ');
const answered = (record: LabResult): string =>
  record.answers.map((one) => answerSentence(one, cellsOf(record))).join(' ');

test('a state that cannot be verified is described by its preparation', () => {
  const record = anew(stored('line-state'));
  expect(said(record, 'states')).toMatch(/only the other core has just read it \(exclusive\).*cannot verify/);
  expect(record.claims.find(({ id }) => id === 'owner-is-asked-either-way')?.title).toContain('has read');
});

test.for(['once a unit takes', 'calibrated to the same duration'])('the speedup lab says “%s” once', (words) => {
  const record = anew(stored('speedup'));
  const text = [answered(record), ...record.sections.map(({ id }) => said(record, id))].join(' ');
  expect(text.split(words)).toHaveLength(2);
});

test('a comparison across backends names its baseline, and a result at the end of a sweep says so', () => {
  const record = anew(stored('speedup'));
  expect(answered(record)).toContain('10 ns (the shortest tried)');
  expect(answered(record)).toContain('Cases in JavaScript are compared with the plain loop in WebAssembly');
  expect(said(record, 'pool')).toMatch(/threads in JavaScript .* plain loop of “Length of a unit” in WebAssembly/);
});

test('a hypothesis claims nothing about a strategy that it does not test', () => {
  const { title } = anew(stored('speedup')).claims.find(({ id }) => id === 'breaks-even')!;
  expect(title).toContain('through shared memory');
});

test('one producer and one consumer are not said to be free of contention', () => {
  expect(said(anew(stored('structures')), 'choosing-queue')).toContain('contend only with each other');
});

test.for([
  ['ringbuf', 'ring() is called from JavaScript but'],
  ['speedup', 'Cases in JavaScript are compared with'],
  ['structures', 'Two threads are one producer'],
])('%s says once: %s', ([lab, words]) => {
  const record = anew(stored(lab));
  const text = [answered(record), ...record.sections.map(({ id }) => said(record, id))].join(' ');
  expect(text.split(words)).toHaveLength(2);
});

test.for([
  ['ringbuf', 'many-to-one', 'ring() is called from JavaScript but'],
  ['structures', 'queue', 'Two threads are one producer'],
])('%s keeps a caveat in a run of only the section %s', ([lab, section, words]) => {
  const record = stored(lab);
  const sections = record.sections.filter(({ id }) => id === section);
  const cells = record.cells.filter(({ id }) => sections[0].cells.includes(id));
  expect(said(anew({ ...record, sections, cells }), section)).toContain(words);
});

test('the threads share the cost of claiming units, as they share the work', () => {
  expect(labs.get('speedup')!.sections.find(({ id }) => id === 'unit-length')?.law).toContain(
    '(length + the cost of claiming it) / threads',
  );
});

test('advice says so if the other backend has the opposite ranking', () => {
  const record = anew(stored('structures'));
  const [, high] = /chase-lev is [\d.]+x as fast as deque-futex \(95 % CI [\d.]+–([\d.]+)/.exec(said(record, 'deque'))!;
  const { note } = record.advice!.find(({ when }) => when?.includes('deque'))!;
  expect(note).toContain(Number(high) < 0.95 ? 'is reversed' : 'can differ');
});

test('a trend whose interval includes 1 is not stated as a gain', () => {
  // Only the ends of the sweep: with a faster value between them, the sentence has no ratio.
  const { sections, cells, ...rest } = stored('speedup');
  const section = sections.find(({ id }) => id === 'units-per-worker')!;
  const swept = cells.filter(({ id }) => section.cells.includes(id));
  const units = swept.map(({ params }) => params.units);
  const ends = swept.filter(({ params }) => [Math.min(...units), Math.max(...units)].includes(params.units));
  const record = anew({ ...rest, cells: ends, sections: [{ ...section, cells: ends.map(({ id }) => id) }] });
  const { low, high } = record.takeaways!.find(({ section }) => section === 'units-per-worker')!.figures![3];
  expect(said(record, 'units-per-worker').includes('no significant difference')).toBe(low! < 1 && high! > 1);
});

test('only on x86 is a reordering attributed to the compiler, and never that of a store and a load', () => {
  const record = stored('litmus');
  const [, blamed] = said(anew(record), 'plain').split('the compiler reordered');
  expect(blamed).toMatch(/\bmp\b/);
  expect(blamed).not.toMatch(/\b(sb|r)\b/);
  const machine = { ...record.machine, profile: record.machine.profile.replace('x64', 'arm64') };
  expect(said(anew({ ...record, machine }), 'plain')).not.toContain('compiler');
});

test('a question about a cost is answered with a time', () => {
  expect(said(anew(stored('counters')), 'reading')).toMatch(/a read of fetch-add takes [\d.]+ ns in WebAssembly/);
});

test('an exact count keeps all its digits, and an estimate does not', () => {
  const count = { cells: [], quantity: 'lost', unit: '', estimate: 132_654_321, low: 132_654_321, high: 132_654_321 };
  expect(figureValue(count)).toBe('132,654,321');
  expect(figureValue({ ...count, low: 1e8, high: 2e8 })).toBe('133,000,000');
});

test('a headline says what its time includes', () => {
  expect(anew(stored('latency')).headline).toContain('half a ping-pong round trip');
  expect(anew(stored('numa')).headline).toContain('including any TLB miss');
});

test.for([
  [0.78, 0.97, 'not beyond the noise floor'],
  [0.78, 1.1, 'inconclusive'],
  [0.97, 0.99, 'within the noise floor'],
] as const)('a ratio of %d to %d is %s', ([low, high, verdict]) => {
  const ratio = { cells: [], quantity: 'speed', unit: 'x', estimate: (low + high) / 2, low, high };
  expect(confidence(ratio, { record: stored('pinning'), floor: 0.05 } as Findings)).toContain(`, ${verdict})`);
});

test('a case is marked as a control only beside others of its kind', () => {
  const mention = new FirstMention(stored('ladder').subjects);
  expect(mention.description('function-call')).toContain('(control)');
  expect(mention.description('cas-one-line')).not.toContain('(control)');
});
