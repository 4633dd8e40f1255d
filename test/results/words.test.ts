import { expect, test } from 'vitest';
import type { Advice, Cell, Claim, Figure } from '../../src/results/format/schema.ts';
import { adviceSentence, answerSentence, type Cells, claimSentence, headlineOf } from '../../src/results/words.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell } from './sample.ts';

const random = createRandom(1);
const cellOf = (subject: string, backend: Cell['backend'] = 'wasm', also: Partial<Cell> = {}): Cell => ({
  ...sampleCell({ scenario: 'throughput', subject, backend, value: 1e8 }, random),
  ...{ id: `${subject}/${backend}/${also.threads ?? 2}`, ...also },
});
const cells: Cells = new Map(
  [cellOf('mcs'), cellOf('ttas'), cellOf('mcs', 'js'), cellOf('mcs', 'wasm', { threads: 8 })].map((cell) => [
    cell.id,
    cell,
  ]),
);
const [mcs, ttas, mcsJs, mcs8] = cells.keys();

const figure = (of: readonly string[], also: Partial<Figure> = {}): Figure => ({
  ...{ cells: of, quantity: 'speed', unit: of.length > 1 ? 'x' : 'ns', estimate: 2, low: 1.9, high: 2.1, ...also },
});
const claim = (figures: Figure[], needs?: string): Claim => ({
  ...{ id: 'a', title: 'A', law: null, verdict: 'undecided', sentence: 'as it was', evidence: {}, figures },
  ...(needs && { needs }),
});

test('a comparison names what tells its cells apart, and the backend where it is one', () => {
  const said = (of: readonly string[], also?: Partial<Figure>) =>
    answerSentence({ question: '', answer: '', figures: [figure(of, also)] }, cells);
  expect(said([mcs, ttas])).toBe('mcs is 2.00x as fast as ttas in WebAssembly.');
  expect(said([mcs8, mcs])).toBe('mcs is 2.00x as fast with 8 threads as with 2 threads in WebAssembly.');
  expect(said([mcsJs, mcs], { quantity: 'cost' })).toBe('mcs takes 2.00x as long in JavaScript as in WebAssembly.');
  expect(said([mcs, ttas], { quantity: 'p99' })).toBe('mcs has 2.00x the p99 latency of ttas in WebAssembly.');
});

test('a noisy figure is given with its interval, a steady one without', () => {
  const said = (low: number, high: number) =>
    answerSentence(
      { question: '', answer: '', lead: 'A handoff takes', figures: [figure([mcs], { estimate: 100, low, high })] },
      cells,
    );
  expect(said(99, 101)).toBe('A handoff takes 100 ns.');
  expect(said(69, 530)).toBe('A handoff takes 100 ns (95 % CI 69.0 ns to 530 ns).');
});

test('of several figures the one speaks that breaks what is required, else the one closest to it', () => {
  const near = figure([mcs, ttas], { low: 1.2, required: { above: 1.05 } });
  const far = figure([mcs8, ttas], { low: 1.9, required: { above: 1.05 } });
  const broken = figure([mcs8, mcs], { estimate: 0.5, low: 0.4, high: 0.6, required: { above: 1.05 } });
  expect(claimSentence(claim([far, near]), cells)).toBe(
    'mcs is 2.00x as fast as ttas in WebAssembly (95 % CI 1.20–2.10); required: > 1.05x (the worst of 2 results).',
  );
  expect(claimSentence(claim([near, broken, far]), cells)).toMatch(
    /^mcs is 0\.500x as fast .*; required: > 1\.05x \(the worst of 3 results\)\.$/,
  );
});

test('what was not measured is said with what it takes; a released file keeps its words', () => {
  expect(claimSentence(claim([], '4 CPUs'), cells)).toBe('Not measured: it takes 4 CPUs.');
  const { figures: _, ...old } = claim([]);
  expect(claimSentence(old, cells)).toBe('as it was');
});

const advice = (low: number | null, high: number | null, also: Partial<Advice> = {}): Advice => ({
  ...{ use: [mcs], gain: figure([mcs, ttas], { estimate: 1.18, low, high, required: { above: 1.05 } }), ...also },
});

test('no winner is named that the interval does not show', () => {
  const said = (one: Advice) => [headlineOf({ advice: [one], answers: [] }, cells), adviceSentence(one, cells)];
  expect(said(advice(1.1, 1.3))).toEqual([
    'Use mcs',
    'Use mcs: 1.18x as fast as ttas (95 % CI 1.10–1.30, WebAssembly).',
  ]);
  expect(said(advice(0.45, 2.59))).toEqual([
    'Undecided between mcs and ttas',
    'Undecided between mcs and ttas: mcs is 1.18x as fast as ttas (95 % CI 0.450–2.59, WebAssembly).',
  ]);
  expect(said(advice(0.5, 0.7))[0]).toBe('Keep ttas');
  expect(said(advice(null, null))[1]).toContain('too few blocks for an interval');
});

test('a subject that is among the best everywhere is the headline; else the first situation is named', () => {
  const both = advice(1.1, 1.3, { use: [mcs, ttas], gain: null, when: 'for a queue' });
  const one = advice(1.1, 1.3, { use: [ttas], gain: null, when: 'for a stack' });
  expect(headlineOf({ advice: [both, one], answers: [] }, cells)).toBe('Use ttas');
  expect(headlineOf({ advice: [one, advice(1.1, 1.3)], answers: [] }, cells)).toBe('Use ttas for a stack');
});

test('of many equally good subjects the headline names the first, and the advice all', () => {
  const names = ['hazard', 'epoch', 'seqlock', 'snapshot', 'left-right'];
  const many: Cells = new Map(names.map((name) => [name, cellOf(name)]));
  const equal: Advice = { use: names, gain: null, when: 'at 99 % reads' };
  expect(headlineOf({ advice: [equal], answers: [] }, many)).toBe('Use hazard or 4 others at 99 % reads');
  expect(adviceSentence(equal, many)).toBe(
    'Use hazard, epoch, seqlock, snapshot or left-right at 99 % reads (WebAssembly).',
  );
});

test('a template is filled with its factors, two digits each, and makes the headline', () => {
  const template = 'A message takes {} times as long as a call; a network another {} times';
  const figures = [figure([mcs, ttas], { estimate: 23.7 }), figure([mcs], { unit: 'x', estimate: 2894 })];
  const answer = { question: 'How far?', answer: '', template, figures };
  expect(answerSentence(answer, cells)).toBe(
    'A message takes 24 times as long as a call; a network another 2,900 times.',
  );
  const other = { question: 'How long?', answer: '', lead: 'It takes', figures: [figure([mcs])] };
  expect(headlineOf({ answers: [other, answer] }, cells)).toBe(answerSentence(answer, cells).slice(0, -1));
});
