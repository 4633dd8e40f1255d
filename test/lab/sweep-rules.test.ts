/** Who wins where in a sweep, with an example on both sides of each boundary. */
import { expect, test } from 'vitest';
import { effectOf } from '../../src/lab/conclude/sweep/effect.ts';
import type { Entrant } from '../../src/lab/conclude/sweep/points.ts';
import { spreadOf } from '../../src/lab/conclude/sweep/spread.ts';
import { whoWinsWhere } from '../../src/lab/conclude/sweep/winners.ts';
import { exactRun, type Times } from './exact-rows.ts';

const TIMES: Times = { tas: 100, ttas: 104, mcs: 106, clh: 124, ticket: 126, futex: 200, 'mcs-park': [150, 2] };
const { found, rows } = exactRun(TIMES);

/** Returns a row named `name` that takes `ns` at the given value of the swept parameter. */
function entrant(name: string, ns: number, value: number): Entrant {
  const row = rows[Object.keys(TIMES).find((lock) => [TIMES[lock]].flat()[0] === ns)!];
  const cell = { ...row.cell, params: { ...row.cell.params, dataLines: value, insideNs: value } };
  return { name, row: { ...row, cell }, part: {}, figure: found.figure(row)[0] };
}

type Point = Readonly<Record<string, number>>;

function ranking(times: Point, value: number) {
  const fastestFirst = Object.entries(times).sort(([, a], [, b]) => a - b);
  return fastestFirst.map(([name, ns]) => entrant(name, ns, value));
}

/** Reduces each clause to its rows and numbers. A tie has no ratio. */
const facts = (text?: string) =>
  text?.split(';').map((clause) => clause.match(/\b[ABC]\b|\d[\d.]*x?/g)?.join(' ') ?? '');

function winners(points: readonly Point[], baseline?: string) {
  const swept = points.map((times, at) => {
    const own = ranking(times, at + 1);
    return { at: [['dataLines', at + 1] as const], ranking: own, baseline: own.find(({ name }) => name === baseline) };
  });
  return whoWinsWhere(found, swept).flatMap(({ text }) => facts(text));
}

test.for([
  ['a lead within the floor', [{ A: 100, B: 104 }], undefined, ['1 A B']],
  ['a lead beyond it', [{ A: 100, B: 106 }], undefined, ['1 A 1.1x B']],
  ['a lead over the runner-up', [{ A: 100, B: 106, C: 200 }], undefined, ['1 A 1.1x B']],
  ['two that tie ahead of a third', [{ A: 100, B: 104, C: 200 }], undefined, ['1 A B 2.0x C']],
  ['a baseline and tied winners', [{ A: 100, B: 104, C: 200 }], 'C', ['1 A B 2.0x C']],
  ['a baseline and one winner', [{ A: 100, B: 106, C: 200 }], 'C', ['1 A 2.0x C']],
  ['only one row ahead of the baseline', [{ A: 100, B: 104, C: 106 }], 'C', ['1 A 1.1x C']],
  ['a baseline that ties', [{ A: 100, B: 104, C: 200 }], 'B', ['1 B']],
  ['a baseline that wins', [{ A: 100, B: 106, C: 200 }], 'A', ['1 A 1.1x B']],
  ['a noisy lead', [{ A: 100, B: 150 }], undefined, ['1 A B 0.75x 3.0x']],
  ['a noisy lead over the baseline', [{ A: 100, B: 104, C: 150 }], 'C', ['1 A C 0.75x 3.0x']],
  ['a noisy lead of the baseline', [{ A: 100, B: 150 }], 'A', ['1 A B 0.75x 3.0x']],
] as const)('the winner with %s', ([, points, baseline, expected]) => {
  expect(winners(points, baseline)).toEqual(expected);
});

test('a win, a tie and a noisy lead each keep their own point', () => {
  const points = [200, 104, 150].map((ns) => ({ A: 100, B: ns }));
  expect(winners(points)).toEqual(['1 A 2.0x B', '2 A B', '3 A B 0.75x 3.0x']);
});

test('the interval of a win is labelled if a tie ends its sentence', () => {
  const points = [200, 104].map((ns, at) => ({
    at: [['dataLines', at] as const],
    ranking: ranking({ A: 100, B: ns }, at),
    baseline: undefined,
  }));
  expect(whoWinsWhere(found, points)).toMatchObject([{ figure: { label: expect.stringContaining('2.0x') } }]);
});

test('a row ties with the winner only if it does so at each of its points', () => {
  const points = [104, 104, 106].map((ns) => ({ A: 100, B: ns, C: 200 }));
  expect(winners(points.slice(0, 2), 'C')).toEqual(['1 2 A B 2.0x C']);
  expect(winners(points, 'C')).toEqual(['1 3 A 2.0x C']);
});

test.for([
  [[200], undefined],
  [[124, 100], undefined],
  [[150, 100], undefined],
  [
    [126, 104],
    ['1 A 1.3x B', '2 4.0'],
  ],
  [
    [200, 124, 104],
    ['1 A 2.0x B', '2 24'],
  ],
  [
    [200, 126, 104],
    ['1 A 2.0x B', '3 4.0'],
  ],
  [
    [200, 104, 126],
    ['1 A 2.0x B', '3 1.3x'],
  ],
] as const)('rows are close from the point on after which none is 1.25x behind: %j', ([slowest, expected]) => {
  const columns = slowest.map((ns, at) => ranking({ A: 100, B: ns }, at + 1));
  const spread = spreadOf(found, columns, 'dataLines');
  expect(spread && [spread.text, spread.remark].flatMap(facts)).toEqual(expected);
});

test.for([
  [[104, 100], ['A 2 1']],
  [[106, 100], ['A 1.1x 2 1']],
  [
    [200, 104, 100],
    ['A 1.9x 2 1', '3 2'],
  ],
  [
    [200, 100, 106],
    ['A 2.0x 2 1', '1.1x 3 2'],
  ],
  [[200, 106, 100], ['A 2.0x 3 1']],
  [[104, 100, 106], ['A 1.1x 2 3']],
] as const)('the effect of a parameter names the smallest value that ties with the best: %j', ([times, expected]) => {
  const curve = times.map((ns, at) => entrant('A', ns, at + 1));
  const { text, remark } = effectOf(found, curve, 'dataLines', null)!;
  expect([text, remark ?? []].flat().flatMap(facts)).toEqual(expected);
});

test('more work that takes longer is no effect of a parameter', () => {
  const effectWith = (...times: number[]) =>
    effectOf(
      found,
      times.map((ns, at) => entrant('A', ns, at)),
      'insideNs',
      null,
    );
  expect([effectWith(100, 200), effectWith(100, 150)]).toEqual([undefined, undefined]);
  expect(facts(effectWith(200, 100)?.text)).toEqual(['A 2.0x 1 0']);
  expect(facts(effectWith(100, 104)?.text)).toEqual(['A 0 1']);
});
