/** Runs a program in many or all interleavings. */
import { createRandom } from '../../stats/random.ts';
import { monitorOf } from '../linearizable/monitor.ts';
import type { Program, Sources } from '../program.ts';
import { bothInside } from './both-inside.ts';
import { draw } from './draw.ts';
import { showLivelock } from './endless.ts';
import type { Exploration, Failure, FailureKind, Verdict } from './exploration.ts';
import type { Fault } from './fault.ts';
import { Machine } from './machine.ts';
import type { BrokenRuntime } from './machine-options.ts';
import { prepared } from './prepared.ts';
import { replay } from './replay.ts';
import { readSchedule, ScheduleError, scheduleText } from './schedule.ts';
import { searchCalmly } from './search-calmly.ts';
import { shrink } from './shrink.ts';
import { traceOf } from './trace.ts';

/** How executions are chosen. `pct` is the depth: the number of ordered steps that a bug needs; 0 is a random walk. */
export type Strategy =
  | 'exhaustive'
  | { readonly bound: number }
  | { readonly pct: number; readonly executions: number; readonly seed: number }
  | { readonly random: true; readonly executions: number; readonly seed: number }
  | { readonly replay: string };

export interface ExploreOptions {
  readonly strategy: Strategy;
  /** Default: true. */
  readonly races?: boolean;
  readonly spurious?: boolean;
  readonly crashes?: number;
  readonly lockFree?: boolean;
  /** Count executions by their results. */
  readonly outcomes?: boolean;
  readonly sources?: Sources;
  /** Default: 4 million. */
  readonly states?: number;
  /** Default: 60. */
  readonly seconds?: number;
  /** Do not shrink the first failure. */
  readonly asFound?: boolean;
  readonly runtime?: BrokenRuntime;
}

const DEFAULT_STATES = 4_000_000;
const DEFAULT_SECONDS = 60;
/** Maximum steps of a path, and of a random execution. */
const MOST_STEPS = 10_000;
const MOST_DRAWN_STEPS = 2_000;

/**
 * @throws CompileError if a source is outside the kernel dialect or not supported.
 * @throws ScheduleError if a schedule is malformed or belongs to other sources.
 */
export function explore(program: Program, options: ExploreOptions): Exploration {
  const started = performance.now();
  const { machine, hash } = machineOf(program, options);
  const outcomes = options.outcomes ? new Map<string, number>() : null;
  const onEnd = outcomes ? (): void => note(outcomes, machine) : undefined;
  const found = find(machine, hash, options, started, onEnd);
  const { fault, path, verdict, states, steps, executions, depth, bound, seed } = found;
  const failure = fault && failureOf(machine, fault, path, hash, options);
  return {
    program: program.name,
    verdict: failure ? 'failed' : verdict,
    states,
    steps,
    executions,
    depth,
    seconds: (performance.now() - started) / 1000,
    ...(bound === undefined ? {} : { bound }),
    ...(seed === undefined ? {} : { seed }),
    ...(outcomes && { outcomes }),
    ...(failure && { failure }),
  };
}

/** Like `explore`, without the trace, which for an endless loop can have millions of steps. */
export function exploreUntraced(
  program: Program,
  options: ExploreOptions,
): { verdict: Verdict; failure?: FailureKind } {
  const started = performance.now();
  const { machine, hash } = machineOf(program, options);
  const { verdict, fault, path } = find(machine, hash, options, started);
  return fault ? { verdict: 'failed', failure: (replay(machine, path).fault ?? fault).kind } : { verdict };
}

function find(machine: Machine, hash: string, options: ExploreOptions, started: number, onEnd?: () => void): Found {
  const { strategy } = options;
  const seconds = options.seconds ?? DEFAULT_SECONDS;
  if (strategy === 'exhaustive' || 'bound' in strategy) {
    const bound = strategy === 'exhaustive' ? undefined : strategy.bound;
    const result = searchCalmly(machine, {
      limits: { states: options.states ?? DEFAULT_STATES, seconds, depth: MOST_STEPS },
      ...(bound === undefined ? {} : { bound }),
      lockFree: options.lockFree ?? false,
      ...(onEnd && { onEnd }),
    });
    // A bounded search stores no graph of steps, so it cannot find livelocks: it is never `exhaustive`.
    const verdict = !result.complete ? 'budget-spent' : bound === undefined ? 'exhaustive' : 'exhaustive-to-bound';
    const isLivelock = result.fault?.kind === 'livelock' && replay(machine, result.path).fault === null;
    const shown = isLivelock ? showLivelock(machine, result.path) : result;
    return { ...result, ...shown, verdict, ...(bound === undefined ? {} : { bound }) };
  }
  if ('replay' in strategy) {
    const path = decode(strategy.replay, hash);
    const { fault, path: made } = replay(machine, path);
    if (!fault && made.length < path.length)
      throw new ScheduleError(
        `Step ${made.length} of the schedule is not possible in this program. Copy the schedule again.`,
      );
    return { verdict: 'sampled', states: 0, steps: path.length, executions: 1, depth: path.length, fault, path };
  }
  const depth = 'pct' in strategy ? strategy.pct : 0;
  const result = draw(machine, {
    depth,
    executions: strategy.executions,
    steps: MOST_DRAWN_STEPS,
    random: createRandom(strategy.seed),
    deadline: started + seconds * 1000,
    ...(onEnd && { onEnd }),
  });
  const verdict = result.complete ? 'sampled' : 'budget-spent';
  return { ...result, verdict, states: 0, depth: result.longest, seed: strategy.seed };
}

interface Found {
  readonly verdict: Verdict;
  readonly states: number;
  readonly steps: number;
  readonly executions: number;
  readonly depth: number;
  readonly fault: Fault | null;
  readonly path: readonly number[];
  readonly bound?: number;
  readonly seed?: number;
}

function machineOf(given: Program, options: ExploreOptions): { machine: Machine; hash: string } {
  const { program, codes, identity } = prepared(given, options, options.sources);
  const monitor = program.model ? monitorOf(program.model, program.threads) : null;
  const machine = new Machine(program, codes, monitor, {
    races: options.races ?? true,
    spurious: options.spurious ?? false,
    crashes: options.crashes ?? 0,
    keepsResults: options.outcomes ?? false,
    ...(options.runtime && { runtime: options.runtime }),
  });
  return { machine, hash: identity };
}

function failureOf(
  machine: Machine,
  fault: Fault,
  path: readonly number[],
  hash: string,
  options: ExploreOptions,
): Failure {
  const isReplay = typeof options.strategy === 'object' && 'replay' in options.strategy;
  // A replay cannot show a failure that only a whole search can find (a cycle, a depth).
  const isSeenInReplay = replay(machine, path).fault !== null;
  const best = isSeenInReplay && !isReplay && !options.asFound ? bothInside(machine, shrink(machine, path)) : path;
  return traceOf(machine, best, scheduleText(best, hash), isSeenInReplay ? undefined : fault);
}

/** Counts the execution by the results of its operations. */
function note(outcomes: Map<string, number>, { state, layout }: Machine): void {
  const key = state.subarray(layout.results, layout.results + layout.resultCount).join(',');
  outcomes.set(key, (outcomes.get(key) ?? 0) + 1);
}

function decode(schedule: string, hash: string): readonly number[] {
  const { identity, path } = readSchedule(schedule);
  if (identity !== hash)
    throw new ScheduleError(
      `Expected a schedule of these sources (${hash}), found one of ${identity}: it is from another version of crosscore or another program, or the sources have changed. Run the exploration again.`,
    );
  return path;
}
