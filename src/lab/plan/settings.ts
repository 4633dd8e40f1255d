import type { Backend, Params, ScenarioSpec } from '../../contract.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import { SETTLING_TRIALS } from '../../results/values/settled.ts';
import type { Driver } from '../measure/driver.ts';
import type { Effort } from '../spec.ts';

/** How a run spends its time. */
export interface Settings {
  /** Every block measures every cell once, in a new order. */
  readonly blocks: number;
  /** The clock decides the number of blocks, within these bounds, so that together they fit into `ms`. Absent: it is fixed. */
  readonly timed?: { readonly ms: number; readonly minBlocks: number; readonly maxBlocks: number };
  /** With each block, so many more for the cases that ask for them. Absent: none. */
  readonly extraBlocks?: number;
  /** The time that the budget leaves for all blocks. Absent: there is no limit. */
  readonly budgetMs?: number;
  /** A visit stays open for so many blocks, with their extra blocks. Absent: for one. */
  readonly blocksPerVisit?: number;
  /** It takes the place of `blocksPerVisit` for the cases that are kept warm (costs.ts). Absent: none is. */
  readonly blocksPerWarmVisit?: number | undefined;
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
  /** A case skips the remaining blocks once its trials agree (src/results/values/settled.ts). Only for simulations. */
  readonly skipsSettled?: true;
  /** In place of FEWEST_WARMUP_TRIALS. */
  readonly fewestWarmupTrials?: number;
  /** Pairs of CPUs that a trial of a touring cell visits at most; absent: all. */
  readonly pairsPerTrial?: number;
  /** The timer's tick, to which the length of every trial is rounded up. Absent: the timer is precise. */
  readonly tickMs?: number;
}

/** With the fewest blocks of each effort; `settingsFor` adds as many as fit. */
export const SETTINGS: Readonly<Record<Effort, Settings>> = {
  quick: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 5, mostWarmupTrials: 300 },
  default: { blocks: 6, trialsPerVisit: 1, trialMs: 52, warmupTrialMs: 5, mostWarmupTrials: 300 },
  thorough: { blocks: 12, trialsPerVisit: 3, trialMs: 200, warmupTrialMs: 15, mostWarmupTrials: 200 },
};

/** What a run of each effort may take, in seconds; a thorough one takes what it needs. */
export const BUDGET_S: Readonly<Record<Effort, number>> = {
  quick: 15,
  default: 90,
  thorough: Number.POSITIVE_INFINITY,
};

/** How long a touring trial stays at a pair of CPUs, on every machine, so that figures of machines with few and with many pairs compare. */
export const STOP_MS = 1.5;

/** What the length of a run depends on. */
export type Timed = readonly {
  readonly threads: number;
  readonly backend: Backend;
  readonly subject?: FoundSubject;
  readonly params?: Params;
  readonly placement?: { readonly oversubscribed: boolean; readonly cpus: readonly (number | null)[] };
  readonly hasExtraBlocks?: true;
  readonly isMostlyWork?: true;
  readonly singleShot?: { readonly maxBlocks: number } | undefined;
  readonly tour?: { readonly length: number } | null;
  /** Size of the subject's words: setting them up takes time. */
  readonly megabytes?: number;
  readonly scenario?: {
    readonly path: string;
    readonly spec?: Pick<
      ScenarioSpec,
      'params' | 'refuses' | 'warmupFactor' | 'minWarmupTrials' | 'warmupParams' | 'preferredTrialMs'
    >;
    readonly driver?: Pick<Driver, 'expectedMs'>;
  };
}[];

/** The other cases of a group would evict more than this from the caches. */
export const MAX_GROUPED_MIB = 0.25;

/** How often a touring trial visits all its pairs: with few of them until it is as long as other trials. */
export function tourRounds(settings: Pick<Settings, 'trialMs' | 'tickMs'>, pairs: number): number {
  return Math.max(1, Math.round(settings.trialMs / sleptMs(settings, STOP_MS) / pairs));
}

/** How long the main thread's sleep of `ms` lasts. */
export function sleptMs({ tickMs }: Pick<Settings, 'tickMs'>, ms: number): number {
  return tickMs ? tickMs * Math.ceil(ms / tickMs) : ms;
}

/** Returns in how many blocks a simulated case will probably run. Most settle, except those whose threads share a CPU. */
export function likelyVisits({ blocks, skipsSettled }: Settings, { tour, placement }: Timed[number]): number {
  return skipsSettled && !tour && !placement?.oversubscribed ? SETTLING_TRIALS : blocks;
}

/** How many slices make a trial. */
export function slicesOf({ trialMs, sliceMs = trialMs }: Settings): number {
  return Math.max(1, Math.round(trialMs / sliceMs));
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
