import { expect, test } from 'vitest';
import {
  duration,
  formatInterval,
  IN_PROSE,
  inScale,
  OF_DURATION,
  percent,
  ratioText,
  scaleFor,
  shortRate,
  significant,
  withInterval,
} from '../../src/io/quantity.ts';

test('numbers have three significant digits, no exponent, and separated thousands', () => {
  const cases: [number, string][] = [
    [0, '0'],
    [0.01234, '0.0123'],
    [1.2345, '1.23'],
    [9.9996, '10.0'],
    [12.345, '12.3'],
    [100, '100'],
    [1000, '1,000'],
    [12_345.6, '12,346'],
    [-1.5, '-1.50'],
    [Number.NaN, '–'],
    [Number.POSITIVE_INFINITY, '–'],
  ];
  for (const [value, text] of cases) expect(significant(value)).toBe(text);
});

test('durations choose their unit', () => {
  expect(duration(118)).toBe('118 ns');
  expect(duration(1200)).toBe('1.20 µs');
  expect(duration(3.4e6)).toBe('3.40 ms');
  expect(duration(2e9)).toBe('2.00 s');
  expect(duration(0.35)).toBe('0.350 ns');
});

test('a scale fits the largest value of its column', () => {
  const rate = { name: 'throughput', unit: 'ops/s', better: 'higher', ops: 'items' } as const;
  expect(scaleFor(rate, 197e6)).toEqual({ unit: 'M items/s', divisor: 1e6 });
  expect(scaleFor(rate, 900)).toEqual({ unit: 'items/s', divisor: 1 });
  expect(scaleFor({ unit: 'ops/s' }, 2e9).unit).toBe('G ops/s');
  const time = { name: 'round trip', unit: 'ns', better: 'lower' } as const;
  expect(scaleFor(time, 9800)).toEqual({ unit: 'ns', divisor: 1 });
  expect(scaleFor(time, 98_000)).toEqual({ unit: 'µs', divisor: 1000 });
});

test('a ratio shows its confidence interval, if it has one', () => {
  expect(ratioText({ estimate: 1.3, low: 1.21, high: 1.42 })).toBe('1.30x (1.21–1.42)');
  expect(ratioText({ estimate: 12_012, low: 10_536, high: 13_590 })).toBe('12,000x (10,500–13,600)');
  expect(ratioText({ estimate: 1.3, low: null, high: null })).toBe('1.30x');
});

test('intervals', () => {
  expect(formatInterval({ low: 1, high: 2 })).toBe('1.00–2.00');
  expect(formatInterval({ low: 690, high: 5300 }, OF_DURATION)).toBe('690 ns to 5.30 µs');
  expect(formatInterval({ low: 1e6, high: 2e6 }, inScale({ divisor: 1e6 }))).toBe('1.00–2.00');
  expect(withInterval('38x', { low: 32.4, high: 44.1 }, IN_PROSE)).toBe('38x (95 % CI 32–44)');
  expect(formatInterval({ low: null, high: null }, IN_PROSE)).toBe('');
  expect(withInterval('38x', { low: 32, high: null })).toBe('38x');
});

test('shares', () => {
  expect(percent(0.031)).toBe('3.1 %');
  expect(percent(0.16)).toBe('16 %');
});

test('a rate gets its prefix after rounding', () => {
  expect([140, 999, 17_000, 996_000, 1.2e9].map(shortRate)).toEqual([
    '140/s',
    '1.0 k/s',
    '17 k/s',
    '1.0 M/s',
    '1,200 M/s',
  ]);
});
