/** Judges a submission rung by rung and stops at the first that it does not pass. */
import type { Costs, Effort, Exercise, Outcome, Rung, Submission, Trial } from './exercise.ts';
import { faultIn } from './fault-in.ts';

export interface Climb {
  readonly effort: Effort;
  /**
   * Repeats a failure: takes only this seed. A rung with fewer seeds takes its last one, which it has passed. Budgets for
   * a mean over several seeds are not checked.
   */
  readonly seed?: number | undefined;
  /** How long other seeds may look for a smaller failure after the first. */
  readonly shrinkingMs?: number;
  onTrial?(rung: Rung, trial: Trial): void;
}

/** How one rung went. */
export interface RungResult {
  readonly rung: string;
  readonly property: string;
  /** 0: the file cannot be tried. */
  readonly trials: number;
  /** The one that decided, or the last. */
  readonly trial: Trial;
  readonly outcome: Outcome;
  /** The mean over all trials decided, so no single one repeats it. */
  readonly isOverBudget?: true;
  /** The time or memory ran out, which all trials share, so no single one repeats it. */
  readonly isOverLimit?: true;
}

/** The options that repeat a result that came about with `options`. */
export function replayOf({ effort, seed }: Climb, result: RungResult): Pick<Climb, 'effort' | 'seed'> {
  const isOneTrial = result.outcome.verdict !== 'pass' && !result.isOverBudget && !result.isOverLimit;
  // A given seed stays: with the smaller one that this rung took, an earlier rung might fail.
  return { effort, seed: seed ?? (isOneTrial ? result.trial.seed : undefined) };
}

/** A result before it is decided. */
export type Begun = Omit<RungResult, 'outcome'>;

export function untried({ rungs: [{ name, property, sizes = [1] }] }: Exercise, effort: Effort): Begun {
  return { rung: name, property, trials: 0, trial: { size: sizes[0], seed: 1, effort } };
}

/** After a failure, other seeds may show a smaller one for this long. */
const SHRINKING_MS = 500;

export async function* climb<Program>(
  { rungs }: Exercise<Program>,
  submission: Submission<Program>,
  options: Climb,
): AsyncGenerator<RungResult> {
  for (const rung of rungs) {
    const result = await judge(rung, submission, options);
    yield result;
    if (result.outcome.verdict !== 'pass') return;
  }
}

/** Judges a program that ships with an exercise by one of its stages, with the seeds of `--quick`. */
export async function runStage<Program>(stage: Rung<Program>, program: Program): Promise<Outcome> {
  // An exception of such a program is the author's, not a verdict: no learner's file is blamed for it.
  return (await judge(stage, { path: '(shipped program)', program }, { effort: 'quick', shrinkingMs: 0 })).outcome;
}

async function judge<Program>(
  rung: Rung<Program>,
  submission: Submission<Program>,
  { effort, seed: only, shrinkingMs = SHRINKING_MS, onTrial }: Climb,
): Promise<RungResult> {
  const { name, property, sizes = [1], budget = {} } = rung;
  const last = rung.seeds?.[effort] ?? 1;
  const first = only === undefined ? 1 : Math.min(only, last);
  const sums = new Map<string, number>();
  let trials = 0;
  let trial: Trial = { size: sizes[0], seed: first, effort };
  for (const size of sizes) {
    let worst: RungResult | null = null;
    let stopAt = Number.POSITIVE_INFINITY;
    for (let seed = first; seed <= (only === undefined ? last : first) && performance.now() < stopAt; seed++) {
      trial = { size, seed, effort };
      onTrial?.(rung as Rung, trial);
      const outcome = await tryOnce(rung, submission, trial);
      trials++;
      if (outcome.verdict === 'pass') {
        for (const [what, cost] of Object.entries(outcome.costs ?? {})) sums.set(what, (sums.get(what) ?? 0) + cost);
      } else if (worst === null || lengthOf(outcome) < lengthOf(worst.outcome)) {
        if (worst === null) stopAt = performance.now() + shrinkingMs;
        worst = { rung: name, property, trials, trial, outcome };
      }
    }
    if (worst) return { ...worst, trials };
  }
  const result = { rung: name, property, trials, trial };
  // The costs of one seed are not the mean that the budget limits.
  if (only !== undefined && last > 1) return { ...result, outcome: { verdict: 'pass' } };
  const costs: Costs = Object.fromEntries([...sums].map(([what, sum]) => [what, sum / trials]));
  const unreported = Object.keys(budget).find((what) => !(what in costs));
  if (unreported) throw new Error(`The stage '${name}' has a budget for '${unreported}', but reports no such cost.`);
  const tooMuch = Object.entries(budget).find(([what, most]) => costs[what] > most);
  if (!tooMuch) return { ...result, outcome: { verdict: 'pass', costs } };
  const [what, most] = tooMuch;
  const sentence = `Expected at most ${most} ${what}, found ${costs[what].toLocaleString('en', { maximumFractionDigits: 2 })}.`;
  return { ...result, outcome: { verdict: 'fail', sentence }, isOverBudget: true };
}

export async function tryOnce<Program>(
  rung: Rung<Program>,
  submission: Submission<Program>,
  trial: Trial,
): Promise<Outcome> {
  try {
    return await rung.try(submission, trial);
  } catch (error) {
    const fault = faultIn(submission.path, error);
    if (fault === null) throw error;
    return fault.outcome;
  }
}

/** Of several failures the shortest story explains best, and any explains more than a trial without a verdict. */
function lengthOf(outcome: Outcome): number {
  if (outcome.verdict !== 'fail') return Number.POSITIVE_INFINITY;
  if (!outcome.story) return Number.MAX_VALUE;
  return outcome.story.kind === 'network' ? outcome.story.trace.flights.length : outcome.story.failure.steps.length;
}
