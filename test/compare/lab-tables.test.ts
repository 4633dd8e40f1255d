/** A lab's tables and findings on several machines, whose times are known. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { clearlyLargest } from '../../src/compare/machines/findings.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import type { ShownTable } from '../../src/results/values/shown-table.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { caveatsOf } from './compare-sides.ts';
import { onMachines, rounded, speedupsIn } from './lab-screens.ts';

type Shown = Awaited<ReturnType<typeof onMachines>>;

const rings = await plannedFor(['ringbuf']);
const ringRun = (ns: Record<string, number>) => concludedFrom(rings, (name) => ns[name] ?? 100);
const cached = (ns: number) => ringRun({ 'spsc-cached': ns });

function textsOf(table: ShownTable | undefined, name: string): string[] {
  const row = table!.rows.find((own) => own.name === name)!;
  return [...row.values.map((text) => rounded(text ?? '')), ...speedupsIn(row)];
}

const factorsOf = ({ labs }: Shown, at = 0) =>
  labs[0].findings[at].factors.map((factor) => factor && Number(factor.estimate.toPrecision(2)));
const largestOf = ({ labs, comparison }: Shown) => clearlyLargest(labs[0].findings[0], comparison);

function changed(run: LabResult, subject: string, change: Partial<Cell>): LabResult {
  return { ...run, cells: run.cells.map((cell) => (cell.subject === subject ? { ...cell, ...change } : cell)) };
}

describe('one lab', () => {
  test('its first table has each machine’s values and one ratio per row', async () => {
    const shown = await onMachines(cached(5), cached(20));
    expect(textsOf(shown.table, 'spsc-cached')).toEqual(['200 M/s', '50 M/s', '4.0x']);
    expect(textsOf(shown.table, 'spsc-padded')[2]).toBe('1.0x?');
    expect(factorsOf(shown)).toEqual([20, 5]);
    expect(shown.keyRows).toEqual([]);
    expect(rounded(shown.screen().join('\n'))).toMatch(/spsc-cached .* 200 M\/s .*50 M\/s/);
    for (const { title } of shown.labs[0].tables) expect(shown.page()).toContain(`<b>${title}</b>`);
  });

  test('a finding keeps its direction where it is reversed or absent', async () => {
    const shown = await onMachines(cached(400), cached(10), cached(100));
    const at = shown.labs[0].findings.findIndex(({ sentence }) => sentence.includes('and caching the indices'));
    expect(factorsOf(shown, at)).toEqual([0.25, 10, 1]);
    expect(shown.labs[0].findings[at].factors.map((factor) => factor?.verdict)).toEqual(['loss', 'gain', 'absent']);
    expect(shown.lead).toContain('reversed on m0');
  });

  test('a factor is larger only beyond the variation between runs, and with the same code', async () => {
    expect(largestOf(await onMachines(cached(20), cached(5)))).toBe(1);
    expect(largestOf(await onMachines(cached(10), cached(15)))).toBe(null);
    expect(largestOf(await onMachines([10, 10.1, 9.9].map(cached), [15, 15.1, 14.9].map(cached)))).toBe(0);
    expect(largestOf(await onMachines([2, 5, 12].map(cached), [8, 20, 50].map(cached)))).toBe(null);
    const edited = (ns: number) =>
      changed(cached(ns), 'spsc-cached', { subjectCodeHash: `${ns}`, scenarioCodeHash: 'loop', usedCode: undefined });
    expect(largestOf(await onMachines(edited(20), edited(5)))).toBe(null);
  });

  test('two runs give their geometric mean, and decide what each of them decides', async () => {
    const shown = await onMachines([5, 20].map(cached), cached(20));
    expect(textsOf(shown.table, 'spsc-cached').slice(0, 2).join()).toMatch(/^~?100 M\/s,50 M\/s$/);
    const caching = shown.labs[0].findings.find(({ sentence }) => sentence.includes('and caching the indices'));
    expect(caching?.factors[0]).toMatchObject({ estimate: expect.closeTo(10), verdict: 'gain' });
  });

  test('a broken algorithm has no factor, and its failure is named', async () => {
    const broken = changed(cached(5), 'spsc-cached', { checks: { invariantsHeld: false, details: ['Lost an item.'] } });
    const shown = await onMachines(broken, cached(20));
    expect(shown.lead).toMatch(/^spsc-cached failed on m0/);
    expect(shown.labs[0].findings.find(({ factors }) => factors[1]?.verdict === 'gain')?.factors[0]).toBe(undefined);
  });

  test('an interrupted run does not undo what a complete one decides', async () => {
    const run = cached(50);
    const cells = run.cells.map((cell) => ({ ...cell, trials: cell.trials.slice(0, 1) }));
    const shown = await onMachines([cached(10), { ...run, cells, complete: false }], cached(20));
    expect(shown.labs[0].findings[0].factors[0]).toMatchObject({ estimate: expect.closeTo(10), verdict: 'gain' });
  });

  test('a sweep names the winner on each side of a crossover', async () => {
    const planned = await plannedFor(['locks', '--subjects', 'tas,ticket', '--param', 'insideNs=10,90']);
    const run = concludedFrom(planned, (name, { params }) => (name === 'tas' ? 100 * params.insideNs : 3000));
    expect((await onMachines(run, run)).screen().join('\n')).toMatch(/10 ns +tas\* .*\n.*90 ns +ticket /);
  });

  test('a disturbance gets a notice only if it hit a value that is shown', async () => {
    const noticesFor = async (subject: string) => {
      const shown = await onMachines(changed(cached(5), subject, { lostShare: 0.12 }), cached(20));
      return [shown.notices, caveatsOf(shown.comparison)].map((texts) => texts.some((text) => text.includes('12 %')));
    };
    expect(await noticesFor('spsc-cached')).toEqual([true, true]);
    expect(await noticesFor('ringbuf-js')).toEqual([false, true]);
  });

  test.each([80, 40])('five machines keep all their values in %i columns', async (columns) => {
    const lines = (await onMachines(...[4, 5, 8, 20, 25].map(cached))).tableLines(columns);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
    for (const value of ['250 M/s', '200 M/s', '50 M/s', '40 M/s', '25x', '4.0x'])
      expect(rounded(lines.join())).toContain(value);
  });
});

describe('2 against 64 CPUs', () => {
  /** Sharding gains twice the thread count. */
  const counters = async (coresPerL3: number, ...flags: string[]) =>
    concludedFrom(await plannedFor(['counters', ...flags], { coresPerL3 }), (name, { threads }) =>
      name === 'striped' ? 50 / threads : 100,
    );

  test('a finding uses the thread count that both have', async () => {
    const shown = await onMachines(await counters(64, '--threads', '1,2,64'), await counters(2));
    expect(factorsOf(shown)).toEqual([4, 4]);
  });

  test('without one, it names both counts and compares neither factors nor times', async () => {
    const shown = await onMachines(await counters(64, '--threads', '1,64'), await counters(2));
    expect(factorsOf(shown)).toEqual([130, 4]);
    expect(shown.conclusions.rows[0].name).toContain('64 vs. 2 threads');
    expect(largestOf(shown)).toBe(null);
    const unequal = shown.table!.rows.filter(({ group }) => group !== '1 thread');
    expect(new Set(unequal.flatMap(({ speedups }) => speedups))).toEqual(new Set([undefined]));
  });

  test('no ratio divides two thread counts if a row has only the higher one', async () => {
    const barriers = async (coresPerL3: number) =>
      concludedFrom(await plannedFor(['barriers'], { coresPerL3 }), (_, { threads, params }) =>
        params.spins === 0 ? 1000 * threads : 100 * threads,
      );
    expect(factorsOf(await onMachines(await barriers(2), await barriers(64)))).toEqual([10, 10]);
  });
});

test('each function of a user’s scenarios has its table and its finding', async () => {
  const file = join(temporaryFolder(), 'rows.mjs');
  const row =
    '{ setup: () => new Int32Array(new SharedArrayBuffer(8)), threads: [function write(w) { w[0]++; }, function read(w) { return w[0]; }] }';
  writeFileSync(file, `export const quick = ${row};\nexport const slow = ${row};`);
  const planned = await plannedFor([file, '--threads', '2']);
  const times: Record<string, number> = { quick: 100 };
  const run = (slow: number) =>
    concludedFrom(planned, (name) => ({ ns: { ...times, slow }[name] ?? 1, shares: [0.2, 0.8] }));
  const shown = await onMachines(run(200), run(50));
  const rates = shown.labs[0].tables.map((table) => textsOf(table, 'slow').slice(0, 2));
  expect(rates).toEqual([
    ['4.0 M/s', '16 M/s'],
    [expect.stringMatching(/^(1\.0 M|1,000 k)\/s$/), '4.0 M/s'],
  ]);
  expect(shown.labs[0].findings.map((_, at) => factorsOf(shown, at))).toEqual([
    [2, 0.5],
    [2, 0.5],
  ]);
});

test('suites open with the basic costs, and give each lab one finding and an open table', async () => {
  const labs = ['latency', 'ringbuf', 'counters'];
  const shown = await onMachines(
    ...['epyc', 'laptop'].map((name) => labs.map((lab) => recordedRun(`${name}.suite`, lab))),
  );
  expect(shown.keyRows[0].kind).toBe('basic');
  expect(shown.keyRows.map(({ lab }) => lab)).toContain('ringbuf');
  expect(shown.conclusions.rows.map(({ name }) => name.split(':')[0])).toEqual(labs);
  const page = shown.page();
  expect(page).toMatch(/Ring buffers<\/h2>(?:(?!<details).)*spsc-lamport/s);
  expect(page).toContain('Findings of ringbuf');
});
