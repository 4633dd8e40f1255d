/** How long a run with given settings takes on the reference machine. */
import { needsFreshWorkers } from '../harness/isolation.ts';
import { isObject } from '../subject-predicates.ts';
import { isLasting, type Settings, STOP_MS, sleptMs, slicesOf, stopsOf, type Timed } from './settings.ts';
import { warmupPlan } from './warm-up-plan.ts';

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
export const RUN_S = 3;
/** What a stop takes beside that: two threads move, meet and report. */
export const AROUND_STOP_MS = 0.6;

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
