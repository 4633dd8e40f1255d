import { expect, test } from 'vitest';
import { beatsAll, bestRow, cheapestRow } from '../../src/lab/conclude/best-row.ts';
import { COST, type Quantity } from '../../src/lab/conclude/quantities.ts';
import { exactRun, type Times } from './exact-rows.ts';

function best(times: Times, cost?: Quantity) {
  const { found, rows } = exactRun(times);
  const preferredFirst = Object.keys(times).map((name) => rows[name]);
  return [bestRow, cheapestRow].map((choose) => choose(found, preferredFirst, cost)?.cell.subject);
}

test('a clearly faster row wins, wherever it stands', () => {
  expect(best({ tas: 200, ticket: 100, mcs: 300 })).toEqual(['ticket', 'ticket']);
});

test('the preferred row wins a tie', () => {
  expect(best({ tas: [110, 1.2], ticket: 100 })).toEqual(['tas', 'ticket']);
});

test('a small loss is no tie if a finding would state it', () => {
  expect(best({ tas: 115, ticket: 100 })).toEqual(['ticket', 'ticket']);
});

test('a large loss is no tie, even if it is uncertain', () => {
  expect(best({ tas: [150, 2], ticket: 100 })).toEqual(['ticket', 'ticket']);
});

test.for([
  [{ tas: 100, ticket: 200 }, true],
  [{ tas: 100, ticket: 101, mcs: 200 }, false],
  [{ tas: 100, ticket: [150, 2] }, false],
] as [Times, boolean][])('the cheapest row of %j beats all others: %s', ([times, expected]) => {
  const { found, rows } = exactRun(times);
  expect(beatsAll(found, rows.tas, Object.values(rows))).toBe(expected);
});

test('rows are ranked by the given cost', () => {
  const inverse: Quantity = {
    ...COST,
    id: 'inverse',
    measure(_found, row, than) {
      const estimate = (than?.perOpNs ?? 1) / Number(row.perOpNs);
      return { estimate, low: estimate, high: estimate };
    },
  };
  expect(best({ tas: 100, ticket: 200 }, inverse)).toEqual(['ticket', 'ticket']);
});

test('no rows have no best', () => {
  expect(bestRow(exactRun({ tas: 100 }).found, [])).toBeUndefined();
});
