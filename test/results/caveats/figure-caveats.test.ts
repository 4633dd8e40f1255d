import { expect, test } from 'vitest';
import type { Cell } from '../../../src/results/format/schema.ts';
import { answerSentence } from '../../../src/results/text/words.ts';
import { sampleRecord } from '../sample.ts';

const [cell] = sampleRecord().cells;

function said(estimate: number, low: number, change: Partial<Cell> = {}, template = 'It scales'): string {
  const cells = new Map([
    ['two', { ...cell, threads: 2, ...change }],
    ['one', { ...cell, threads: 1 }],
  ]);
  const figures = [{ cells: [...cells.keys()], quantity: 'speed', unit: 'x', estimate, low, high: 3 }];
  return answerSentence({ question: '', answer: '', template, figures }, cells);
}

test('a lab’s sentence gets the caveat of a superlinear speedup, once', () => {
  const qualified = 'It scales. The CPUs allow 2x; the excess is noise';
  expect(said(2.1, 1.9)).toBe(`${qualified}.`);
  expect(said(2.1, 1.9, {}, qualified)).toBe(`${qualified}.`);
  expect(said(2.5, 2.2)).toContain('the single thread was slowed down');
});

test('a possible speedup, and one over another algorithm, get none', () => {
  expect([said(1.9, 1.8), said(2.5, 2.2, { subject: 'other' })]).toEqual(['It scales.', 'It scales.']);
});

test('a comparison with an unverified placement says so', () => {
  const placement = { ...cell.placement, policy: 'scatter', verified: false };
  expect(said(1.5, 1.4, { placement })).toBe('It scales. The placement was not verified.');
});
