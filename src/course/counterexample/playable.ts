/** Prepares a learner's counterexample for the page of `play`, in the thread that has found it. */
import { prepared } from '../../check/explore/prepared.ts';
import { scheduleText } from '../../check/explore/schedule.ts';
import { Session } from '../../check/play/session.ts';
import { playData, type Written } from '../../check/play/write/play-data.ts';
import type { Exercise, Story } from '../exercise.ts';
import { ORIGINS, type Origin } from './origin.ts';
import { type PlainProgram, plainProgram } from './plain-program.ts';
import { choicesOf } from './step-choices.ts';

/** Plain data: it travels between threads. */
export interface Playable {
  readonly program: PlainProgram;
  readonly written: Written;
}

/** The page has a row for each step. */
const MAX_STEPS = 5_000;

/**
 * Returns `null` if the story is no interleaving of threads, or too long.
 *
 * @param property - that of the stage. The page states it if it cannot check the grader's rules.
 */
export function playableOf({ id, title }: Exercise, story: Story, verdict: string, property: string): Playable | null {
  const origin = ORIGINS.get(story);
  if (!origin || origin.failure.steps.length > MAX_STEPS) return null;
  const { planned, sources, failure } = origin;
  const { program, identity } = prepared(planned.program, planned, sources);
  const plain = plainProgram(
    program,
    failure.steps.flatMap(({ returned }) => returned),
  );
  const path = choicesOf(failure.steps);
  const { data, advance } = playData(
    { spec: { name: id, title } },
    [{ planned: { tier: 'quick', demands: 'exhaustive', expects: [], ...planned }, index: 0, sources }],
    { program: program.name, schedule: scheduleText(path, identity), verdict },
  );
  const onlySteps = !hasAllRules(origin, plain) || !findsFailure(origin);
  const results = plain.transitions === null ? '' : ', every result is right,';
  const rule = onlySteps ? property : `There is no data race${results} and no thread waits forever.`;
  const promise = `${rule} The grader’s counterexample is below: click a step to go back to it.`;
  return { program: { ...plain, promise }, written: { data: { ...data, onlySteps }, advance } };
}

/** The grader's functions do not reach the page, except for a model that fits into a table. */
function hasAllRules({ planned: { program }, isWatched }: Origin, { transitions }: PlainProgram): boolean {
  const lacksModel = program.model !== undefined && transitions === null;
  return !isWatched && !lacksModel && !program.finally && !program.invariant;
}

/** The page's judge is more lenient than the grader: it ignores lock freedom, for example. */
function findsFailure({ planned, sources, failure }: Origin): boolean {
  const session = new Session({ ...planned, ...prepared(planned.program, planned, sources) });
  session.play(choicesOf(failure.steps));
  if (failure.kind !== 'livelock') return session.faults.some(({ kind }) => kind === failure.kind);
  // Such a counterexample ends where the threads begin to turn in circles.
  const search = session.nextFault();
  search.run(Number.POSITIVE_INFINITY);
  return search.way !== null;
}
