/** Measures a plan in shuffled blocks. Each block visits every benchmark case once, on fresh workers. */
import { Bench } from 'tinybench';
import { maxParkedWorkers } from '../../machine/worker-memory.ts';
import { median } from '../../stats/median.ts';
import { createRandom, type Random } from '../../stats/random.ts';
import { type CellSetup, type MeasuredCell, OpenCell } from '../harness/cell.ts';
import { blockOrder, type Group, groupsOf } from '../plan/groups.ts';
import type { Plan, PlannedCell } from '../plan/plan.ts';
import { blocksInTime, type Settings, slicesOf } from '../plan/settings.ts';
import { drivenCell } from './driver.ts';
import { type MeasuredTrial, sumOfSlices } from './measured.ts';
import { RoundTrip } from './round-trip.ts';
import { Tour } from './tour.ts';
import { type CellRun, isMeasurable, Visit, type VisitContext } from './visit.ts';

export type { CellRun } from './visit.ts';

export interface RunProgress {
  /** Called before each block, when all threads of the last one have exited; the run goes on when it resolves. */
  block?(): Promise<void>;
  /** Called before the workers of a case start. */
  visit(done: number, total: number, cell: PlannedCell): void;
  trial(cell: PlannedCell, trial: MeasuredTrial): void;
}

export interface RunOptions {
  /** Opens a cell on the machine that runs the plan. Default: this one, with real threads. */
  readonly openCell?: ((setup: CellSetup) => MeasuredCell) | undefined;
}

/** What the groups of a run share. */
interface RunContext extends VisitContext {
  readonly cpus: number;
  readonly progress: RunProgress;
  readonly random: Random;
  readonly control: RoundTrip | null;
  /** The exit of the previous group's threads, which overlaps with the start of the next one's. */
  closing: Promise<unknown>;
}

/**
 * A cell that fails is reported and left alone; the run goes on.
 *
 * @param kernels - compiled scenarios by cell id, for WebAssembly cells and the control.
 * @param signal - when aborted, the run ends after the current trial or round of slices, and returns what it has measured.
 */
export async function runPlan(
  plan: Plan,
  kernels: ReadonlyMap<string, WebAssembly.Module>,
  settings: Settings,
  seed: number,
  progress: RunProgress,
  signal: AbortSignal,
  { openCell }: RunOptions = {},
): Promise<CellRun[]> {
  const random = createRandom(seed);
  const runs = new Map(
    plan.cells.map((cell) => [cell, emptyRun(cell, cell.tour && new Tour(cell.tour, random, plan.places))]),
  );
  const controlKernel = plan.control && kernels.get(plan.control.id);
  const control = plan.control && controlKernel ? new RoundTrip(plan.control, controlKernel) : null;
  const closing = Promise.resolve();
  const firstSeed = createRandom(seed).below(2 ** 24); // the runs of a series have consecutive seeds, and must not share trials
  const context: RunContext = {
    settings,
    kernels,
    signal,
    openCell: (setup, driver, block) =>
      openCell?.(setup) ?? (driver ? drivenCell(driver, setup, firstSeed + block) : new OpenCell(setup)),
    cpus: plan.cpus,
    progress,
    random,
    control,
    closing,
  };
  const groups = groupsOf(plan, settings.sliceMs === undefined ? null : maxParkedWorkers());
  const count = plan.cells.length;
  let ownMs = 0; // without the turns of other runs
  for (let block = 0, blocks = settings.blocks; block < blocks && !signal.aborted; block++) {
    if (progress.block) await context.closing.then(() => progress.block?.());
    const startMs = performance.now();
    let pos = 0;
    for (const group of blockOrder(groups, random)) {
      const visits: Visit[] = [];
      for (const cell of random.shuffled(group.cells)) {
        if (!signal.aborted) progress.visit(block * count + pos, blocks * count, cell);
        visits.push(new Visit(runs.get(cell) as CellRun, block, pos++, context));
      }
      await measureGroup(
        visits.filter(({ run }) => isMeasurable(run) && block < (run.cell.singleShot?.maxBlocks ?? blocks)),
        group,
        context,
      );
    }
    ownMs += performance.now() - startMs;
    blocks = blocksInTime(settings, ownMs / (block + 1));
  }
  await Promise.all([context.closing, control?.close()]);
  return [...runs.values()];
}

function emptyRun(cell: PlannedCell, tour: Tour | null): CellRun {
  const counts = { warmupTrials: 0, measuredMs: 0 };
  return { cell, tour, trials: [], reports: [], violations: new Set(), ...counts, steady: true, error: null };
}

/** Above this, a case waits until the memory of the previous one may be collected. */
const LARGE_MB = 64;

async function measureGroup(visits: readonly Visit[], { isSliced }: Group, context: RunContext): Promise<void> {
  const { settings, progress, signal } = context;
  if (visits.length === 0 || signal.aborted) return;
  if (visits.length > 1 || visits[0].run.cell.megabytes > LARGE_MB) await context.closing;
  await start(visits, context);
  // In rounds, so that V8 compiles the code of one case in the background while the others warm up.
  while (!signal.aborted && visits.some(({ isWarm }) => !isWarm)) for (const visit of visits) await visit.warmUp();
  // tinybench drives the trials; each reports its own duration. It sorts its samples, so ours are kept in measured order.
  const bench = new Bench({ time: 0, iterations: settings.trialsPerVisit, warmup: false, throws: true });
  bench.add(visits[0].run.cell.id, async () => {
    const trials = signal.aborted ? [] : await (isSliced ? slicedTrials : longTrials)(visits, context);
    for (const [{ run }, trial] of trials) {
      run.trials.push(trial);
      progress.trial(run.cell, trial);
    }
    return { overriddenDuration: trials.reduce((ms, [, { durationNs }]) => ms + durationNs / 1e6, 0) };
  });
  await bench.run();
  context.closing = Promise.all([context.closing, ...visits.map((visit) => visit.close())]);
}

/** Keeps the CPUs busy, but no busier: the timeouts of a case grow with the time that its threads take to start. */
async function start(visits: readonly Visit[], { cpus, closing, signal }: RunContext): Promise<void> {
  const waiting = [...visits];
  const largest = Math.max(...visits.map(({ run }) => run.cell.threads));
  const lane = async (): Promise<void> => {
    for (let next = waiting.shift(); next && !signal.aborted; next = waiting.shift()) await next.start(closing);
  };
  await Promise.all(Array.from({ length: 1 + Math.ceil(cpus / largest) }, lane));
}

type Trials = (readonly [Visit, MeasuredTrial])[];

async function longTrials(visits: readonly Visit[], { control, signal }: RunContext): Promise<Trials> {
  const trials: Trials = [];
  for (const visit of visits) {
    if (signal.aborted) break;
    const controlNs = await control?.measure(); // here, the threads of all cases are parked
    const trial = await visit.longTrial();
    if (trial) trials.push([visit, { ...trial, controlNs }]);
  }
  return trials;
}

/** The control is measured before every n-th round of slices. */
const CONTROL_ROUNDS = 4;

/** Each round runs one slice of every case, in a new order, so that all cases meet the same states of the machine. */
async function slicedTrials(
  visits: readonly Visit[],
  { settings, random, control, signal }: RunContext,
): Promise<Trials> {
  const slices = new Map(visits.map((visit): [Visit, MeasuredTrial[]] => [visit, []]));
  const controls: number[] = [];
  const rounds = slicesOf(settings);
  for (let round = 0; round < rounds && !signal.aborted; round++) {
    const ns = round % CONTROL_ROUNDS === 0 ? await control?.measure() : undefined;
    if (ns !== undefined) controls.push(ns);
    for (const visit of random.shuffled(visits)) {
      const slice = await visit.measure(settings.trialMs / rounds);
      if (slice) slices.get(visit)?.push(slice);
    }
  }
  const controlNs = controls.length > 0 ? median(controls) : undefined;
  return [...slices]
    .filter(([{ run }, own]) => isMeasurable(run) && 2 * own.length >= rounds) // a fragment must not count as a block
    .map(([visit, own]) => [visit, { ...sumOfSlices(own), controlNs }]);
}
