/** Judges a schedule: it must break a puzzle's program. */
import { prepared } from '../check/explore/prepared.ts';
import { pendingFault } from '../check/play/pending-fault.ts';
import { Session } from '../check/play/session.ts';
import { counted } from '../io/counted.ts';
import { choiceOf, HOLDS, type Move, movesIn } from './answers.ts';
import type { Failed, Outcome, Rung } from './exercise.ts';
import { type FoundPuzzle, plannedOf } from './puzzle.ts';

/** By the puzzle's name: a function that returns a schedule, a link of the page, or HOLDS. */
export type Schedules = Readonly<Record<string, (() => unknown) | undefined>>;

export function sessionOf(puzzle: FoundPuzzle): Session {
  const planned = plannedOf(puzzle);
  return new Session({ ...planned, ...prepared(planned.program, planned) });
}

/** Makes one move of a schedule. Returns why it is impossible, as a clause that begins with "thread", or null. */
export function move(session: Session, { letter, thread }: Move): string | null {
  const standing = session.standings[thread];
  if (standing === undefined) return `thread ${thread} does not exist`;
  if (session.step(choiceOf({ letter, thread }))) return null;
  if (letter === '') return `thread ${thread} ${standing}`;
  return `thread ${thread} cannot ${letter === 's' ? 'wake spuriously' : 'time out'} here`;
}

export function scheduleRung(puzzle: FoundPuzzle): Rung<Schedules> {
  const { name, title, promise } = puzzle;
  return {
    name: title,
    property: promise,
    try({ program }) {
      const returned = program[name]?.();
      const answer = Array.isArray(returned) ? returned.join() : returned;
      const doubt = doubtIn(puzzle);
      if (doubt !== null) return { verdict: 'unknown', sentence: doubt };
      return judgeSchedule(puzzle, answer);
    },
  };
}

export function judgeSchedule(puzzle: FoundPuzzle, answer: unknown): Outcome {
  const { name, fewest } = puzzle;
  if (answer === HOLDS) {
    if (fewest === null) return { verdict: 'pass' };
    return failed(`A schedule with ${counted(fewest, 'preemption')} breaks it.`);
  }
  const session = sessionOf(puzzle);
  const [link] = (typeof answer === 'string' && /[0-9a-f]{12}\.[\w-]*$/.exec(answer)) || [];
  if (link) {
    if (!opens(session, link))
      return failed('This link is not complete, or belongs to another program or an older version: play it again.');
  } else if (typeof answer === 'string' && /^(?:[st]?\d|[\s,;])*$/.test(answer)) {
    for (const [at, next] of movesIn(answer).entries()) {
      if (session.faults.length > 0) break;
      const obstacle = move(session, next);
      if (obstacle !== null) return told(session, `Step ${at}: ${obstacle}.`);
    }
  } else
    return failed(
      `Expected a schedule such as '0 11 0' or '${HOLDS}' from '${name}', found ${JSON.stringify(answer)}: return one.`,
    );
  const [fault] = session.faults;
  if (fault) return { verdict: 'pass', costs: { preemptions: fault.preemptions } };
  if (session.hasEnded) return told(session, 'All threads have ended, and nothing is broken.');
  return told(session, pendingFault(session) ?? 'Nothing is broken yet.');
}

/** Plays a link of the page. */
function opens(session: Session, link: string): boolean {
  try {
    return session.open(link);
  } catch {
    return false; // it was cut
  }
}

/** "2 preemptions, the minimum". */
export function scoreText(count: number, fewest: number | null): string {
  return `${counted(count, 'preemption')}${count === fewest ? ', the minimum' : `; the minimum is ${fewest}`}`;
}

/** Whether a search confirms what the puzzle states of itself: null, or how it differs. */
function doubtIn(puzzle: FoundPuzzle): string | null {
  const search = sessionOf(puzzle).shortestFault();
  search.run(Number.POSITIVE_INFINITY);
  const found = search.way?.preemptions ?? (search.isComplete ? null : 'too many states');
  return found === puzzle.fewest
    ? null
    : `${puzzle.name} states ${puzzle.fewest}, but the model checker finds ${found}.`;
}

function failed(sentence: string): Failed {
  return { verdict: 'fail', sentence };
}

/** With the steps so far, and what each thread does next. */
function told({ steps, standings, preemptions, schedule }: Session, sentence: string): Failed {
  const failure = { kind: 'invariant', sentence, steps, culprits: [], ends: standings, preemptions, schedule } as const;
  return { verdict: 'fail', sentence, story: { kind: 'threads', failure } };
}
