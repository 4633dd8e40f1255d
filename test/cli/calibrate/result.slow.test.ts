/** What a calibration stores and says once all is measured, on simulated runs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printPlan } from '../../../src/cli/calibrate/print.ts';
import { finishCalibration } from '../../../src/cli/calibrate/result.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { CalibrationFailed } from '../../../src/lab/calibration/calibration.ts';
import { planCalibration } from '../../../src/lab/calibration/plan.ts';
import { floorBetweenRuns } from '../../../src/lab/calibration/runs.ts';
import { usableFloor } from '../../../src/lab/calibration/store.ts';
import type { MeasuredTrial } from '../../../src/lab/measure/measured.ts';
import { Profile } from '../../../src/lab/measure/profile.ts';
import { recordCells } from '../../../src/lab/measure/record.ts';
import type { CellRun } from '../../../src/lab/measure/run.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { syntheticTopology } from '../../machine/synthetic-machine.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const { machine } = sampleRecord();
const calibration = planCalibration(await discover(), syntheticTopology({ coresPerL3: 2 }), {
  effort: 'quick',
  pin: 'cores',
});

/** Each visit is up to `spread` times as fast as the slowest, as logarithms evenly. */
function simulate(spread: number, seed = 3): CellRun[] {
  const random = createRandom(seed);
  return calibration.plan.cells.map((cell) => ({
    cell,
    profile: new Profile(cell, calibration.settings),
    trials: Array.from({ length: calibration.settings.blocks }, (_, block) =>
      trialOf(cell, block, 1e6 * spread ** random.next()),
    ),
    reports: [],
    tour: null,
    violations: new Set(),
    visits: 0,
    warmupTrials: 6,
    measuredMs: 0,
    steady: true,
    error: null,
  }));
}

function trialOf(cell: PlannedCell, block: number, ops: number): MeasuredTrial {
  const times = {
    startNs: 1_000_000_000n,
    endNs: 1_052_000_000n,
    cpu: 0n,
    cpuNs: 52_000_000n,
    voluntarySwitches: 0n,
    involuntarySwitches: 0n,
    runDelayNs: 0n,
    migrations: 0n,
  };
  const threads = cell.scenario.spec.roles(cell.params).map((role, rank) => ({
    rank,
    role,
    ops: Math.round(ops),
    errors: 0,
    failedTries: 0,
    sum: 0,
    items: 0,
    samples: new Int32Array(0),
    times,
  }));
  return { block, pos: 0, startNs: times.startNs, durationNs: 52e6, ops: Math.round(ops), overlap: 1, threads };
}

function finish(runs: CellRun[][], folder: string, columns = 400) {
  const lines: string[] = [];
  const events: Record<string, unknown>[] = [];
  const output = {
    columns,
    colour: false,
    line: (text = '') => void lines.push(text),
    event: (type: string, data: Record<string, unknown>) => void events.push({ type, ...data }),
  };
  const about = {
    at: new Date().toISOString(),
    command: 'npm run calibrate -- --quick --pin cores --seed 5',
    machine: { id: machine.id, profile: machine.profile, node: machine.runtime.node },
    pin: 'cores',
    cells: runs.map((run) => recordCells(calibration.plan, run).cells),
    seed: 5,
    warnings: [],
  };
  printPlan(output, machine, { calibration, seed: 5, runs: runs.length });
  const code = finishCalibration(output, calibration, about, folder);
  return { code, lines, events };
}

const floorIn = (folder: string) =>
  usableFloor([folder], machine, { ...calibration.settings, pin: 'cores' }).floor?.ratio;

test('one file is stored, the pairs are printed, and the floor is in text and event; the next lab uses it', () => {
  const folder = temporaryFolder();
  const { code, lines, events } = finish([simulate(1.05)], folder);
  expect(code).toBe(0);
  const [file, ...others] = readdirSync(folder);
  expect(others).toEqual([]);
  const path = join(folder, file);
  const stored = JSON.parse(readFileSync(path, 'utf8'));
  expect(stored).toMatchObject({ trialsPerVisit: 1, trialMs: 52, pin: 'cores' });
  expect(events).toEqual([{ type: 'result', path, calibration: expect.objectContaining({ ratio: stored.ratio }) }]);
  expect(stored).toMatchObject(events[0].calibration as object);
  expect(stored.ratio).toBeGreaterThan(0.01);
  expect(stored.ratio).toBeLessThan(0.05);
  expect(floorIn(folder)).toBe(stored.ratio);
  expect(lines.filter((line) => /, [\w-]+ +(?:js|wasm) +[12] +\d/.test(line))).toHaveLength(calibration.pairs.length);
  expect(lines.at(-1)).toMatch(/^Noise floor: [\d.]+ %, stored in .*; labs on this machine use it for 30 days\.$/);
  const said = lines.join('\n');
  expect(said).toMatch(
    /among 100 comparisons .*, [\d.]+ % with a measured floor \(each pair judged by the floor of the others\)\./,
  );
});

test('several runs also give the floor between them, which later results hold', () => {
  const folder = temporaryFolder();
  const { code, lines } = finish([simulate(1.05, 3), simulate(1.05, 4), simulate(1.05, 5)], folder);
  expect(code).toBe(0);
  const { floor } = usableFloor([folder], machine, { ...calibration.settings, pin: 'cores' });
  expect(floor?.betweenRuns).toBeGreaterThanOrEqual(0.01);
  expect(floor?.betweenRuns).toBeLessThan(0.05);
  expect(lines.join(' ')).toMatch(/Between runs, identical cases differ by up to [\d.]+ %; npm run compare/);
  const slow = simulate(1.05, 4).map((run) => ({
    ...run,
    trials: run.trials.map((trial) => ({ ...trial, ops: trial.ops / 4 })),
  }));
  const cells = [simulate(1.05, 3), slow].map((run) => recordCells(calibration.plan, run).cells);
  expect(floorBetweenRuns(cells, 5)).toBeGreaterThan(2);
});

test('a loud floor is said and not kept, and what was stored before stays; exit code 5', () => {
  const file = `calibration-${machine.id}.json`;
  const folder = temporaryFolder({ [file]: 'stored before' });
  const { code, lines, events } = finish([simulate(4)], folder, 60);
  expect(code).toBe(5);
  expect(readdirSync(folder)).toEqual([file]);
  expect(readFileSync(join(folder, file), 'utf8')).toBe('stored before');
  expect(events).toMatchObject([{ type: 'result', path: null }]);
  expect((events[0].calibration as { ratio: number }).ratio).toBeGreaterThan(0.25);
  expect(lines.join(' ')).toMatch(
    /Noise floor: \d+ %\. Not stored: with a floor above 25 %, labs would .* Run npm run doctor .*, then calibrate again\. .*\.$/,
  );
  expect(lines.filter((line) => line.length > 60)).toEqual([]);
});

test('a trial without an operation costs its pair, unless most pairs have one', () => {
  const stalled = (run: CellRun) => ({ ...run, trials: run.trials.with(2, trialOf(run.cell, 2, 0)) });
  const [first, ...others] = simulate(1.05);
  const { code, lines, events } = finish([[stalled(first), ...others], simulate(1.05, 4)], temporaryFolder());
  expect(code).toBe(0);
  expect(lines).toContainEqual(expect.stringMatching(/^Left out: .*: a trial finished no operation\.$/));
  expect((events[0].calibration as { pairs: [] }).pairs).toHaveLength(calibration.pairs.length - 1);
  expect(() => finish([simulate(1.05).map(stalled)], temporaryFolder())).toThrow(CalibrationFailed);
});

test('cells that were not measured or failed store nothing', () => {
  const folder = temporaryFolder();
  const runs = simulate(1.05);
  expect(() => finish([runs.slice(1)], folder)).toThrow(CalibrationFailed);
  expect(() => finish([[{ ...runs[0], error: 'Thread 0 hung.' }, ...runs.slice(1)]], folder)).toThrow(
    /Thread 0 hung\.$/,
  );
  expect(readdirSync(folder)).toEqual([]);
});
