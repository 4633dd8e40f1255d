/** What a case costs, and how long its visits last. */
import { KINDS } from '../../kernel/kinds.ts';
import { sum } from '../../stats/sum.ts';
import { needsFreshWorkers } from '../harness/isolation.ts';
import { isObject } from '../subject-predicates.ts';
import { MAX_GROUPED_MIB, type Settings, STOP_MS, sleptMs, slicesOf, stopsOf, type Timed } from './settings.ts';
import { type Pace, warmupMs, warmupPlan } from './warm-up-plan.ts';

/** What a case costs in each block besides its trials. This and the next ones: measured on the two virtual CPUs of the gallery's Xeon. */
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
export const RUN_S = 3;
/** What a stop takes beside that: two threads move, meet and report. */
export const AROUND_STOP_MS = 0.6;

/** Opening a case is cheap if it takes at most this many times as long as the trials of a block. */
const CHEAP_FACTOR = 1.5;
/** The shortest run then has three visits. */
const MEDIUM_VISIT_BLOCKS = 2;
/** So much data has enough pages for their differences to average out. */
const AVERAGING_MIB = 64;

type BenchmarkCase = Timed[number];

export interface Costs {
  readonly cell: BenchmarkCase;
  /** What the pilot takes beyond a later warm-up. */
  readonly pilotMs: number;
  /** Loading and warming up, in each visit. */
  readonly openMs: number;
  /** Measuring, in each block. */
  readonly trialsMs: number;
  /** A visit is short if a new one is cheap, and medium if a new one changes the result. `null`: it cannot stay open. */
  readonly lifetime: 'short' | 'medium' | 'long' | null;
}

/** About how long the planned blocks of a run take on the gallery's Xeon, given so many CPUs. */
export function expectedS(settings: Settings, cells: Timed, cpus: number): number {
  return RUN_S + sum(cells.map((cell) => caseMs(settings, costsOf(settings, cell, cpus)))) / 1000;
}

export function visitBlocks({ blocksPerVisit = 1, blocksPerWarmVisit }: Settings, { lifetime }: Costs): number {
  if (lifetime === null) return 1;
  if (lifetime === 'short' || blocksPerWarmVisit === undefined) return blocksPerVisit;
  return lifetime === 'long' ? blocksPerWarmVisit : Math.max(blocksPerVisit, MEDIUM_VISIT_BLOCKS);
}

/** Returns the time of a case in the first so many blocks, with their extra blocks. */
export function caseMs(settings: Settings, costs: Costs, blocks: number = settings.blocks): number {
  const { cell, pilotMs, openMs, trialsMs, lifetime } = costs;
  const own = Math.min(blocks, cell.singleShot?.maxBlocks ?? blocks);
  const turns = own * turnsPerBlock(settings, cell);
  const visits = lifetime === null ? turns : Math.ceil(own / visitBlocks(settings, costs));
  return (blocks > 0 ? pilotMs : 0) + visits * openMs + turns * trialsMs;
}

export function turnsPerBlock({ extraBlocks = 0 }: Settings, { hasExtraBlocks }: BenchmarkCase): number {
  return hasExtraBlocks ? 1 + extraBlocks : 1;
}

/** What is known about the machine and a case. By default, the case has short calls and runs on the gallery's Xeon. */
export interface Evidence {
  /** How many times as long everything but the trials takes. */
  readonly slowdown?: number | undefined;
  readonly pace?: Pace | undefined;
  readonly sharesMemory?: boolean | undefined;
}

export function costsOf(settings: Settings, cell: BenchmarkCase, cpus: number, evidence: Evidence = {}): Costs {
  const { trialsPerVisit, trialMs } = settings;
  const { threads, tour, megabytes = 0, scenario, subject } = cell;
  const { slowdown = 1, sharesMemory = subject?.sharesMemory ?? true } = evidence;
  const drivenMs = scenario?.driver?.expectedMs(trialMs, slowdown);
  if (drivenMs !== undefined)
    return { cell, pilotMs: 0, openMs: 0, trialsMs: trialsPerVisit * drivenMs, lifetime: null };
  const plan = warmupPlan(settings, cell);
  const { pace = { trialMs: sleptMs(settings, plan.trialMs) + slowdown * AROUND_TRIAL_MS, callMs: 0 } } = evidence;
  const laterMs = warmupMs(plan, { coldMs: 0, ...pace });
  const threadCpuMs =
    (subject && needsFreshWorkers(subject, megabytes) ? FRESH_THREAD_MS : 0) +
    (subject && isObject(subject.spec) ? LIBRARY_MS : INSTANCE_MS);
  const startMs = SETUP_MS_PER_MIB * megabytes + threadCpuMs * Math.ceil(threads / cpus) + THREAD_MAIN_MS * threads;
  const stops = stopsOf(settings, tour?.length ?? 0);
  const [timedMs, untimedMs] = tour
    ? [stops * sleptMs(settings, STOP_MS), stops * AROUND_STOP_MS]
    : [sleptMs(settings, trialMs), AROUND_TRIAL_MS + (slicesOf(settings) - 1) * AROUND_SLICE_MS];
  const isCheap = startMs + laterMs <= CHEAP_FACTOR * trialsPerVisit * trialMs;
  const variesByVisit = evidence.pace?.retainsObjects || (sharesMemory && dependsOnAddresses(cell));
  const isTimeShort = (settings.blocksPerVisit ?? 1) > 1;
  const usual = isCheap ? 'short' : variesByVisit ? 'medium' : 'long';
  const lifetime = cell.isMostlyWork && isTimeShort ? 'long' : usual;
  return {
    cell,
    pilotMs: warmupMs(plan, pace) - laterMs,
    openMs: laterMs + slowdown * startMs,
    trialsMs: trialsPerVisit * timedMs + slowdown * (TURN_MS + trialsPerVisit * untimedMs),
    lifetime: tour ? null : lifetime, // a tour uses up its pages
  };
}

/** The cost of a contended cache line depends on its physical address, and so do the conflicts of data in a cache. */
function dependsOnAddresses({ threads, placement, subject, megabytes = 0 }: BenchmarkCase): boolean {
  if (megabytes >= AVERAGING_MIB) return false;
  const cpus = placement && !placement.cpus.includes(null) ? new Set(placement.cpus).size : threads;
  return subject && KINDS[subject.spec.kind].isStreaming ? cpus > 2 : cpus > 1 || megabytes > MAX_GROUPED_MIB;
}
