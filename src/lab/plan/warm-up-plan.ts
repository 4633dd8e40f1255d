/** How long a case warms up, and with which parameters. The planner and the run both ask here. */
import type { Backend, Params } from '../../contract.ts';
import { isAdapter } from '../subject-predicates.ts';
import { type Settings, sleptMs, type Timed } from './settings.ts';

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

/** A user's code may call many functions, and V8 gives each its final tier after about 15,000 calls, or later after a deoptimization. */
const MIN_USER_CALLS = 100_000;
/** With longer calls, even the longest warm-up has too few of them for another tier. */
const MAX_TIERING_CALL_MS = 1.5;
/** A warm-up allows so many times what its trials should take, or what the pilot needed. */
const MARGIN = 1.5;

/** Work is cut to this length, in its parameter's unit. Without any work, a role would take other branches. */
const SHORT_WORK = 20;
const SHORT_WORK_TRIALS = 10;

export interface WarmupPlan {
  readonly trialMs: number;
  readonly minTrials: number;
  /** What `minTrials` usual trials take. */
  readonly minMs: number;
  readonly pilotMs: number;
  /** V8 optimizes a user's code only after so many trials, and so many calls in each thread. */
  readonly goal: { readonly trials: number; readonly calls: number };
  readonly maxMs: number;
  /** So many of the first trials have other parameters than the case. */
  readonly early: { readonly trials: number; readonly params: Params } | null;
}

/** What the warm-up trials of a case have shown. The times include the harness's work between the trials. */
export interface Pace {
  readonly trialMs: number;
  readonly callMs: number;
  /** How long the code was slow in the pilot. It is absent during the pilot. */
  readonly coldMs?: number | undefined;
  /** Its objects survive garbage collections. V8 then tunes each heap differently, so every visit warms up like a pilot. */
  readonly retainsObjects?: boolean;
}

export function warmupMs({ minTrials, minMs, pilotMs, goal, maxMs }: WarmupPlan, pace: Pace): number {
  const { trialMs, callMs, coldMs } = pace;
  const isPilot = coldMs === undefined || pace.retainsObjects === true;
  const targets = [Math.min(minTrials * trialMs, MARGIN * minMs), isPilot ? pilotMs : MARGIN * coldMs];
  // Only the pilot pursues a goal that is out of reach, because it must find out how long the code is slow.
  if (isPilot || goal.trials * trialMs <= maxMs) targets.push(goal.trials * trialMs);
  // Code that was slow to settle in the pilot keeps the compiler busy long after its first steady trials.
  if (isPilot || (coldMs > minMs && callMs <= MAX_TIERING_CALL_MS)) targets.push(goal.calls * callMs);
  return Math.min(maxMs, Math.max(...targets));
}

type BenchmarkCase = Omit<Timed[number], 'threads'>;

export function warmupPlan(settings: Settings, cell: BenchmarkCase): WarmupPlan {
  const { backend, subject, scenario, placement, params } = cell;
  const factor = scenario?.spec?.warmupFactor ?? 1;
  const fewest = Math.ceil(factor * FEWEST_WARMUP_TRIALS[backend] * (subject?.spec.peer ? PEER_WARMUP_FACTOR : 1));
  const { warmupTrialMs, mostWarmupTrials, pilotMs = 0, fewestWarmupTrials = fewest } = settings;
  const crowding = placement?.oversubscribed ? placement.cpus.length / new Set(placement.cpus).size : 1;
  const trialMs = warmupTrialMs * Math.min(MAX_CROWDING, crowding);

  const declared = params && scenario?.spec?.warmupParams?.(params);
  const shortened = declared ? null : withShortWork(cell);
  const earlyParams = declared ? { ...params, ...declared } : shortened;
  const half = Math.ceil(fewestWarmupTrials / 2);
  const earlyTrials = shortened ? Math.min(half, SHORT_WORK_TRIALS) : half;
  // A library needs all its usual trials too, because its many functions for waiting get hot only with the real work.
  const minTrials = fewestWarmupTrials + (shortened && subject?.spec.peer ? earlyTrials : 0);
  const calls = subject && isAdapter(subject.spec) ? MIN_USER_CALLS : 0;
  return {
    trialMs,
    minTrials,
    minMs: minTrials * sleptMs(settings, trialMs),
    pilotMs: pilotMs * Math.min(1, factor) * (backend === 'wasm' ? WASM_PILOT_SHARE : 1),
    goal: { trials: scenario?.spec?.minWarmupTrials ?? 0, calls },
    maxMs: warmupTrialMs * mostWarmupTrials,
    early: earlyParams && { trials: earlyTrials, params: earlyParams },
  };
}

/**
 * Returns the case's parameters with short work, or `null` if there is none to shorten. With microseconds of work per
 * operation, a warm-up would make too few calls for V8 to optimize JavaScript.
 */
function withShortWork({ backend, subject, scenario, params }: BenchmarkCase): Params | null {
  if (backend !== 'js' || !subject || !scenario?.spec || !params) return null;
  const lengths: Record<string, number> = {};
  for (const [name, { isWork, word, min = 0 }] of Object.entries(scenario.spec.params)) {
    const length = Math.max(min, SHORT_WORK);
    if (isWork && word !== undefined && params[name] > length) lengths[name] = length;
  }
  if (Object.keys(lengths).length === 0) return null;
  const shortened = { ...params, ...lengths };
  return scenario.spec.refuses(subject.spec, shortened) === null ? shortened : null;
}
