import type { Backend, ScenarioSpec } from '../../contract.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import { needsFreshWorkers } from '../harness/isolation.ts';
import { mostMoves } from '../harness/page-slots.ts';
import type { Driver } from '../measure/driver.ts';
import type { Effort } from '../spec.ts';
import { isObject } from '../subject-predicates.ts';

/** How a run spends its time. */
export interface Settings {
  /** Every block measures every cell once, in a new order. */
  readonly blocks: number;
  /** The clock decides the number of blocks, within these bounds, so that together they fit into `ms`. Absent: it is fixed. */
  readonly timed?: { readonly ms: number; readonly minBlocks: number; readonly maxBlocks: number };
  /** With each block, so many more for the cases that ask for them. Absent: none. */
  readonly extraBlocks?: number;
  /** A visit on kept workers stays open for so many blocks, with their extra blocks. Absent: for one. */
  readonly blocksPerVisit?: number;
  /** In each block. */
  readonly trialsPerVisit: number;
  readonly trialMs: number;
  /** Length of a slice, for the cases that allow slices (groups.ts). Absent: no trial is sliced. */
  readonly sliceMs?: number;
  /** Length of one warm-up trial. */
  readonly warmupTrialMs: number;
  /** A warm-up lasts at most as long as so many of its trials. 0: the machine needs none. */
  readonly mostWarmupTrials: number;
  /** The shortest warm-up of a case's first visit in JavaScript (warm-up.ts). Absent: as that of the others. */
  readonly pilotMs?: number;
  /** `lab function` keeps its pools for the whole run. */
  readonly keepsThreads?: true;
  /** In place of FEWEST_WARMUP_TRIALS. */
  readonly fewestWarmupTrials?: number;
  /** Pairs of CPUs that a trial of a touring cell visits at most; absent: all. */
  readonly pairsPerTrial?: number;
  /** The timer's tick, to which the length of every trial is rounded up. Absent: the timer is precise. */
  readonly tickMs?: number;
}

/**
 * V8 compiles a function by its calls, not by its time, and only the second compilation knows how a loop ends. So the warm-up
 * is many short trials: after 3 of 15 ms spsc-batched still took 8.6 ns per item in JavaScript, after 10 of 5 ms 6.2.
 * WebAssembly has no types to learn: it is compiled once, by the work it has done, and used from the next call on.
 */
const FEWEST_WARMUP_TRIALS: Readonly<Record<Backend, number>> = { js: 22, wasm: 4 };
/** A library, ours or another, is many more functions than an algorithm. */
const PEER_WARMUP_FACTOR = 1.5;

/** WebAssembly's pilot, as a share of JavaScript's. */
const WASM_PILOT_SHARE = 0.25;
/** Each thread compiles its own code, so the warm-up grows with the threads per CPU, up to this factor. */
const MAX_CROWDING = 4;

export interface WarmupPlan {
  readonly trialMs: number;
  readonly minTrials: number;
  /** What `minTrials` usual trials take. */
  readonly minMs: number;
  readonly pilotMs: number;
  readonly maxMs: number;
}

export function warmupPlan(
  settings: Settings,
  { backend, subject, scenario, placement }: Omit<Timed[number], 'threads'>,
): WarmupPlan {
  const factor = scenario?.spec?.warmupFactor ?? 1;
  const fewest = Math.ceil(factor * FEWEST_WARMUP_TRIALS[backend] * (subject?.spec.peer ? PEER_WARMUP_FACTOR : 1));
  const { warmupTrialMs, mostWarmupTrials, pilotMs = 0, fewestWarmupTrials = fewest } = settings;
  const crowding = placement?.oversubscribed ? placement.cpus.length / new Set(placement.cpus).size : 1;
  const trialMs = warmupTrialMs * Math.min(MAX_CROWDING, crowding);
  return {
    trialMs,
    minTrials: fewestWarmupTrials,
    minMs: fewestWarmupTrials * sleptMs(settings, trialMs),
    pilotMs: pilotMs * Math.min(1, factor) * (backend === 'wasm' ? WASM_PILOT_SHARE : 1),
    maxMs: warmupTrialMs * mostWarmupTrials,
  };
}

/** With the fewest blocks of each effort; `settingsFor` adds as many as fit. */
export const SETTINGS: Readonly<Record<Effort, Settings>> = {
  quick: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 5, mostWarmupTrials: 300 },
  default: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 5, mostWarmupTrials: 300 },
  thorough: { blocks: 12, trialsPerVisit: 3, trialMs: 200, warmupTrialMs: 15, mostWarmupTrials: 200 },
};

/** Pilots may take this share of the budget, within these bounds for each. */
const PILOT_SHARE = 0.1;
const MIN_PILOT_MS = 250;
const MAX_PILOT_MS = 1000;

/** What a run of each effort may take, in seconds; a thorough one takes what it needs. */
export const BUDGET_S: Readonly<Record<Effort, number>> = {
  quick: 15,
  default: 90,
  thorough: Number.POSITIVE_INFINITY,
};

/** What a case costs in each block besides its trials. This and the next ones: measured on two virtual CPUs, the reference machine. */
const TURN_MS = 10;
/** CPU time for starting a worker, for an instance of an algorithm, and for one of the library; the threads share the CPUs for it. */
const FRESH_THREAD_MS = 45;
const INSTANCE_MS = 5;
const LIBRARY_MS = 60;
/** What the main thread does for each thread. */
const THREAD_MAIN_MS = 0.5;
/** What a trial takes beyond its length: threads start and stop. */
const AROUND_TRIAL_MS = 2;
/** And each further slice, on average over sliced and other cases. */
const AROUND_SLICE_MS = 1;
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
  readonly subject?: FoundSubject;
  readonly placement?: { readonly oversubscribed: boolean; readonly cpus: readonly (number | null)[] };
  readonly hasExtraBlocks?: true;
  readonly isHeadline?: boolean;
  readonly tour?: { readonly length: number } | null;
  /** Size of the subject's words: setting them up takes time. */
  readonly megabytes?: number;
  readonly scenario?: {
    readonly path: string;
    readonly spec?: Pick<ScenarioSpec, 'warmupFactor'>;
    readonly driver?: Pick<Driver, 'expectedMs'>;
  };
}[];

/** The other cases of a group would evict more than this from the caches. */
export const MAX_GROUPED_MIB = 0.25;

/** Whether a visit of the case stays open between blocks. With much data, its speed depends on the pages that it got. */
export function isLasting(
  { blocksPerVisit, extraBlocks }: Settings,
  { isHeadline, subject, scenario, tour, megabytes = 0 }: Timed[number],
): boolean {
  if (isHeadline && extraBlocks) return false;
  const isKept = !scenario?.driver && !(subject && needsFreshWorkers(subject, megabytes));
  return blocksPerVisit !== undefined && isKept && !tour && megabytes <= MAX_GROUPED_MIB;
}

/** How often a touring trial visits all its pairs: with few of them until it is as long as other trials. */
export function tourRounds(settings: Pick<Settings, 'trialMs' | 'tickMs'>, pairs: number): number {
  return Math.max(1, Math.round(settings.trialMs / sleptMs(settings, STOP_MS) / pairs));
}

/** How long the main thread's sleep of `ms` lasts. */
function sleptMs({ tickMs }: Pick<Settings, 'tickMs'>, ms: number): number {
  return tickMs ? tickMs * Math.ceil(ms / tickMs) : ms;
}

/** About how long the planned blocks of a run take on the reference machine, given so many CPUs. */
export function expectedS(settings: Settings, cells: Timed, cpus: number): number {
  return RUN_S + sum(blocksMs(settings, cells, cpus, 1)) / 1000;
}

/**
 * The expected time of each planned block, with its extra blocks.
 *
 * @param slowdown - of everything but the trials, against the reference machine.
 */
export function blocksMs(settings: Settings, cells: Timed, cpus: number, slowdown: number): number[] {
  const { blocks, extraBlocks = 0, blocksPerVisit = 1 } = settings;
  let [pilotsMs, openingMs, usualMs] = [0, 0, 0];
  for (const cell of cells) {
    const { pilotMs, openMs, trialsMs } = costsOf(settings, cell, cpus, slowdown);
    const lastingMs = isLasting(settings, cell) ? openMs : 0;
    pilotsMs += pilotMs;
    openingMs += lastingMs;
    usualMs += (openMs - lastingMs + trialsMs) * (cell.hasExtraBlocks ? 1 + extraBlocks : 1);
  }
  return Array.from(
    { length: blocks },
    (_, block) => usualMs + (block % blocksPerVisit === 0 ? openingMs : 0) + (block === 0 ? pilotsMs : 0),
  );
}

/** What a case takes once, in each visit, and in each block. */
function costsOf(
  settings: Settings,
  cell: Timed[number],
  cpus: number,
  slowdown: number,
): Record<'pilotMs' | 'openMs' | 'trialsMs', number> {
  const { trialsPerVisit, trialMs } = settings;
  const { threads, tour, megabytes = 0, scenario, subject } = cell;
  if (scenario?.driver)
    return { pilotMs: 0, openMs: 0, trialsMs: trialsPerVisit * scenario.driver.expectedMs(trialMs, slowdown) };
  const { minTrials, minMs, pilotMs } = warmupPlan(settings, cell);
  const warmupMs = minMs + slowdown * minTrials * AROUND_TRIAL_MS;
  const threadCpuMs =
    (subject && needsFreshWorkers(subject, megabytes) ? FRESH_THREAD_MS : 0) +
    (subject && isObject(subject.spec) ? LIBRARY_MS : INSTANCE_MS);
  const startMs = SETUP_MS_PER_MIB * megabytes + threadCpuMs * Math.ceil(threads / cpus) + THREAD_MAIN_MS * threads;
  const stops = stopsOf(settings, tour?.length ?? 0);
  const [timedMs, untimedMs] = tour
    ? [stops * sleptMs(settings, STOP_MS), stops * AROUND_STOP_MS]
    : [sleptMs(settings, trialMs), AROUND_TRIAL_MS + (slicesOf(settings) - 1) * AROUND_SLICE_MS];
  return {
    pilotMs: Math.max(0, pilotMs - warmupMs),
    openMs: warmupMs + slowdown * startMs,
    trialsMs: trialsPerVisit * timedMs + slowdown * (TURN_MS + trialsPerVisit * untimedMs),
  };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** How many slices make a trial. */
export function slicesOf({ trialMs, sliceMs = trialMs }: Settings): number {
  return Math.max(1, Math.round(trialMs / sliceMs));
}

/**
 * The number of blocks, given the times of those so far. It depends on the clock alone: a run that stopped
 * once a result is significant would find too many of them.
 */
export function blocksInTime({ blocks, timed, blocksPerVisit = 1 }: Settings, tookMs: readonly number[]): number {
  if (!timed) return blocks;
  // Blocks that open visits take longer than the others, and the first one, with its pilots, longest.
  const opens = (block: number): boolean => block % blocksPerVisit === 0;
  const expectedMs = (block: number): number => {
    const alike = tookMs.filter((_, other) => other > 0 && opens(other) === opens(block));
    return tookMs[block] ?? (alike.length > 0 ? sum(alike) / alike.length : tookMs[0]);
  };
  let count = 0;
  for (let leftMs = timed.ms; count < timed.maxBlocks && expectedMs(count) <= leftMs; count++)
    leftMs -= expectedMs(count);
  return Math.max(timed.minBlocks, count);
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

/** Where time is short, visits last several blocks. A case keeps enough of them to show whether they differ. */
const MIN_VISITS = 3;
const MAX_BLOCKS_PER_VISIT = 4;
const MAX_EXTRA_BLOCKS = 5;

/** A machine that is faster than expected may measure so many times the planned blocks. */
const MAX_SPEEDUP = 2;

/**
 * The effort's settings with as many blocks as fit the budget. Where time is short, visits last longer and the headline
 * gets extra blocks. Where not even the fewest blocks fit, trials become fewer and then shorter.
 * Tours of more pairs than fit visit a part of them in each trial.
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
  const pilotMs = Math.max(
    MIN_PILOT_MS,
    Math.min(MAX_PILOT_MS, Math.floor((PILOT_SHARE * 1000 * limitS) / cells.length)),
  );
  let settings = withStops({ ...SETTINGS[effort], pilotMs, sliceMs, ...(tickMs > 0 && { tickMs }) });
  const isShort = !fits({ ...settings, blocks: MAX_BLOCKS[effort] });
  if (isShort) settings = withStops({ ...settings, blocksPerVisit: settings.blocks / MIN_VISITS });
  while (!fits(settings) && settings.trialsPerVisit > 1)
    settings = withStops({ ...settings, trialsPerVisit: settings.trialsPerVisit - 1 });
  while (!fits(settings) && settings.trialMs > SHORTEST_TRIAL_MS)
    settings = withStops({ ...settings, trialMs: settings.trialMs - 2 });

  const minBlocks = settings.blocks;
  const mostBlocks = budgetS === undefined ? MAX_BLOCKS[effort] : MAX_BUDGETED_BLOCKS;
  if (mostBlocks === minBlocks) return settings;
  const tryOut = (more: Partial<Settings>): boolean => {
    const doesFit = fits({ ...settings, ...more });
    if (doesFit) settings = { ...settings, ...more };
    return doesFit;
  };
  if (isShort && new Set(cells.map(({ hasExtraBlocks }) => hasExtraBlocks)).size > 1)
    for (let extraBlocks = MAX_EXTRA_BLOCKS; extraBlocks > 0 && !tryOut({ extraBlocks }); ) extraBlocks--;
  for (let blocks = mostBlocks; blocks > minBlocks; blocks--) {
    const longest = Math.min(MAX_BLOCKS_PER_VISIT, Math.ceil(blocks / MIN_VISITS));
    const lengths = isShort ? [2, longest].map((blocksPerVisit) => ({ blocksPerVisit })) : [{}];
    if (lengths.some((length) => tryOut({ blocks, ...length }))) break;
  }
  const ms = 1000 * (Math.min(limitS, expectedS({ ...settings, blocks: mostBlocks }, cells, cpus)) - RUN_S);
  const fewest = Math.max(minBlocks, (MIN_VISITS - 1) * (settings.blocksPerVisit ?? 1) + 1);
  return { ...settings, timed: { ms: Math.ceil(ms), minBlocks: fewest, maxBlocks: MAX_SPEEDUP * settings.blocks } };
}
