import type { Backend } from '../../contract.ts';
import { mostMoves } from '../harness/page-slots.ts';
import type { Driver } from '../measure/driver.ts';
import type { Effort } from '../spec.ts';

/** How a run spends its time. */
export interface Settings {
  /** Every block visits every cell once, in a new order. */
  readonly blocks: number;
  /** The clock decides the number of blocks, within these bounds, so that together they fit into `ms`. Absent: it is fixed. */
  readonly timed?: { readonly ms: number; readonly minBlocks: number; readonly maxBlocks: number };
  readonly trialsPerVisit: number;
  readonly trialMs: number;
  /** Length of a slice, for the cases that allow slices (groups.ts). Absent: no trial is sliced. */
  readonly sliceMs?: number;
  /** Length of one warm-up trial. */
  readonly warmupTrialMs: number;
  /**
   * Warm-up ends when two trials agree within STEADY, after at least FEWEST_WARMUP_TRIALS and at most this many. 0: the
   * machine needs none.
   */
  readonly mostWarmupTrials: number;
  /** The host keeps its threads for the whole run, and cases share them. Absent: every visit has fresh ones. */
  readonly keepsThreads?: true;
  /** In place of FEWEST_WARMUP_TRIALS. */
  readonly fewestWarmupTrials?: number;
  /** Pairs of CPUs that a trial of a touring cell visits at most; absent: all. */
  readonly pairsPerTrial?: number;
  /** The timer's tick, to which the length of every trial is rounded up. Absent: the timer is precise. */
  readonly tickMs?: number;
}

/** Two warm-up trials this close to each other count as steady. */
export const STEADY = 0.1;
/**
 * V8 compiles a function by its calls, not by its time, and only the second compilation knows how a loop ends. So the warm-up
 * is many short trials: after 3 of 15 ms spsc-batched still took 8.6 ns per item in JavaScript, after 10 of 5 ms 6.2.
 * WebAssembly has no types to learn: it is compiled once, by the work it has done, and used from the next call on.
 */
export const FEWEST_WARMUP_TRIALS: Readonly<Record<Backend, number>> = { js: 12, wasm: 6 };

/** With the fewest blocks of each effort; `settingsFor` adds as many as fit. */
export const SETTINGS: Readonly<Record<Effort, Settings>> = {
  quick: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 2, mostWarmupTrials: 14 },
  default: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 2, mostWarmupTrials: 18 },
  thorough: { blocks: 12, trialsPerVisit: 3, trialMs: 200, warmupTrialMs: 5, mostWarmupTrials: 40 },
};

/** What a run of each effort may take, in seconds; a thorough one takes what it needs. */
export const BUDGET_S: Readonly<Record<Effort, number>> = {
  quick: 15,
  default: 90,
  thorough: Number.POSITIVE_INFINITY,
};

/**
 * What a visit costs besides its trials: threads start and exit, and the control takes 2 ms. This and the next three:
 * measured on two virtual CPUs, the reference machine.
 */
const VISIT_MS = 35;
/** CPU time that starting a thread takes; the threads share the CPUs for it. And what the main thread does for each. */
const THREAD_CPU_MS = 30;
const THREAD_MAIN_MS = 1;
/** What a trial takes beyond its length: threads start and stop. */
const AROUND_TRIAL_MS = 3;
/** And each further slice, on average over sliced and other cases. */
const AROUND_SLICE_MS = 0.5;
/** What touching and setting up the subject's words takes. */
const SETUP_MS_PER_MIB = 2;
/** What the run costs beside its visits: kernels from the cache, statistics, the report. */
const RUN_S = 3;

/** How long a touring trial stays at a pair of CPUs, on every machine, so that figures of machines with few and with many pairs compare. */
export const STOP_MS = 1.5;
/** What a stop takes beside that: two threads move, meet and report. */
const AROUND_STOP_MS = 0.6;
/** Tours may take what the other cells leave of the budget, this part of it at least, and never longer than this: a large machine has 100,000 pairs. */
const LEAST_TOUR_SHARE = 0.2;
const LONGEST_TOURS_S = 1800;

/** What the length of a run depends on. */
type Timed = readonly {
  readonly threads: number;
  readonly backend: Backend;
  readonly tour?: { readonly length: number } | null;
  /** Size of the subject's words: setting them up takes time. */
  readonly megabytes?: number;
  readonly scenario?: { readonly path: string; readonly driver?: Pick<Driver, 'expectedMs'> };
}[];

/** How often a touring trial visits all its pairs: with few of them until it is as long as other trials. */
export function tourRounds(settings: Pick<Settings, 'trialMs' | 'tickMs'>, pairs: number): number {
  return Math.max(1, Math.round(settings.trialMs / sleptMs(settings, STOP_MS) / pairs));
}

/** How long the main thread's sleep of `ms` lasts. */
export function sleptMs({ tickMs }: Pick<Settings, 'tickMs'>, ms: number): number {
  return tickMs ? tickMs * Math.ceil(ms / tickMs) : ms;
}

/** About how long the planned blocks of a run take on the reference machine, given so many CPUs. */
export function expectedS(settings: Settings, cells: Timed, cpus: number): number {
  return RUN_S + (settings.blocks * blockMs(settings, cells, cpus, 1)) / 1000;
}

/** @param slowdown - of everything but the trials, against the reference machine. */
export function blockMs(settings: Settings, cells: Timed, cpus: number, slowdown: number): number {
  const { trialsPerVisit, trialMs, warmupTrialMs } = settings;
  const threadMs = Math.max(THREAD_CPU_MS / cpus, THREAD_MAIN_MS);
  const aroundMs = AROUND_TRIAL_MS + (slicesOf(settings) - 1) * AROUND_SLICE_MS;
  const visitsMs = cells.map(({ threads, backend, tour, megabytes = 0, scenario }) => {
    if (scenario?.driver) return trialsPerVisit * scenario.driver.expectedMs(trialMs, slowdown);
    const warmups = FEWEST_WARMUP_TRIALS[backend];
    const stops = stopsOf(settings, tour?.length ?? 0);
    const [timedMs, untimedMs] = tour
      ? [stops * sleptMs(settings, STOP_MS), stops * AROUND_STOP_MS]
      : [sleptMs(settings, trialMs), aroundMs];
    const startMs = VISIT_MS + SETUP_MS_PER_MIB * megabytes + threadMs * threads + warmups * AROUND_TRIAL_MS;
    return (
      warmups * sleptMs(settings, warmupTrialMs) +
      trialsPerVisit * timedMs +
      slowdown * (startMs + trialsPerVisit * untimedMs)
    );
  });
  return visitsMs.reduce((sum, ms) => sum + ms, 0);
}

/** How many slices make a trial. */
export function slicesOf({ trialMs, sliceMs = trialMs }: Settings): number {
  return Math.max(1, Math.round(trialMs / sliceMs));
}

/**
 * The number of blocks, given the time that a block has taken so far. It depends on the clock alone: a run that stopped
 * once a result is significant would find too many of them.
 */
export function blocksInTime({ blocks, timed }: Settings, msPerBlock: number): number {
  return timed ? Math.max(timed.minBlocks, Math.min(timed.maxBlocks, Math.floor(timed.ms / msPerBlock))) : blocks;
}

/** Pairs that one trial visits, of so many. */
export function pairsVisited({ pairsPerTrial }: Settings, pairs: number): number {
  return Math.min(pairs, pairsPerTrial ?? pairs);
}

/** Stops that one trial makes, on a tour of so many pairs. */
export function stopsOf(settings: Settings, pairs: number): number {
  const visited = pairsVisited(settings, pairs);
  return visited === 0 ? 0 : visited * tourRounds(settings, visited);
}

/** Shorter trials than this say little: a time slice of the system is 3 ms. */
const SHORTEST_TRIAL_MS = 52;

/** Shorter slices read slower, because each begins with cold caches and branch predictors. */
const SLICE_MS = 4;
/** With a slow tick, a slice lasts a whole one anyway. This leaves time to start the next before the tick. */
const SLOW_TICK_SLICE_MS = 13;

/** A run without `--budget` plans at most so many blocks. Beyond them, more processes (`--runs`) tell more. */
const MAX_BLOCKS: Readonly<Record<Effort, number>> = { quick: 6, default: 16, thorough: 12 };
const MAX_BUDGETED_BLOCKS = 96;

/** A machine that is faster than expected may measure so many times the planned blocks. */
const MAX_SPEEDUP = 2;

/**
 * The effort's settings with as many blocks as fit the budget. Where not even the fewest fit, trials become fewer and then
 * shorter. Tours of more pairs than fit visit a part of them in each trial.
 */
export function settingsFor(
  effort: Effort,
  cells: Timed,
  cpus: number,
  budgetS?: number,
  tickMs: number = 0,
): Settings {
  const limitS = budgetS ?? BUDGET_S[effort];
  const touring = cells.filter(({ tour }) => tour).length;
  const withStops = (settings: Settings): Settings => {
    if (touring === 0) return settings;
    const left = limitS - expectedS({ ...settings, pairsPerTrial: 0 }, cells, cpus);
    const toursMs = 1000 * Math.min(Math.max(left, LEAST_TOUR_SHARE * limitS), LONGEST_TOURS_S);
    const trials = settings.blocks * settings.trialsPerVisit * touring;
    const pairs = Math.floor(toursMs / trials / (sleptMs(settings, STOP_MS) + AROUND_STOP_MS));
    return {
      ...settings,
      pairsPerTrial: Math.max(1, Math.min(pairs, Math.floor(mostMoves() / settings.trialsPerVisit))),
    };
  };
  const fits = (settings: Settings) => expectedS(settings, cells, cpus) <= limitS;
  const sliceMs = tickMs > SLICE_MS ? SLOW_TICK_SLICE_MS : SLICE_MS;
  let settings = withStops({ ...SETTINGS[effort], sliceMs, ...(tickMs > 0 && { tickMs }) });
  while (!fits(settings) && settings.trialsPerVisit > 1)
    settings = withStops({ ...settings, trialsPerVisit: settings.trialsPerVisit - 1 });
  while (!fits(settings) && settings.trialMs > SHORTEST_TRIAL_MS)
    settings = withStops({ ...settings, trialMs: settings.trialMs - 2 });

  const minBlocks = settings.blocks;
  const blockS = blockMs(settings, cells, cpus, 1) / 1000;
  const mostBlocks = budgetS === undefined ? MAX_BLOCKS[effort] : MAX_BUDGETED_BLOCKS;
  if (mostBlocks === minBlocks) return settings;
  const blocksS = Math.min(mostBlocks * blockS, limitS - RUN_S);
  const blocks = Math.max(minBlocks, Math.min(mostBlocks, Math.floor((limitS - RUN_S) / blockS)));
  return { ...settings, blocks, timed: { ms: Math.ceil(1000 * blocksS), minBlocks, maxBlocks: MAX_SPEEDUP * blocks } };
}
