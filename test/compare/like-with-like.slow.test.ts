/** What holds for any comparison, on recorded runs. */

import { describe, expect, test } from 'vitest';
import SUITE from '../../labs/suite.ts';
import { printComparison } from '../../src/cli/results/compare-print.ts';
import { answerFor } from '../../src/compare/answer.ts';
import { renderMarkdown } from '../../src/compare/files/markdown.ts';
import { speedVerdict } from '../../src/compare/machines/key-row-verdict.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import { leadIn } from '../../src/compare/shared/cases/leads.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { keyTable } from '../../src/compare/shared/tables/key-table.ts';
import { costRows } from '../../src/compare/shared/words.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import { shortTimes } from '../../src/io/quantity.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { createRandom } from '../../src/stats/random.ts';
import { recordedRun, withSteadyControl } from '../results/recorded-runs.ts';
import { withoutLibraries } from './page-text.ts';
import { runOn, series, sideOf } from './series.ts';

const compare = async (sides: readonly Side[]) => (await answerFor(sides)).comparison;

function copyOn(label: string, run: LabResult): LabResult {
  return { ...run, runId: label + run.runId, machine: { ...run.machine, id: label, label } };
}

async function printed(sides: readonly Side[]): Promise<string> {
  const lines: string[] = [];
  printComparison({ line: (text = '') => lines.push(text), columns: 200, colour: false }, await answerFor(sides));
  return lines.join('\n');
}

/** By the names of the sides, so that their order does not show. */
async function answersOf(sides: readonly Side[]): Promise<unknown> {
  const comparison = await compare(sides);
  const bySide = (values: readonly unknown[]) =>
    Object.fromEntries(comparison.sides.map(({ title }, at) => [title, values[at]]));
  const { rows } = keyTable(comparison, sides);
  return {
    summary: rows.map(({ name, values, speedups }) => [
      name.replace(/\d+( vs\. \d+)+/, ''),
      bySide(values),
      speedups.flatMap((speedup) => (speedup ? Math.abs(Math.log(speedup.estimate)).toFixed(6) : [])).sort(),
    ]),
    verdicts: comparison.bestStrategies?.map(({ verdict }) => verdict).sort(),
  };
}

async function expectConsistent(sides: readonly Side[]) {
  expect(await answersOf([...sides.slice(1), sides[0]])).toEqual(await answersOf(sides));
  // With more machines, a sentence may compare two of which neither is the table's reference.
  if (sides.length > 2) return;
  const comparison = await compare(sides);
  const cells = keyTable(comparison, sides).rows.flatMap(({ lead }) =>
    lead ? shortTimes(leadIn(lead, comparison).estimate) : [],
  );
  expect(cells.length).toBeGreaterThan(0);
  expect(cells).toEqual(
    expect.arrayContaining(
      speedVerdict(comparison)
        .join()
        .match(/[\d.,]+x\b/g) ?? [],
    ),
  );
}

describe('the order of the sides changes no answer, and the summary has the headline’s ratio', () => {
  test.for(SUITE)('%s on a small real and a large simulated machine', async (lab) => {
    await expectConsistent([recordedRun(lab), recordedRun('xeon-2s.suite', lab)].map((run) => sideOf([run])));
  });

  test.for([1, 2, 3, 4, 5, 6])('random machines, seed %i', async (seed) => {
    const random = createRandom(seed);
    const sides = ['a', 'b', 'c'].slice(seed % 2).map((label) => {
      const cpus = seed % 3 === 0 ? 4 : 2 << Math.floor(4 * random.next());
      const runs = ['one', 'other'].slice(seed > 3 ? 0 : 1).map((name) => {
        const [ticket, mcs] = [random.next(), random.next()];
        const costNs = (subject: string, threads: number) => 50 + 100 * threads * (subject === 'mcs' ? mcs : ticket);
        const run = runOn({ label, cpus, contended: [cpus], sweep: [...new Set([1, 2, cpus])], costNs });
        return { ...run, lab: { ...run.lab, name } };
      });
      return sideOf(runs);
    });
    await expectConsistent(sides);
  });
});

test('copies of the same runs are equal, also if one side has more labs with the same cases', async () => {
  const runs = ['latency', 'ringbuf', 'waiting', 'pinning'].map((lab) => recordedRun(lab));
  const sides = [2, 4].map((count) => sideOf(runs.slice(0, count).map((run) => copyOn(`has-${count}`, run))));
  const comparison = await compare(sides);
  expect(comparison.labs.map(({ lab }) => lab)).toEqual(['latency', 'ringbuf']);
  expect(new Set(comparison.keyRows.flatMap(({ speed }) => speed.map((one) => one?.estimate)))).toEqual(new Set([1]));
  expect(comparison.bestStrategies?.filter(({ verdict }) => verdict === 'differs')).toEqual([]);
  expect((await answerFor(sides, { question: 'versions' })).comparison.means).toMatchObject({ labs: 2, speed: [1, 1] });
});

test('a detail in an algorithm’s label does not change the lab’s key row', async () => {
  const { keyRows } = await compare(
    [recordedRun('ringbuf'), recordedRun('desktop.suite', 'ringbuf')].map((run) => sideOf([run])),
  );
  expect(keyRows[0]).toMatchObject({ subject: 'spsc-cached', threads: [{ max: 2 }, { max: 2 }] });
});

test('a saturated load has no ratio and is in no mean; a sustained one shows its p99', async () => {
  const run = withSteadyControl(recordedRun('ringbuf'));
  const sections = run.sections.filter(({ id }) => id === 'load');
  const sides = ['a', 'b'].map((label) => sideOf([copyOn(label, { ...run, sections })]));
  const comparison = await compare(sides);
  const saturated = costRows(comparison).filter(({ sides }) => sides[0]?.excluded === 'saturated');
  expect(saturated.flatMap(({ against }) => against)).toEqual([]);
  expect(comparison.means.cases).toBe(costRows(comparison).length - saturated.length);
  expect(await printed(sides)).toMatch(/saturated +saturated$/m);
  expect(withoutLibraries(renderComparison(await answerFor(sides)))).toMatch(/, p99 \d.*>saturated</s);
});

test('a queue that no longer keeps up fails the gate', async () => {
  const sides = [1, 10].map((factor) => {
    const { runs } = series({ name: `v${factor}`, runs: 5, isIntact: true, factor: () => factor });
    const open = (cell: Cell): Cell => ({
      ...cell,
      params: { ...cell.params, itemsPerSecond: 1000 },
      latency: { unit: 'ns', hdr: '', correctedForOmission: true },
      metric: { ...cell.metric, unit: 'ns', better: 'lower' },
      trials: cell.trials.map((one) => ({
        ...one,
        value: one.durationNs / one.ops,
        ops: 1000 / factor,
        durationNs: 1e9,
      })),
    });
    return sideOf(runs.map(({ record }) => ({ ...record, cells: record.cells.slice(0, 2).map(open) })));
  });
  const { outcome, findings } = gateOf(sides, compareVersions(sides), []);
  expect([outcome, findings[0].items[0]]).toEqual(['slower', expect.stringContaining(': saturated')]);
});

test('a busy machine and a change of method are each named once, in every output', async () => {
  const [idle, other] = ['idle', 'loaded'].map((label) => runOn({ label, cpus: 2, contended: [2] }));
  const busy = {
    ...other,
    config: { ...other.config, method: 9 },
    environment: { ...other.environment, otherLoadPct: 99 },
  };
  const sides = [sideOf([idle]), sideOf([busy])];
  for (const text of [
    await printed(sides),
    renderMarkdown(await answerFor(sides)),
    withoutLibraries(renderComparison(await answerFor(sides))),
  ]) {
    expect(text).toContain('Provisional: ');
    expect(text.match(/loaded, a run of locks: The machine was busy/g)).toHaveLength(1);
    expect(text.match(/measuring method/gi)).toHaveLength(1);
  }
});

describe('two labs', () => {
  const sides = [
    ['quick', 'default'],
    ['default', 'quick'],
  ].map((efforts, side) =>
    sideOf(
      efforts.map((effort, at) => {
        const run = runOn({ label: `m${side}`, cpus: 4, contended: [4], costNs: () => (side === 0 ? 100 : 400) });
        return { ...run, lab: { ...run.lab, name: `lab${at}` }, config: { ...run.config, effort } };
      }),
    ),
  );

  test('a note names the lab in which a setting differs', async () => {
    expect((await compare(sides)).notes).toEqual([
      'The presets differ in lab0: quick against default.',
      'The presets differ in lab1: default against quick.',
    ]);
  });

  test('headline, bars and cases give the ratio in the same direction', async () => {
    const bars = renderComparison(await answerFor(sides)).matchAll(/<rect width="([\d.]+)%/g);
    expect([...bars].map(([, width]) => Number(width))).toEqual([25, 100, 25, 100]);
    expect(await printed(sides)).toMatch(
      /m0 is 4\.0x as fast as m1.*speedup over m1.*100 ns \S+ 4\.0x \S+ +400 ns.*speedup over m1.* 4\.0x/s,
    );
  });
});
