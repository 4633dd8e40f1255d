/** Whatever depends on the distance between the CPUs says so, on invented runs of a host that moves them. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { printCollection } from '../../src/cli/results/collect-print.ts';
import { answerFor } from '../../src/compare/answer.ts';
import { caseTimes } from '../../src/compare/ci/case-times.ts';
import { EXPORT_FORMATS, exportTimes } from '../../src/compare/ci/export-formats.ts';
import { collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { renderMarkdown } from '../../src/compare/files/markdown.ts';
import { writeIndex } from '../../src/compare/index-page/write-index.ts';
import { renderPage } from '../../src/report/page/page.ts';
import type { Cell, LabResult, Trial } from '../../src/results/format/schema.ts';
import { otherDistanceRatio } from '../../src/results/text/distance-text.ts';
import { placementNotes } from '../../src/results/text/placement-notes.ts';
import { atOneDistance, withAllTrials } from '../../src/results/values/trials-at-distance.ts';
import { inventedScreen } from '../labs/invented-screens.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { onMachines } from './lab-screens.ts';
import { sideOf } from './series.ts';

type Times = Record<string, number>;

interface Host {
  /** So many of the first blocks are near. */
  readonly nearBlocks: number;
  readonly far: Times;
  readonly near?: Times;
  readonly sections?: string[];
  /** The cases whose times change with the distance. Absent: all. */
  readonly moves?: (cell: Cell) => boolean;
  readonly figures?: (isNear: boolean) => Trial['figures'];
}

function runOn(lab: string, { nearBlocks, far, near = far, sections = ['one-at-a-time'], moves, figures }: Host) {
  const moved = (cell: Cell): Cell => {
    const speedup = (moves?.(cell) ?? true) ? (far[cell.subject] ?? 1000) / (near[cell.subject] ?? 1000) : 1;
    const trials = cell.trials.map((trial) => {
      const isNear = trial.block < nearBlocks;
      const ops = Math.round(trial.ops * (isNear ? speedup : 1));
      return { ...trial, slices: 13, controlNs: isNear ? 60 : 450, ops, ...(figures && { figures: figures(isNear) }) };
    });
    return { ...cell, trials };
  };
  const onGuest = (run: LabResult): LabResult => ({
    ...run,
    schemaVersion: '1.14',
    mixesDistances: false,
    machine: { ...run.machine, topology: { ...run.machine.topology, source: 'sysfs', trust: 'virtual' } },
    cells: run.cells.map(moved),
  });
  const machine = { shape: { coresPerL3: 2 }, sections, choice: { backends: ['wasm' as const] } };
  return inventedScreen(lab, machine, (name) => far[name] ?? 1000, onGuest).record;
}

const CACHED = { 'spsc-cached': 100, 'spsc-lamport': 400 };
const LAMPORT = { 'spsc-cached': 400, 'spsc-lamport': 100 };
const rings = (nearBlocks: number, far: Times, near = far) => runOn('ringbuf', { nearBlocks, far, near });

describe('a comparison of machines', () => {
  const other = rings(0, CACHED);
  const slow = (times: Times) => Object.fromEntries(Object.entries(times).map(([name, ns]) => [name, 8 * ns]));
  const [near, far] = [6, 0].map((nearBlocks) => ({
    ...rings(nearBlocks, slow(CACHED), CACHED),
    seriesId: `${nearBlocks}`,
  }));

  test.for([
    ['near', near, 60, 100],
    ['far', far, 450, 800],
  ] as const)('takes the runs at the distance of a twin that is %s', async ([, twin, roundTripNs, ns]) => {
    for (const runs of [
      [near, near, far],
      [far, far, near],
    ]) {
      const { comparison, lead } = await onMachines(twin, runs);
      const rows = comparison.tables.flatMap((table) => (table.quantity === 'cost' ? table.rows : []));
      const times = rows.find(({ subject }) => subject === 'spsc-cached')?.sides.map((side) => side?.figure?.estimate);
      expect(times?.map((time) => Number(time?.toPrecision(1)))).toEqual([ns, ns]);
      expect(lead).toContain(`${roundTripNs} ns on m0 and ${roundTripNs} ns on m1`);
      expect(lead).not.toMatch(/as fast as m/);
      expect(comparison.notCompared.join()).toMatch(/m1: \d runs? with .* left out/);
    }
  });

  test('takes the closest pair if both machines have both distances', async () => {
    const withControl = (run: LabResult, controlNs: number): LabResult => ({
      ...run,
      cells: run.cells.map((cell) => ({ ...cell, trials: cell.trials.map((trial) => ({ ...trial, controlNs })) })),
    });
    const { comparison } = await onMachines([near, far], [withControl(near, 100), withControl(far, 480)]);
    expect(comparison.sides.map(({ roundTripsNs }) => roundTripsNs)).toEqual([[450], [480]]);
  });

  test('keeps a single run at its own distance, and names both round trips if they differ', async () => {
    const { comparison, lead } = await onMachines(rings(2, LAMPORT, CACHED), near);
    expect(comparison.sides.map(({ roundTripsNs }) => roundTripsNs)).toEqual([[450], [60]]);
    expect(lead).toContain('450 ns on m0 and 60 ns on m1');
    expect((await onMachines(far, other)).lead).not.toContain('450 ns');
  });

  test('has each round trip beside its machine, in every format', async () => {
    const { screen, markdown, page } = await onMachines(rings(6, CACHED), other);
    const texts = [screen(200).join('\n'), markdown().split('|')[0], page().replaceAll(/<[^>]*>/g, ' ')];
    for (const text of texts)
      expect(text).toMatch(
        /m0\W+(GenuineIntel, )?core-to-core round trip 60 ns.*m1\W+(GenuineIntel, )?(core-to-core round trip )?450 ns/s,
      );
  });
});

test('a gate on different processors says that first, and does not blame the distance', async () => {
  const sides = [rings(6, CACHED), rings(0, CACHED)].map((run, at) => {
    const machine = { ...run.machine, cpu: { ...run.machine.cpu, model: ['Alpha', 'Beta'][at] } };
    return sideOf([{ ...run, runId: `${at}`, machine }]);
  });
  const answer = await answerFor(sides, { question: 'versions', gate: { problems: [], isStrict: false } });
  const { comparison } = answer;
  const [, first, second] = renderMarkdown({ ...answer, comparison }).split('\n\n');
  expect([first, second]).toEqual([
    expect.stringMatching(/processors differ.*Alpha.*Beta/),
    expect.stringMatching(/Gate/),
  ]);
  expect(comparison.headline).toMatch(/^The processors differ/);
  expect(comparison.headline).not.toContain('distance');
});

test('collect, its CSV file, the index and an export name the round trip', async () => {
  const runs = [rings(6, CACHED), rings(0, CACHED)].map((run, at) => ({
    ...withAllTrials(run),
    runId: `${at}`,
    machine: { ...run.machine, id: `m${at}`, label: `m${at}` },
  }));
  const folder = temporaryFolder();
  for (const run of runs) writeFileSync(join(folder, `m${run.runId}.json`), JSON.stringify(run));
  const [lines, csv]: string[][] = [[], []];
  const collected = await collect([folder], new AbortController().signal, (text) => void csv.push(text));
  printCollection({ columns: 200, colour: false, line: (text = '') => lines.push(text) }, collected);
  expect(lines.join('\n')).toMatch(/^ +m0 +60 ns .*\n +m1 +450 ns /m);
  expect(renderCollection(collected)).toMatch(/m1<\/b> <span><\/span><\/th><td[^>]*>450 ns/);
  expect(csv.join('')).toMatch(/0\.json,60,measured\n.*1\.json,450,measured\n/s);
  expect(readFileSync(writeIndex(folder, ['m1.json']), 'utf8')).toMatch(/m1 · .* · core-to-core round trip 450 ns/);
  expect(
    exportTimes(caseTimes(sideOf([atOneDistance(runs[1])])), EXPORT_FORMATS['github-action-benchmark']),
  ).toContainEqual(expect.objectContaining({ extra: '1 run, core-to-core round trip 450 ns' }));
});

describe('near and far', () => {
  const effectsOf = (run: LabResult) => run.overview!.otherDistance!.effects!;
  const near = { 'spsc-cached': 50, 'spsc-lamport': 1200 };

  test('has a line for each strategy, and names those that speed up', async () => {
    const run = rings(2, CACHED, near);
    expect(effectsOf(run).sentence).toMatch(/spsc-lamport is 3\.0x as fast .* spsc-cached takes 2\.0x as long\.$/);
    const page = await renderPage(run, { fileName: 'run.json', sha256: '' });
    const [line] = /<b>spsc-lamport<\/b><\/th><td class="dots">.*?<\/tr>/.exec(page)!;
    const xs = (tone: string) =>
      [...line.matchAll(new RegExp(`"${tone}" cx="([\\d.]+)`, 'g'))].map(([, x]) => Number(x));
    expect([xs('compared').length, xs('far').length]).toEqual([2, 4]);
    expect(Math.max(...xs('compared'))).toBeLessThan(Math.min(...xs('far')));
    expect(line).toContain('3.0x faster');
  });

  test('gives no ratio from a single trial, and neither does the notice', () => {
    const times = [{ 'spsc-cached': 100 }, { 'spsc-cached': 25 }] as const;
    const [one, two] = [1, 2].map((blocks) => rings(blocks, ...times));
    expect(effectsOf(one).values.flatMap(({ slowdown }) => slowdown ?? [])).toEqual([]);
    expect([one, two].map((run) => otherDistanceRatio(run) !== null)).toEqual([false, true]);
  });

  const locks = (figures?: Host['figures']) =>
    runOn('locks', {
      nearBlocks: 2,
      far: { tas: 100 },
      near: { tas: 300 },
      sections: ['one-thread', 'contended', 'protected-data'],
      moves: ({ id }) => id.includes('protected-data'),
      ...(figures && { figures }),
    });

  test('shows only the workloads in which the distance matters', () => {
    expect(new Set(effectsOf(locks()).values.map(({ workload }) => workload))).toEqual(
      new Set(['16 cache lines, 200 ns outside']),
    );
  });

  test.for([
    [0.9, 0.2, true],
    [0.9, 0.8, false],
    [0.002, 0.0002, false],
  ] as const)(
    'with handoffs of %f when near and %f when far, it gives a cause: %s',
    ([whenNear, whenFar, hasCause]) => {
      const { cause } = effectsOf(locks((isNear) => ({ changedHands: isNear ? whenNear : whenFar })));
      expect(cause !== undefined).toBe(hasCause);
    },
  );
});

test.for([
  [true, 4],
  [false, 6],
] as const)('one thread that starts its own worker (%s) keeps %i of its trials', ([startsWorkers, trials]) => {
  const stored = withAllTrials(rings(2, CACHED));
  const alone = (cell: Cell): Cell => ({
    ...cell,
    threads: 1,
    placement: { ...cell.placement, cpus: [0] },
    ...(startsWorkers && { startsWorkers }),
  });
  const run = atOneDistance({ ...stored, cells: stored.cells.map(alone) });
  expect(run.cells[0].trials).toHaveLength(trials);
  expect(placementNotes(run)[0].includes('round trip of 450 ns')).toBe(startsWorkers);
});
