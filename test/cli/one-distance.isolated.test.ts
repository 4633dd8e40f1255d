/** Each command reports one distance between the CPUs, from its arguments to its screen and files. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
// The mocks must load before the commands, whose module hooks would load the originals.
import '../../src/cli/exercise/faster-print.ts';
import '../../src/cli/exercise/judge.ts';
import '../../src/cli/terminal/series-runner.ts';
import '../../src/cli/terminal/writable-folder.ts';
import '../../src/lab/measure/compile-plan.ts';
import '../../src/report/charts/picture.ts';
import '../../src/simulate/profile-from.ts';
import '../../src/simulate/traffic/traffic.ts';
import '../../src/simulate/waiting-costs.ts';

import calibrate from '../../src/cli/calibrate/calibrate.ts';
import { runChallenge } from '../../src/cli/exercise/faster.ts';
import { printChallenge } from '../../src/cli/exercise/faster-print.ts';
import lab from '../../src/cli/lab/lab.ts';
import { exitCode } from '../../src/cli/lab/run.ts';
import compare from '../../src/cli/results/compare.ts';
import exportResults from '../../src/cli/results/export.ts';
import report from '../../src/cli/results/report.ts';
import suite from '../../src/cli/suite/suite.ts';
import { Output } from '../../src/cli/terminal/output.ts';
import { runInTurns } from '../../src/cli/terminal/series-runner.ts';
import { writableFolder } from '../../src/cli/terminal/writable-folder.ts';
import { findExercises } from '../../src/course/find.ts';
import { hasTwoCores } from '../../src/course/machine-probes.ts';
import { solvedStub } from '../../src/course/stub.ts';
import { Workspace } from '../../src/course/workspace.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { measureLab } from '../../src/lab/measure/measure.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { withAllTrials } from '../../src/results/values/trials-at-distance.ts';
import { profileFrom } from '../../src/simulate/profile-from.ts';
import { simulateTraffic } from '../../src/simulate/traffic/traffic.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { subjects } from '../labs/invented-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { outputOf } from './in-process.ts';

vi.mock('../../src/lab/measure/measure.ts', { spy: true });
vi.mock('../../src/simulate/profile-from.ts', () => ({ profileFrom: vi.fn() }));
vi.mock('../../src/cli/exercise/faster-print.ts', () => ({ printChallenge: vi.fn() }));
vi.mock('../../src/cli/terminal/writable-folder.ts', { spy: true });
// Grading, processes, simulations, kernels and charts take seconds.
vi.mock('../../src/cli/exercise/judge.ts', () => ({ judgeExercise: async () => 0 }));
vi.mock('../../src/cli/terminal/series-runner.ts', () => ({ runInTurns: vi.fn(), printLostRuns() {} }));
vi.mock('../../src/simulate/waiting-costs.ts', () => ({ waitingCosts: async () => ({}) }));
vi.mock('../../src/simulate/traffic/traffic.ts', () => ({ simulateTraffic: vi.fn() }));
vi.mock('../../src/lab/measure/compile-plan.ts', () => ({ compilePlan: async () => new Map(), binaryOf() {} }));
vi.mock('../../src/report/charts/picture.ts', async (original) => ({
  ...(await original<object>()),
  hasPictures: () => false,
}));

const [NEAR, FAR] = [60, 450];
const RINGS = 'ringbuf --section one-at-a-time --backend js --subjects spsc-cached,spsc-padded'.split(' ');
const HANDOFFS = 'latency --backend wasm --subjects cas-one-line'.split(' ');
/** Caching gains 12x when near, and 24x when far. */
const TIMES_NS: Record<string, [near: number, far: number]> = {
  'spsc-cached': [5, 10],
  'spsc-padded': [60, 240],
  'cas-one-line': [30, 225],
};

/** Returns a run as it is stored. Its CPUs are near in the first blocks, and far in the others. */
async function storedRun(words: string[], nearBlocks: number, timesNs = TIMES_NS): Promise<RunFields> {
  const planned = await plannedFor(words, { coresPerL3: 2 });
  const nsIn = (name: string, block: number) => timesNs[name][block < nearBlocks ? 0 : 1];
  const run = concludedFrom(planned, (name) => ({ ns: 1, noise: (block) => nsIn(name, block) }));
  const cells = run.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, slices: 13, controlNs: trial.block < nearBlocks ? NEAR : FAR })),
    ...(cell.pairs && {
      pairs: cell.pairs.map((pair) => ({ ...pair, ns: cell.trials.map(({ block }) => nsIn(cell.subject, block)) })),
    }),
  }));
  return withAllTrials(
    concluded(planned.lab, { ...run, schemaVersion: '1.13', mixesDistances: false, cells }, subjects),
  );
}

const halves = await storedRun(RINGS, 3);
const simulatedRoundTrips = () =>
  vi.mocked(simulateTraffic).mock.calls.map(([{ record }]) => record.distance?.roundTripNs);
const oneLine = (text: string) => text.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');
const fileIn = (folder: string, pattern: string) => join(folder, globSync(pattern, { cwd: folder })[0]);

beforeEach(() => vi.resetAllMocks());

test('lab prints and simulates the distance that most blocks had', async () => {
  vi.mocked(measureLab).mockResolvedValueOnce(await storedRun(RINGS, 2));
  const screen = oneLine(await outputOf(lab, ...RINGS, '--quick', '--out', temporaryFolder()));
  expect(screen).toMatch(/round trip of 450 ns\. For 33 % .* 60 ns.* 12x instead of 24x/);
  expect(simulatedRoundTrips()).toEqual([FAR]);
});

test.for([
  ['1.12', [FAR]],
  ['1.13', []],
] as const)(
  'report repeats only an old simulation that misses the run: format %s',
  async ([schemaVersion, repeated]) => {
    const run = await storedRun(RINGS, 2);
    const traffic = { cases: [{ cell: run.cells[0].id, ns: 1e4, transfers: 1, atomicWrites: 1 }], diagrams: [] };
    const folder = temporaryFolder({ 'run.json': JSON.stringify({ ...run, schemaVersion, traffic }) });
    await outputOf(report, join(folder, 'run.json'));
    expect(simulatedRoundTrips()).toEqual(repeated);
  },
);

test.for([
  [6, '12x'],
  [0, '24x'],
] as const)('suite and report use the distance of the other labs (near for %i blocks)', async ([blocks, gain]) => {
  const out = temporaryFolder();
  const handoffs = await storedRun(HANDOFFS, blocks);
  vi.mocked(measureLab).mockResolvedValueOnce(halves).mockResolvedValueOnce(handoffs);
  const screen = oneLine(await outputOf(suite, '--labs', 'ringbuf,latency', '--out', out));
  expect(screen).toContain(`The labs ran with a core-to-core round trip of ${blocks > 0 ? NEAR : FAR} ns.`);
  expect(screen).toContain(gain);

  const path = fileIn(out, 'suite*/*.json');
  expect(JSON.parse(readFileSync(path, 'utf8')).runs[0].headline).toContain(gain);
  const summary = (await outputOf(report, path)).trim();
  expect(oneLine(readFileSync(summary, 'utf8'))).toContain(gain);
});

test.for([
  [6, '12x'],
  [0, '24x'],
] as const)('suite --runs uses the distance of the other labs (near for %i blocks)', async ([blocks, gain]) => {
  const runs = [halves, await storedRun(HANDOFFS, blocks)];
  const result = { suite: { command: 'npm run suite', runs, notMeasured: [] }, saved: {} };
  vi.mocked(runInTurns).mockResolvedValueOnce({ results: [result, result], lost: [] });
  const screen = await outputOf(suite, '--labs', 'ringbuf,latency', '--runs', '2', '--out', temporaryFolder());
  expect(oneLine(screen)).toContain(gain);
});

test('--strict judges one distance, where a gain is clear that all blocks together leave open', async () => {
  const run = await storedRun(RINGS, 2, { 'spsc-cached': [60, 10], 'spsc-padded': [5, 240] });
  const sections = run.sections.map((section) => ({ ...section, baseline: section.cells[0] }));
  expect(exitCode({ ...run, sections }, { strict: true })).toBe(0);
});

test.for([
  [6, NEAR],
  [0, FAR],
])('calibrate --profile uses the distance of the other lab (near for %i blocks)', async ([blocks, ns], { skip }) => {
  skip(!hasTwoCores(), 'its labs need two cores');
  vi.mocked(measureLab)
    .mockResolvedValueOnce(await storedRun(HANDOFFS, blocks))
    .mockResolvedValueOnce(halves);
  // The command has no --out for its labs' results.
  const folder = temporaryFolder({ 'lab/.keep': '' });
  vi.mocked(writableFolder).mockReturnValue(join(folder, 'lab'));
  await outputOf(calibrate, '--profile', join(folder, 'mine.json'));
  const [[, second]] = vi.mocked(profileFrom).mock.calls;
  expect(second.distance?.roundTripNs).toBe(ns);
});

/** Other programs take half of every case's time. */
function onBusyMachine(run: RunFields): RunFields {
  const cells = run.cells.map((cell) => ({ ...cell, lostShare: 0.5 }));
  return { ...run, cells, environment: { ...run.environment, otherLoadPct: 50 } } as RunFields;
}

test('calibrate --profile writes no profile of a busy machine', async ({ skip }) => {
  skip(!hasTwoCores(), 'its labs need two cores');
  vi.mocked(measureLab)
    .mockResolvedValueOnce(onBusyMachine(await storedRun(HANDOFFS, 6)))
    .mockResolvedValueOnce(halves);
  const folder = temporaryFolder({ 'lab/.keep': '' });
  vi.mocked(writableFolder).mockReturnValue(join(folder, 'lab'));
  const screen = await outputOf(calibrate, '--profile', join(folder, 'mine.json'));
  expect(existsSync(join(folder, 'mine.json'))).toBe(false);
  expect(oneLine(screen)).toContain('The machine was busy');
});

test('the suite’s screen and summary say once that the machine was busy', async () => {
  const out = temporaryFolder();
  vi.mocked(measureLab)
    .mockResolvedValueOnce(onBusyMachine(halves))
    .mockResolvedValueOnce(onBusyMachine(await storedRun(HANDOFFS, 6)));
  const screen = await outputOf(suite, '--labs', 'ringbuf,latency', '--out', out);
  const path = fileIn(out, 'suite*/*.json');
  for (const shown of [screen, readFileSync(path.replace(/json$/, 'html'), 'utf8')].map(oneLine)) {
    expect(shown.match(/The machine was busy/g)).toHaveLength(1);
    expect(shown).toContain('This also affects latency.');
  }
});

test('exercise --faster judges one distance', async ({ skip }) => {
  skip(!hasTwoCores(), 'a challenge needs two cores');
  const found = (await findExercises()).find(({ exercise: { id } }) => id === '5.4')!;
  const answer = solvedStub({ path: found.solution, text: readFileSync(found.solution, 'utf8') }, null);
  const workspace = new Workspace(temporaryFolder({ [`${found.name}.ts`]: answer }));
  vi.mocked(measureLab).mockResolvedValueOnce(await storedRun(RINGS, 2));
  const output = Object.assign(new Output(false, new AbortController()), { line() {} });
  await runChallenge(output, found, workspace, { reports: temporaryFolder() });
  const [[, judged]] = vi.mocked(printChallenge).mock.calls;
  expect(judged.distance?.roundTripNs).toBe(FAR);
});

test('export has no time between two distances', async () => {
  const folder = temporaryFolder({ 'run.json': JSON.stringify(await storedRun(RINGS, 2)) });
  const text = await outputOf(exportResults, folder, '--format', 'github-action-benchmark');
  const times = JSON.parse(text).map(({ value }: { value: number }) => Math.round(value));
  expect(new Set(times)).toEqual(new Set([10, 241]));
});

test('compare with a CSV file has no latency between two distances', async () => {
  const run = JSON.stringify(await storedRun(HANDOFFS, 3));
  const folder = temporaryFolder({ 'run.json': run, 'other.csv': ',,\n50,,\n50,50,\n' });
  const words = [join(folder, 'run.json'), join(folder, 'other.csv'), '--json', '--out', folder];
  const [{ medianNs }] = JSON.parse(await outputOf(compare, ...words)).machines;
  expect(medianNs).toBeOneOf(TIMES_NS['cas-one-line']);
});
