import { expect, test } from 'vitest';
import type { Cell, Figure } from '../../../src/results/format/schema.ts';
import { answerSentence, claimSentence } from '../../../src/results/text/words.ts';
import { sampleRecord } from '../sample.ts';

const {
  cells: [cell],
  claims: [claim],
} = sampleRecord();
const SPEEDUP = { cells: ['two', 'one'], quantity: 'speed', unit: 'x', estimate: 2.27, low: 1.91, high: 2.65 };

function sentences(figure: Partial<Figure>, baseline: Partial<Cell> = {}) {
  const cells = new Map<string, Cell>([
    ['two', { ...cell, threads: 2, params: { threads: 2 } }],
    ['one', { ...cell, threads: 1, params: { threads: 1 }, ...baseline }],
  ]);
  const answer = { question: '', answer: '', figures: [{ ...SPEEDUP, ...figure }] };
  return [
    answerSentence(answer, cells),
    answerSentence({ ...answer, lead: 'Speedup:' }, cells),
    answerSentence({ ...answer, template: 'It scales' }, cells),
    claimSentence({ ...claim, figures: answer.figures }, cells),
  ];
}

test('a speedup above the number of threads is noise only if its interval includes that number', () => {
  for (const text of sentences({})) expect(text).toContain('. The CPUs allow 2x; the excess is noise.');
  for (const text of sentences({ low: 2.1 })) expect(text).toContain('the single thread was slowed down');
});

test.for<[string, Partial<Figure>, Partial<Cell>]>([
  ['a speedup that rounds to the limit', { estimate: 2.04 }, {}],
  ['a cost', { quantity: 'cost' }, {}],
  ['another algorithm', {}, { subject: 'other' }],
  ['another workload', {}, { params: { threads: 1, batch: 4 } }],
])('%s needs no caveat', ([, figure, baseline]) => {
  expect(sentences(figure, baseline).join(' ')).not.toContain('The CPUs allow');
});

test('a comparison with an unverified placement says so', () => {
  const placement = { ...cell.placement, policy: 'scatter', verified: false };
  for (const text of sentences({}, { placement })) expect(text).toContain('. The placement was not verified.');
});
