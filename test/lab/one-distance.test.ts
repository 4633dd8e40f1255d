/** A run, and every command that reads it, reports one distance between the CPUs. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { answerFor, reconcludedSide } from '../../src/compare/answer.ts';
import { changeOf, trendOf } from '../../src/compare/ci/trend.ts';
import { trendNotes, trendTable } from '../../src/compare/ci/trend-summary.ts';
import { collect } from '../../src/compare/collect/collect.ts';
import { timeNs } from '../../src/compare/collect/timings.ts';
import { summaryNotes } from '../../src/compare/collect/words.ts';
import { trialTable } from '../../src/compare/files/run-csv.ts';
import { findMovedLabs, labDistanceNotes } from '../../src/compare/shared/runs/common-distance.ts';
import { readNamed } from '../../src/compare/shared/runs/read-sides.ts';
import { resultsAfter } from '../../src/course/predict/results.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { writeReport } from '../../src/report/page/write-report.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { distanceNotice } from '../../src/results/text/distance-text.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { readLatency } from '../../src/results/values/latency.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { atOneDistance, labsAtOneDistance, reportedRoundTripNs } from '../../src/results/values/trials-at-distance.ts';
import { sideOf } from '../compare/series.ts';
import { FAR, ITEM_NS, NEAR, registry, ringLab, runOnMovingHost } from './moving-host.ts';

const folder = mkdtempSync(join(tmpdir(), 'distances-'));
afterAll(() => rmSync(folder, { recursive: true }));

const near = await runOnMovingHost(() => NEAR);
const far = await runOnMovingHost(() => FAR);
const mostlyFar = await runOnMovingHost((blocks) => (blocks < 1.8 ? NEAR : FAR));
const halves = await runOnMovingHost((blocks) => (blocks < 3 ? NEAR : FAR));

const gainOf = ({ overview }: LabResult) => screenFindings(overview).at(0)?.figure.estimate;
const timesOf = (record: LabResult) =>
  summarize(record)[0]
    .rows.map(({ perOpNs }) => Math.round(perOpNs!))
    .sort((a, b) => a - b);

function screen(record: LabResult): string {
  const lines: string[] = [];
  const output = { columns: 500, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(ringLab, record, { verbose: false, registry }), {});
  return lines.join('\n');
}

describe('a live run', () => {
  test('with one distance keeps all slices, repeats nothing, and names its round trip', () => {
    expect(far.blocks).toBe(6);
    expect(far.record.cells[0].trials.map(({ slices }) => slices)).toEqual(Array(6).fill(13));
    expect(atOneDistance(far.record)).toBe(far.record);
    expect(screen(far.record)).toContain('core-to-core round trip of 450 ns');
    expect(screen(far.record)).not.toMatch(/same L3|hypervisor/);
  });

  test('with two concludes from one, names the other, and stores all trials', () => {
    const { record } = mostlyFar;
    expect(gainOf(record)).toBeCloseTo(24, 1);
    expect(screen(atOneDistance(record))).toMatch(
      /of 450 ns\.\s+For 33 % .*closer together.*60 ns.*about 12x instead of 24x/s,
    );
    expect(record.cells[0].trials.map(({ block }) => block)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(JSON.stringify(record)).not.toMatch(/"selection"|"distance"/);
  });

  test('gives no ratio at the other distance from disturbed cases', () => {
    const cells = mostlyFar.record.cells.map((cell) => ({ ...cell, lostShare: 0.2 }));
    const subjects = registry.subjects.map(({ spec }) => spec);
    const { overview } = concluded(ringLab, { ...mostlyFar.record, cells }, subjects);
    expect(overview?.otherDistance?.roundTripNs).toBe(NEAR);
    expect(overview?.otherDistance?.headlineRatio).toBeUndefined();
  });

  test('makes no trial and no histogram from two distances', () => {
    for (const { subject, trials } of mostlyFar.record.cells)
      for (const { durationNs, ops, controlNs } of trials)
        expect(durationNs / ops).toBeCloseTo(ITEM_NS[subject][controlNs!], 1);
    for (const cell of atOneDistance(mostlyFar.record).cells)
      expect(readLatency(cell)?.at(0)).toBe(ITEM_NS[cell.subject][FAR]);
  });

  test('shows only rates that occurred in its live table', () => {
    const rates = halves.tables.map(({ rows }) => rows.find(({ name }) => name === 'spsc-cached')?.values[0]);
    expect(rates.length).toBeGreaterThan(4);
    expect(rates.filter((rate) => rate !== '200 M/s' && rate !== '100 M/s')).toEqual([]);
  });

  test('does not take interrupted controls for a distance', async () => {
    const { record, blocks } = await runOnMovingHost(() => FAR, { controlAt: (at) => (at < 2.5 ? 40_000 : FAR) });
    expect([blocks, distanceNotice(atOneDistance(record))]).toEqual([6, null]);
  });

  // Each move costs the whole trial before it, so neither distance has three blocks.
  const restless = (last: number) => (blocks: number) =>
    blocks > 5.83 ? last : [NEAR, FAR, NEAR, FAR][Math.floor(blocks / 1.458)];

  test.for([
    [NEAR, 12],
    [FAR, 24],
  ])('completes the distance of %i ns, where the CPUs are at its end', async ([last, gain]) => {
    const { record, blocks } = await runOnMovingHost(restless(last), { isSliced: false });
    expect(record.cells.flatMap(({ trials }) => trials).length).toBeGreaterThan(12);
    expect(blocks).toBeLessThan(6 * 1.3);
    expect(gainOf(record)).toBeCloseTo(gain, 1);
    expect(screenFindings(record.overview)[0].figure.low).not.toBeNull();
  });

  test('gives up within the allowance for repeats, and then states no finding', async () => {
    const { record, blocks } = await runOnMovingHost((at) => [NEAR, FAR][Math.floor(at / 0.6) % 2], {
      isSliced: false,
    });
    expect(blocks).toBeLessThan(6 * 1.3);
    expect(screenFindings(record.overview)).toEqual([]);
    expect(record.warnings.map(({ code }) => code)).not.toContain('analysis/failed');
    expect(distanceNotice(atOneDistance(record))).toContain('2 benchmark cases');
  });
});

describe('a stored run', () => {
  const path = join(folder, `${mostlyFar.record.runId}.json`);
  writeFileSync(path, JSON.stringify(mostlyFar.record));

  test('has both distances on its page', async () => {
    const page = readFileSync(await writeReport(path), 'utf8')
      .replaceAll(/<[^>]*>/g, ' ')
      .replaceAll(/\s+/g, ' ');
    expect(page).toMatch(/Near and far.* spsc-cached (?:\d+ M\/s ){8}2\.0x slower/);
    expect(page).toMatch(/round trip 450 ns.*hypervisor moved/);
  });

  test('is at one distance for predict, and whole in the CSV', async () => {
    expect([...resultsAfter(folder, '')].map(timesOf)).toEqual([[10, 240]]);
    const side = await reconcludedSide({ from: path, runs: readNamed(path, path) });
    expect([...trialTable([side], ['a'])]).toHaveLength(1 + 12);
  });

  test.for([[[0]], [[0, 0]], [[2, 3]], [[0, 1, 2]]])('keeps all trials of a case on CPUs %j', ([cpus]) => {
    const [first, second] = mostlyFar.record.cells;
    const cells = [{ ...first, threads: cpus.length, params: {}, placement: { ...first.placement, cpus } }, second];
    expect(atOneDistance({ ...mostlyFar.record, cells }).cells.map(({ trials }) => trials.length)).toEqual([6, 4]);
  });
});

describe('runs of one machine', () => {
  test.for([
    [near, [5, 60]],
    [far, [10, 240]],
  ] as const)('are merged and compared at their common distance (%#)', async ([{ record }, times]) => {
    const runs = [halves.record, record];
    expect(timesOf(mergeRuns(runs))).toEqual(times);
    const { comparison } = await answerFor(runs.map((run) => sideOf([run])));
    expect(comparison.means.speed[1]).toBeCloseTo(1, 2);
    expect(changeOf(trendOf([sideOf(runs)]).labs[0].points)?.ratio).toBeCloseTo(1, 2);
  });

  test('leave a run at another distance out of a series', () => {
    const merged = mergeRuns([far.record, near.record, mostlyFar.record]);
    expect(timesOf(merged)).toEqual([10, 240]);
    expect(distanceNotice(merged)).toMatch(/44 % of the series/);
  });

  test('say so if they have none', async () => {
    const runs = [near.record, far.record];
    expect(trendNotes(trendOf([sideOf(runs)])).join()).toContain('60 ns → 450 ns');
    expect(trendTable(trendOf([sideOf(runs)])).rows[0].at(-1)).toContain('distance differed');
    expect((await answerFor(runs.map((run) => sideOf([run])))).comparison.headline).toMatch(
      /round trip took 60 ns .* 450 ns.*changes the times/,
    );
  });

  test('say so in a trend without a step', () => {
    const cells = near.record.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, controlNs: FAR })),
    }));
    const moved = { ...far.record, cells };
    expect(trendTable(trendOf([sideOf([near.record, moved])])).rows[0].at(-1)).toMatch(/^none, .*distance differed/);
  });

  test('say so beside each speed that fails the regression gate', async () => {
    const sides = [near, far].map(({ record }) => sideOf([record]));
    const { gate } = (await answerFor(sides, { gate: { problems: [], isStrict: false } })).comparison;
    expect(JSON.stringify(gate)).toMatch(/speed 0\.25.*?, with the CPUs at another distance/);
  });

  test('are collected at their usual distance, and a run at another one is only in the CSV file', async () => {
    const own = mkdtempSync(join(folder, 'class-'));
    mkdirSync(join(own, 'anna'));
    for (const [at, { record }] of [near, far, mostlyFar].entries())
      writeFileSync(join(own, 'anna', `${at}.json`), JSON.stringify(record));
    const csv: string[] = [];
    const { summary, collection } = await collect([own], new AbortController().signal, (part) => csv.push(part));
    expect(csv.slice(1).map((lines) => Number(lines.split(',').at(-2)))).toEqual([NEAR, FAR, FAR]);
    expect([collection.empty, summary.machines[0].runIds.size]).toEqual([[], 2]);
    expect(new Set(summary.machines[0].timings.rankable().map(timeNs).map(Math.round))).toEqual(new Set([10, 240]));
    expect(summaryNotes(summary, collection).join()).toContain('1 run with a core-to-core round trip of 60 ns');
  });

  test('in a suite share a distance unless a lab would lose cases', () => {
    const suiteOf = (...labs: LabResult[]) =>
      labsAtOneDistance(labs.map((run, at) => ({ ...run, lab: { ...run.lab, name: `lab-${at}` } }))).map(
        reportedRoundTripNs,
      );
    expect(suiteOf(far.record, halves.record)).toEqual([FAR, FAR]);
    expect(suiteOf(near.record, near.record, halves.record, mostlyFar.record)).toEqual([NEAR, NEAR, NEAR, FAR]);
  });
});

test('each of two machines names its round trips', async () => {
  const other = { ...near.record, machine: { ...near.record.machine, id: 'other' } };
  const { comparison } = await answerFor([sideOf([atOneDistance(mostlyFar.record)]), sideOf([other])]);
  expect(comparison.sides.map(({ roundTripsNs }) => roundTripsNs)).toEqual([[FAR], [NEAR]]);
  expect(comparison.facts.at(-1)?.values).toEqual(['450 ns (also 60 ns)', '60 ns']);
});

test('a comparison of machines names the runs that it leaves out for their distance', async () => {
  const other = { ...far.record, runId: 'other', machine: { ...far.record.machine, id: 'other' } };
  const { comparison } = await answerFor([sideOf([far.record, mostlyFar.record, near.record]), sideOf([other])]);
  expect(comparison.notCompared.join()).toContain('1 run with a core-to-core round trip of 60 ns is left out');
});

test('a machine whose labs have different distances names the labs', async () => {
  const otherLab = { ...far.record, lab: { ...far.record.lab, name: 'other' } };
  const runs = [near.record, near.record, otherLab];
  expect(labDistanceNotes(runs, 'guest').join()).toMatch(
    /guest: .*The other lab ran .* 450 ns.*In the other labs.* 60 ns/,
  );
});

test('one disturbed block of three does not decide a value', () => {
  const cells = halves.record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => (trial.block % 3 === 0 ? { ...trial, ops: 100 } : trial)),
  }));
  expect(timesOf(atOneDistance({ ...halves.record, cells }))).toEqual([5, 60]);
});

test('two suites of one machine get no warning about a lab that has moved to their common distance', async () => {
  const suiteOf = (path: string, last: LabResult) => ({
    from: path,
    runs: [near.record, near.record, last].map((run, at) => ({
      path,
      sha256: '',
      record: { ...run, runId: path + at, lab: { ...run.lab, name: `lab-${at}` } },
    })),
  });
  const { comparison } = await answerFor([suiteOf('a', halves.record), suiteOf('b', far.record)]);
  expect(comparison.warnings).toEqual([]);
});

test('a suite’s lab whose controls were interrupted is a shift, although it has no distance', () => {
  const cells = far.record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, controlNs: 1500 })),
  }));
  const runs = [far.record, far.record, { ...far.record, cells }].map((record) => ({
    path: 'suite',
    sha256: '',
    record,
  }));
  expect(findMovedLabs([{ from: 'suite', runs }])).toMatchObject([{ roundTripNs: 1500, usualNs: FAR }]);
});
