import { expect, test } from 'vitest';
import { printComparison } from '../../src/cli/results/compare-print.ts';
import { answerFor } from '../../src/compare/answer.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import { textWidth } from '../../src/io/text-width.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { caveatsOf } from './compare-sides.ts';
import { chartsOf, withoutLibraries } from './page-text.ts';
import { hostileSides, runOn, series, sideOf, smallAndLarge } from './series.ts';

const compare = async (sides: readonly Side[]) => (await answerFor(sides)).comparison;
const pageOf = async (sides: readonly Side[]) => withoutLibraries(renderComparison(await answerFor(sides)));

test('texts from the files appear as text', async () => {
  const page = await pageOf(hostileSides());
  expect(page).not.toMatch(/<(?:img|link|iframe)\b/);
  expect(page.match(/<script/g)).toHaveLength(1);
  expect(page).toContain('&lt;img src=x onerror=');
});

test('the headline rests on equal thread counts, and names them', async () => {
  const { headline, labs, notes } = await compare(smallAndLarge());
  expect(headline).toMatch(/^With 1 thread on each machine, server is 1\.4x as fast as laptop \(assumed 95 % CI/);
  expect(notes).toEqual(['“contended” and “sweep”: 4 threads, pinned against 88 threads, pinned.']);
  // One thread: 1 and 2; one per CPU: 1/32 and 1/2, counted once although two sections have them.
  expect(labs).toMatchObject([{ cases: 4, speed: [1, expect.closeTo((1 / 32) ** (1 / 4))] }]);
});

test('an algorithm that only one side measured may be its fastest, but enters no ratio', async () => {
  const [small, large] = smallAndLarge();
  const [{ record }] = large.runs;
  const comparison = await compare([
    small,
    sideOf([{ ...record, cells: record.cells.filter(({ subject }) => subject === 'mcs') }]),
  ]);
  expect(comparison.headline).toContain('server is 2.0x as fast');
});

test('where the main section failed on a side, the headline is about the next one', async () => {
  const sides = [100, 200].map((ns) => {
    const run = runOn({ label: `${ns}`, cpus: 2, contended: [2], crowded: [8], costNs: () => ns });
    const cells = run.cells.map((cell) =>
      cell.threads === 2 && ns === 200 ? { ...cell, error: 'A thread hung.' } : cell,
    );
    return sideOf([{ ...run, cells }]);
  });
  expect((await compare(sides)).headline).toContain('With 8 threads on each machine, 100 is 2.0x as fast as 200');
  expect(caveatsOf(await compare(sides))).toContain('2 benchmarks worked for 100, but failed for 200.');
});

test('runs that only count outcomes compare by their reorderings, but pass no gate', async () => {
  const outcomes = [
    { name: 'in order', grade: 'allowed', why: '' },
    { name: 'reordered', grade: 'interesting', why: '' },
  ] as const;
  const sides = [0, 5].map((reordered) => {
    const run = runOn({ label: reordered ? 'arm' : 'x86', cpus: 2, contended: [2] });
    const figures = { 'in order': 100 - reordered, reordered };
    const cells = run.cells.map((cell) => ({ ...cell, outcomes, trials: [{ ...cell.trials[0], figures }] }));
    return sideOf([{ ...run, cells }]);
  });
  const comparison = await compare(sides);
  expect(comparison.headline).toBe('Reorderings occurred in 0 of 2 tests on x86 and 2 of 2 tests on arm.');
  expect(await pageOf(sides)).toMatch(/ticket.*0 of 100.*5\.0.%/);
  expect(() => gateOf(sides, { ...comparison, isSameMachine: true }, [])).toThrow('Expected timed cases');
});

test('a machine that is three times slower throughout is said to be, in throughput and latency alike', async () => {
  const sides = [1, 3].map((factor) => {
    const run = runOn({ label: `m${factor}`, cpus: 2, contended: [2], crowded: [8], costNs: () => 100 * factor });
    const metric = { name: 'handoff', unit: 'ns', better: 'lower', ops: 'handoffs' } as const;
    const cells = run.cells.map((cell) => (cell.threads === 8 ? { ...cell, metric } : cell));
    return sideOf([{ ...run, cells }]);
  });
  expect((await compare(sides)).headline).toContain('m1 is 3.0x as fast as m3');
});

test('with several labs, each has the same weight, and its cases in the page’s one fold', async () => {
  const suite = (label: string, ...costs: number[]) =>
    sideOf(
      costs.map((ns, at): LabResult => {
        const run = runOn({ label, cpus: 4, sweep: at === 0 ? [4] : [1, 2, 4], costNs: () => ns });
        return { ...run, lab: { ...run.lab, name: `lab${at}` } };
      }),
    );
  const sides = [suite('old', 800, 100), suite('new', 100, 200)];
  expect((await compare(sides)).means.speed[1]).toBeCloseTo(2);
  const page = await pageOf(sides);
  expect(new Set(page.match(/<h3>lab\d/g)).size).toBe(2);
  expect(page.match(/<summary>\d+ cases/g)).toHaveLength(1);
});

test('single runs of one machine give a mean ratio, and say that it is no verdict', async () => {
  const sides = [1, 2].map((factor) => series({ name: `v${factor}`, runs: 1, factor: () => factor }));
  expect((await compare(sides)).headline).toMatch(
    /^On average, v2 is 0\.(49|50)\dx as fast as v1 \(geometric mean of \d+ benchmarks\)\. Only repeated runs can [^.]+\.$/,
  );
});

test('heat maps share one colour scale', async () => {
  const toured = (cpus: number, ...ns: number[]) => {
    const run = runOn({ label: `${cpus}`, cpus, contended: [2] });
    const pairs = ns.map((one, at) => ({ cpus: [0, at + 1], ns: [one] }));
    return sideOf([{ ...run, cells: run.cells.map((cell) => ({ ...cell, pairs })) }]);
  };
  const maps = chartsOf(await pageOf([toured(3, 20, 60), toured(4, 60, 200, 200)])).filter(
    ({ options }) => options.matrix,
  );
  const [small, large] = maps.map(({ data }) => data.datasets.map(({ backgroundColor }) => backgroundColor));
  expect(small[1]).toBe(large[0]);
  expect(new Set([...small, ...large]).size).toBe(3);
});

test.each([40, 80])('a terminal of %i columns opens with machines, answer and table', async (columns) => {
  const lines: string[] = [];
  printComparison({ line: (text = '') => lines.push(text), columns, colour: false }, await answerFor(smallAndLarge()));
  expect(lines.filter((line) => textWidth(line) > columns)).toEqual([]);
  expect(lines.filter((line) => line.includes('…'))).toEqual([]);
  expect(lines.slice(0, 50).join(' ')).toMatch(/laptop.*server.*1\.4x.*benchmarks/);
});
