/** Outcomes that the threads of a trial counted, for scenarios that grade them. */
import type { GradedOutcome, ScenarioSpec, ThreadOutcome } from '../../contract.ts';
import type { PlannedCell } from '../plan/plan.ts';

type Counting = Pick<PlannedCell, 'scenario' | 'subject' | 'params'>;

export interface CountedOutcome extends GradedOutcome {
  readonly times: number;
}

/** All that can occur, in the scenario's order, with what the threads counted together; empty if it counts none. */
export function countOutcomes({ scenario, subject, params }: Counting, threads: readonly ThreadOutcome[]) {
  const outcomes = gradedBy(scenario.spec, subject.spec, params);
  return outcomes.map((outcome, at): CountedOutcome => {
    const times = threads.reduce((sum, { counts }) => sum + (counts?.[at] ?? 0), 0);
    return { ...outcome, times };
  });
}

/** A sentence for each forbidden outcome that occurred. Without the number of times, which differs between trials. */
export function forbiddenSeen(outcomes: readonly CountedOutcome[]): string[] {
  return outcomes
    .filter(({ grade, times }) => grade === 'forbidden' && times > 0)
    .map(({ name, why }) => `Forbidden outcome ${name} was observed: ${why}.`);
}

const known = new WeakMap<object, Map<string, readonly GradedOutcome[]>>();

/** Asked for after every trial, and always the same. */
function gradedBy(
  scenario: ScenarioSpec,
  subject: Counting['subject']['spec'],
  params: Counting['params'],
): readonly GradedOutcome[] {
  if (!scenario.outcomes) return [];
  const bySettings = known.get(subject) ?? new Map<string, readonly GradedOutcome[]>();
  known.set(subject, bySettings);
  const key = `${scenario.name} ${JSON.stringify(params)}`;
  const outcomes = bySettings.get(key) ?? scenario.outcomes(subject, params);
  bySettings.set(key, outcomes);
  return outcomes;
}
