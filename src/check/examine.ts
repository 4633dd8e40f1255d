/** Explores a planned program to the extent that its plan requires, and decides whether it passes. */
import type { Exploration, Failure, FailureKind } from './explore/exploration.ts';
import { type ExploreOptions, explore } from './explore/explore.ts';
import type { Planned } from './plan.ts';
import type { Sources } from './program.ts';

export interface Examined {
  readonly exploration: Exploration;
  /** Why the program does not pass; null: it passes. */
  readonly complaint: string | null;
}

export interface ExamineOptions {
  readonly seed: number;
  /** Skip the detection of data races, which is faster. */
  readonly races?: false;
  /** Replay this schedule instead. */
  readonly schedule?: string;
  readonly sources?: Sources;
  /** The most states of an exhaustive search. Default: that of `explore`. */
  readonly states?: number;
}

/** If the plan accepts a bounded search, the unbounded one stops after this many states. */
const TRY_ALL_STATES = 1_500_000;

/** PCT finds bugs that need up to this many ordered steps, with probability 0.9999. */
const PCT_DEPTH = 3;
/** ln 10⁴. If one run finds a bug with probability p, then 9.21 / p runs miss it with probability 10⁻⁴. */
const SURE = 9.21;
const MOST_EXECUTIONS = 60_000;

const WITHOUT_PROGRESS: readonly FailureKind[] = ['not-lock-free', 'livelock', 'deadlock', 'lost-wake-up'];

export function examine(planned: Planned, options: ExamineOptions): Examined {
  const { schedule } = options;
  const found = schedule ? repeat(planned, schedule, options) : exploreAll(planned, options);
  const exploration = withViolatedClaim(planned, found);
  return { exploration, complaint: complaintOf(planned, exploration) };
}

/** Names the descriptor's entry that has promised progress, if the failure is a lack of it. */
function withViolatedClaim(planned: Planned, exploration: Exploration): Exploration {
  const { failure } = exploration;
  if (!failure || !lacksPromisedProgress(planned, failure)) return exploration;
  const sentence = `${failure.sentence} This violates ${planned.claim} in the descriptor, which promises that these calls finish even if another thread stops.`;
  return { ...exploration, failure: { ...failure, sentence } };
}

export function lacksPromisedProgress({ claim, lockFree }: Planned, { kind }: Failure): boolean {
  return claim !== undefined && lockFree === true && WITHOUT_PROGRESS.includes(kind);
}

function exploreAll(planned: Planned, options: ExamineOptions): Exploration {
  const { demands } = planned;
  if (typeof demands === 'number') return toABound(planned, demands, options);
  if (demands === 'sampled') return exploreWith(planned, options, pct(planned, options));
  const all = exploreWith(planned, options, 'exhaustive', options.states);
  if (all.verdict !== 'budget-spent' || !planned.maySample) return all;
  const sampled = exploreWith(planned, options, pct(planned, options));
  return { ...sampled, steps: all.steps + sampled.steps, seconds: all.seconds + sampled.seconds };
}

function exploreWith(
  planned: Planned,
  { races, sources }: ExamineOptions,
  strategy: ExploreOptions['strategy'],
  states?: number,
): Exploration {
  return explorePlanned(planned, {
    strategy,
    ...(races === false && { races }),
    ...(sources && { sources }),
    ...(states && { states }),
  });
}

/** Replays a schedule. If it is endless, only the search that found it shows that it fails, so that is repeated. */
function repeat(planned: Planned, schedule: string, options: ExamineOptions): Exploration {
  const replayed = exploreWith(planned, options, { replay: schedule });
  if (replayed.failure) return replayed;
  const all = exploreAll(planned, options);
  return all.failure?.schedule === schedule ? all : replayed;
}

/** Explores all interleavings if possible, otherwise all up to the bound. */
function toABound(planned: Planned, bound: number, options: ExamineOptions): Exploration {
  const all = exploreWith(planned, options, 'exhaustive', TRY_ALL_STATES);
  return all.verdict === 'budget-spent' ? exploreWith(planned, options, { bound }) : all;
}

/** Explores with the plan's options: spurious wake-ups, crashes, lock-freedom. */
export function explorePlanned(planned: Planned, options: ExploreOptions): Exploration {
  return explore(planned.program, plannedOptions(planned, options));
}

export function plannedOptions({ spurious, crashes, lockFree }: Planned, options: ExploreOptions): ExploreOptions {
  return {
    ...(spurious && { spurious }),
    ...(crashes && { crashes }),
    ...(lockFree && { lockFree }),
    ...options,
  };
}

/** As many executions as PCT needs, assuming 12 steps per operation. */
function pct({ program }: Planned, { seed }: ExamineOptions): ExploreOptions['strategy'] {
  const steps = program.threads.reduce((sum, calls) => sum + 12 * calls.length, 0);
  const enough = Math.ceil(SURE * program.threads.length * steps ** (PCT_DEPTH - 1));
  return { pct: PCT_DEPTH, executions: Math.min(enough, MOST_EXECUTIONS), seed };
}

function complaintOf(
  { expects, demands, maySample, claim }: Planned,
  { verdict, failure, bound }: Exploration,
): string | null {
  if (expects.length > 0) {
    if (failure && expects.includes(failure.kind)) return null;
    const reason = claim === undefined ? '' : ` because of ${claim} in the descriptor`;
    return `expected ${expects.join(' or ')}${reason}, found ${failure?.kind ?? 'no failure'}`;
  }
  if (failure) return failure.sentence;
  if (verdict === 'exhaustive') return null;
  if (verdict === 'sampled' && (demands === 'sampled' || maySample)) return null;
  if (verdict === 'exhaustive-to-bound' && typeof demands === 'number' && (bound ?? 0) >= demands) return null;
  return `expected ${typeof demands === 'number' ? `all interleavings up to bound ${demands}` : demands}, found ${verdict}`;
}
