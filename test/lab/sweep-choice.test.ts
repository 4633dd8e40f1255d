/** What a sweep recommends, from invented times. */
import { describe, expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { subjects } from '../labs/invented-runs.ts';
import { concludedFrom, plannedFor } from './invented-experiments.ts';

/** Each row has a time in µs for the parameter's values 1, 2 and 3. */
async function sweep(command: string, param: string, times: Record<string, number[]>) {
  const planned = await plannedFor(`${command} --subjects ${Object.keys(times)} --param ${param}=1,2,3`.split(' '));
  const record = concludedFrom(planned, (name, { params }) => 1000 * times[name][params[param] - 1]);
  return { lab: planned.lab, record, choice: record.overview.choice };
}

const locks = (times: Record<string, number[]>) => sweep('locks', 'insideNs', times);
const counters = (times: Record<string, number[]>) => sweep('counters --section read-heavy', 'readPercent', times);

function caseOf({ cells }: LabResult, id: string | undefined) {
  return cells.find((cell) => cell.id === id);
}

describe('a sweep with the lab’s object', () => {
  test('states its cost where it is furthest behind, and the faster row of that point', async () => {
    // The object is slowest at the last point, but furthest behind at the second.
    const { record, choice } = await locks({ 'mutex()': [10, 30, 80], mcs: [20, 10, 90], futex: [20, 20, 40] });
    expect(caseOf(record, choice?.cell)).toMatchObject({ subject: 'mutex()', params: { insideNs: 2 } });
    expect(choice?.sentence).toMatch(/use mutex\(\).* 2 ns, it takes 3\.0x as long as mcs\. To measure your own/);
    expect(choice?.code).toBe('');
    expect(caseOf(record, choice?.alternative?.cell)).toMatchObject({ subject: 'mcs', params: { insideNs: 2 } });
    expect(choice?.alternative?.sentence).toMatch(/2 ns, mcs is 3\.0x as fast as mutex\(\), but use mcs only if/);
  });

  test('has no alternative if the object wins everywhere', async () => {
    const { record, choice } = await locks({ 'mutex()': [10, 10, 10], mcs: [20, 20, 20] });
    expect(caseOf(record, choice?.cell)?.subject).toBe('mutex()');
    expect(choice?.alternative).toBeUndefined();
  });

  test('recommends other options of the object if they win most points', async () => {
    const { record, choice } = await counters({ 'counter()': [10, 20, 20], 'counter(fetch-add)': [20, 10, 10] });
    expect(caseOf(record, choice?.cell)?.subject).toBe('counter(fetch-add)');
    expect(choice?.sentence).toContain('2 of the 3 workloads');
    expect(choice?.code).toContain("algorithm: 'fetch-add'");
  });

  test('keeps the object where other options only tie with it', async () => {
    const { record, choice } = await counters({ 'counter()': [10, 10, 20], 'counter(fetch-add)': [9.8, 9.8, 10] });
    expect(caseOf(record, choice?.cell)?.subject).toBe('counter()');
    expect(choice?.sentence).toContain('2 of the 3 workloads');
  });
});

describe('a sweep without the lab’s object', () => {
  test('recommends the winner of most points with its condition, even if another row wins by more', async () => {
    const { record, choice } = await locks({ clh: [10, 20, 20], mcs: [90, 10, 10] });
    expect(caseOf(record, choice?.cell)?.subject).toBe('mcs');
    expect(choice?.sentence).toMatch(/use mcs .* only if .* 2 of the 3 workloads\.$/);
  });

  test('recommends nothing if no row wins', async () => {
    expect((await locks({ clh: [10, 10, 10], mcs: [10.2, 9.8, 10] })).choice).toBeUndefined();
  });
});

test.for(['mutex()', 'mcs'])('a sweep that %s wins recommends nothing once a row has failed', async (winner) => {
  const { lab, record, choice } = await locks({ [winner]: [10, 10, 10], clh: [20, 20, 20], ticket: [30, 30, 30] });
  expect(caseOf(record, choice?.cell)?.subject).toBe(winner);
  const hung = record.cells.findLast(({ subject }) => subject === 'ticket');
  const cells = record.cells.map((cell) => (cell === hung ? { ...cell, error: 'It hangs.' } : cell));
  const { headline, overview } = concluded(lab, { ...record, cells }, subjects);
  expect(headline).toContain('ticket failed');
  expect(overview.choice).toBeUndefined();
});
