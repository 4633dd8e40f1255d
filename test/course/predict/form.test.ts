/** Answers as people type them. */
import { expect, test } from 'vitest';
import { formOf } from '../../../src/course/predict/form.ts';
import type { Prediction } from '../../../src/lab/conclude/predictions.ts';

const of = () => [];
const asked = (asks: 'factor' | 'change' | 'time' | 'of 100' | 'number'): Prediction => ({ asks, of });
const ranking: Prediction = { asks: 'ranking', among: { 'spsc-cached': {}, 'spsc-lamport': {} } };
const fastest: Prediction = { asks: 'fastest', among: { 10: {}, 1000: {}, 10000: {} } };
const choice: Prediction = { asks: 'choice', of, among: { yes: {}, no: {}, 'once in a million': {} } };

test.each<[string, Prediction, string[], string[]]>([
  [
    'factor',
    asked('factor'),
    ['4', 'Four', 'twice', '4x', '4 times', 'About 4', '4,000', '4,5', '~4×', '4x, because I think so.'],
    ['many', '1/0', '4 ns', '0', '-4', '4-5'],
  ],
  ['change', asked('change'), ['4x faster', '4 times slower', '4 slower'], ['4', 'faster']],
  ['time', asked('time'), ['150 ns', '2 µs', '2us', 'about 3 days'], ['150', 'half', '2 parsecs']],
  ['of 100', asked('of 100'), ['30', '30 %', '0', '30 of 100', 'about half', '1/2'], ['30x slower', 'most']],
  [
    'ranking',
    ranking,
    ['SPSC-Cached, spsc-lamport', 'lamport > cached', 'cached lamport', 'cached, padded, lamport'],
    ['spsc', 'cached', 'cached, cached', 'cached, padded', 'lamport slower than cached'],
  ],
  ['fastest', fastest, ['10', '1,000'], ['100', '10, 1000']],
  ['choice', choice, ['Yes', 'no', 'million'], ['maybe', 'o', '']],
])('%s: other forms are not understood', (_, prediction, read, refused) => {
  const { read: parse } = formOf(prediction);
  expect(read.filter((text) => parse(text) === null)).toEqual([]);
  expect(refused.filter((text) => parse(text) !== null)).toEqual([]);
});

test.for([
  ['1,125 times, because 2.500', '1,125 is read as 1125: the comma separates thousands.'],
  ['about 1.000', '1.000 is read as 1: the point separates decimals.'],
  ['0,125', undefined],
  ['1,000,000', undefined],
  ['4,5', undefined],
  ['4, because of 1,000 misses', undefined],
] as const)('the reading of %s is stated if it is ambiguous', ([text, reading]) => {
  expect(formOf(asked('factor')).ambiguityIn?.(text)).toBe(reading);
});
