/** One benchmark case in one block: its fresh workers, from the warm-up until they exit. */
import { isOnNode } from '../../machine/pages.ts';
import { CannotMeasure, type CellSetup, type LineWaits, type MeasuredCell, type ThreadTrial } from '../harness/cell.ts';
import type { ThreadReport } from '../harness/task.ts';
import type { PlannedCell } from '../plan/plan.ts';
import { FEWEST_WARMUP_TRIALS, type Settings, STEADY, sleptMs, stopsOf } from '../plan/settings.ts';
import { isObject } from '../subject-predicates.ts';
import type { Driver } from './driver.ts';
import { type MeasuredTrial, measured } from './measured.ts';
import { countOutcomes, forbiddenSeen } from './outcomes.ts';
import { type Tour, tourPass } from './tour.ts';

/** Everything that the run learnt about one cell. */
export interface CellRun {
  readonly cell: PlannedCell;
  readonly trials: MeasuredTrial[];
  reports: readonly ThreadReport[];
  /** Where a touring cell has been; `null` for others. */
  readonly tour: Tour | null;
  /** Invariants that did not hold, a sentence each. */
  readonly violations: Set<string>;
  warmupTrials: number;
  /** Milliseconds of trials and warm-up, all visits together. */
  measuredMs: number;
  steady: boolean;
  /** Of the last trial of each visit, if the machine can tell, with the operations of those trials. */
  lines?: { readonly ops: number; readonly waits: readonly LineWaits[] };
  /** Why the machine cannot measure it; the cell is not visited again. */
  refused?: string;
  /** Why there is no result: a thread threw, died or hung. The cell is not visited again. */
  error: string | null;
}

export function isMeasurable({ error, refused }: CellRun): boolean {
  return error === null && refused === undefined;
}

/** What the visits of a run share. */
export interface VisitContext {
  readonly settings: Settings;
  readonly kernels: ReadonlyMap<string, WebAssembly.Module>;
  readonly signal: AbortSignal;
  openCell(setup: CellSetup, driver: Driver | undefined, block: number): MeasuredCell;
}

/** Threads that outnumber the CPUs may take long to stop: their warm-up ends after this many times its usual length. */
const WARMUP_STRETCH = 4;

/**
 * An object of the library is many functions and a WebAssembly kernel, which V8 optimizes by their number of calls. After the usual
 * warm-up alone, a mutex() that is acquired every 1.2 µs reads 20 % too slow.
 */
const OBJECT_WARMUP_OPS = 200_000;
const MAX_OBJECT_WARMUP_MS = 200;

/** No method throws: a failure ends this case, is noted in its run, and the others go on. */
export class Visit {
  readonly run: CellRun;
  readonly #context: VisitContext;
  readonly #block: number;
  readonly #pos: number;
  #open: MeasuredCell | null = null;
  readonly #warmup = { trials: 0, ms: 0, ops: 0, rate: 0, isOver: false };

  constructor(run: CellRun, block: number, pos: number, context: VisitContext) {
    this.run = run;
    this.#block = block;
    this.#pos = pos;
    this.#context = context;
    const { scenario, singleShot } = run.cell;
    this.#warmup.isOver = context.settings.mostWarmupTrials === 0 || (scenario.driver ?? singleShot) !== undefined;
  }

  /** Starts the workers and runs the first warm-up trial, after which they are parked. */
  async start(before: Promise<unknown>): Promise<void> {
    const { settings, kernels, openCell } = this.#context;
    const { id, subject, scenario, params, placement, nodes, memory, tour } = this.run.cell;
    const cpus = tour ? tour[0] : placement.cpus;
    const moves = tour ? stopsOf(settings, tour.length) * settings.trialsPerVisit : 0;
    const kernel = kernels.get(id) ?? null;
    await this.#guarded(async () => {
      const setup = { subject, scenario, params, cpus, nodes, memory, memoryCpu: memory?.cpu, moves, kernel };
      this.#open = openCell(setup, scenario.driver, this.#block);
      await before;
    });
    await this.warmUp();
  }

  get isWarm(): boolean {
    return this.#warmup.isOver || this.#open === null;
  }

  /** One warm-up trial, if more are needed. */
  async warmUp(): Promise<void> {
    if (this.isWarm) return;
    const { warmupTrialMs, fewestWarmupTrials, mostWarmupTrials } = this.#context.settings;
    const warmup = this.#warmup;
    const startMs = performance.now();
    const trial = await this.measure(warmupTrialMs);
    if (trial === null) return;
    this.run.warmupTrials++;
    if (warmup.trials++ > 0) warmup.ms += performance.now() - startMs; // the first includes the workers' start
    const fewest = fewestWarmupTrials ?? FEWEST_WARMUP_TRIALS[this.run.cell.backend];
    const rate = trial.ops / trial.durationNs;
    const isSteady = warmup.trials >= fewest && Math.abs(rate - warmup.rate) <= STEADY * warmup.rate;
    warmup.rate = rate;
    warmup.ops += trial.ops;
    const maxMs = WARMUP_STRETCH * fewest * sleptMs(this.#context.settings, warmupTrialMs);
    warmup.isOver = isSteady || warmup.trials >= mostWarmupTrials || warmup.ms >= maxMs;
    if (warmup.isOver && !isSteady) this.run.steady = false;
    if (warmup.isOver && warmup.ops < OBJECT_WARMUP_OPS && isObject(this.run.cell.subject.spec))
      await this.measure(Math.min(MAX_OBJECT_WARMUP_MS, Math.ceil((OBJECT_WARMUP_OPS - warmup.ops) / rate / 1e6)));
  }

  /** Runs the workers for so long; `null`: the case has failed. */
  measure(durationMs: number): Promise<MeasuredTrial | null> {
    return this.#guarded(async () => this.#open && this.#checked(await this.#open.trial(durationMs)));
  }

  /** An uninterrupted trial, or one pass of the case's tour. */
  async longTrial(): Promise<MeasuredTrial | null> {
    const { settings, signal } = this.#context;
    const { tour } = this.run;
    if (tour === null) return this.measure(settings.trialMs);
    return this.#guarded(
      async () => this.#open && tourPass(tour, this.#open, settings, (threads) => this.#checked(threads), signal),
    );
  }

  /** The case's pinning and memory are those of its worst visit. */
  async close(): Promise<void> {
    const { run } = this;
    const open = this.#open;
    this.#open = null;
    if (open === null) return;
    try {
      // Those of an all-pairs sweep would describe only its last pair.
      const waits = isMeasurable(run) && !run.tour && open.lines?.();
      const last = run.trials.findLast(({ block }) => block === this.#block);
      if (waits && last)
        run.lines = { ops: (run.lines?.ops ?? 0) + last.ops, waits: [...(run.lines?.waits ?? []), ...waits] };
      const reports = (await open.close()).filter((report) => report !== null);
      if (reports.length < open.threads) run.error ??= 'A thread did not exit and was terminated.';
      else run.reports = reports.map((report, rank) => worseReport(run.cell, run.reports[rank] ?? report, report));
    } catch (error) {
      run.error ??= (error as Error).message;
    }
  }

  #checked(threads: readonly ThreadTrial[]): MeasuredTrial {
    const { run } = this;
    const { scenario, params, subject } = run.cell;
    const trial = measured(threads, this.#block, this.#pos);
    run.measuredMs += trial.durationNs / 1e6;
    const violations = scenario.spec.violations(threads, params, subject.spec);
    for (const violation of [...violations, ...forbiddenSeen(countOutcomes(run.cell, threads))])
      run.violations.add(violation);
    return trial;
  }

  async #guarded<T>(step: () => Promise<T>): Promise<T | null> {
    try {
      return await step();
    } catch (error) {
      if (error instanceof CannotMeasure) this.run.refused = error.message;
      else this.run.error = (error as Error).message;
      await this.close(); // at once: a thread that hangs would disturb the other cases
      return null;
    }
  }
}

/** Pinning and memory count separately: a later fault of one must not hide an earlier fault of the other. */
function worseReport({ memory: wanted }: PlannedCell, earlier: ThreadReport, later: ThreadReport): ThreadReport {
  const badness = ({ memory }: ThreadReport): number => {
    if (!memory?.verified) return 1;
    if (wanted === null || isOnNode(memory, wanted.node)) return 0;
    return memory.node === wanted.node || memory.node === null ? 1 : 2;
  };
  const { memory } = badness(later) > badness(earlier) ? later : earlier;
  return { ...(later.verified ? earlier : later), memory };
}
