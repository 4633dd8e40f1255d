/** What the page says about the state of a game. */

import { counted } from '../../../io/counted.ts';
import { stepText } from '../../explore/step-text.ts';
import { pendingFault } from '../pending-fault.ts';
import type { Session } from '../session.ts';
import type { ShortestFault, Way } from '../shortest-fault.ts';

type Searched = Pick<ShortestFault, 'way' | 'isComplete' | 'states' | 'hasEnded'>;

export interface Message {
  readonly mood: 'calm' | 'good' | 'bad';
  /** A word or two, printed first. */
  readonly title?: string;
  readonly text: string;
}

const HOW = 'You choose which thread takes the next step; the others stand still.';

/** What a player does, and what for. */
export function goalText({ program, spurious, isCorrect }: Session['game'], onlySteps = false): string {
  if (onlySteps) return `${HOW} Only the grader can check this rule: ${program.promise}`;
  if (program.promise !== undefined)
    return `${HOW} ${isCorrect ? 'Every order keeps this promise:' : 'Can an order break this promise?'} ${program.promise}`;
  const wrong =
    program.protects === undefined
      ? 'makes an operation return a wrong result'
      : 'lets two threads into the critical section at the same time';
  const sleeps = spurious ? ', or leaves a thread asleep forever' : '';
  if (!isCorrect) return `${HOW} Is there an order that ${wrong}${sleeps}?`;
  return `${HOW} This algorithm is correct: no order ${wrong}${sleeps}. Stop a thread at the worst moment, and see what prevents it.`;
}

/** @param best the fewest preemptions that break the program, if known. */
export function standing(session: Session, best: number | null): Message {
  const { faults, steps, hasEnded } = session;
  const { why = '' } = session.game.program;
  const [first, ...later] = faults;
  if (first) {
    const after = later.map(({ sentence }) => ` Then: ${sentence}`);
    return {
      mood: 'bad',
      title: 'Broken.',
      text: `${first.sentence}${after} ${scoreText(first.preemptions, best)} ${why}`,
    };
  }
  if (hasEnded)
    return {
      mood: 'good',
      title: 'It held.',
      text: 'All threads have ended, and every result is right. Go back and try another order.',
    };
  return { mood: 'calm', text: (steps.length > 0 && pendingFault(session)) || lastStepText(session) };
}

/** Takes the place of `standing` in a page that only steps. */
export function unjudged(session: Session): Message {
  const end = 'No thread can continue. This page does not judge the order, so compare the values with the rule above.';
  return { mood: 'calm', text: session.hasEnded ? end : lastStepText(session) };
}

function lastStepText({ steps }: Session): string {
  const last = steps.at(-1);
  return last ? `Thread ${last.thread}: ${stepText(last)}` : 'Press a thread, or its number, to begin.';
}

/** For a fault that no single execution shows: from its end on, threads run forever. */
export function broken({ fault, preemptions }: Way): Message {
  return { mood: 'bad', title: 'Broken.', text: `${fault.sentence} ${scoreText(preemptions, preemptions)}` };
}

function scoreText(preemptions: number, best: number | null): string {
  const score = `Score: ${counted(preemptions, 'preemption')}`;
  if (best === null) return `${score}.`;
  return preemptions <= best
    ? `${score}, and no schedule breaks it with fewer.`
    : `${score}. It can be done with ${best}.`;
}

/** The answer to "Can it still go wrong?" */
export function outlook({ way, isComplete, states, hasEnded }: Searched, made: number): Message {
  if (way && way.path.length <= made) return { mood: 'bad', title: 'Broken.', text: way.fault.sentence };
  if (way) {
    const further = way.path.length - made;
    const next = way.path[made] & 7;
    return {
      mood: 'bad',
      title: 'Yes,',
      text: `in ${counted(further, 'more step')}. The next one is thread ${next}’s.`,
    };
  }
  if (isComplete)
    return {
      mood: 'good',
      title: 'No.',
      text: `Whatever runs next, it ends well. ${counted(states, 'state')} checked.`,
    };
  return { mood: 'calm', text: progressText(states, hasEnded) };
}

/** The answer to "Show me the shortest way to break it", without a way. */
export function unbroken({ isComplete, states, hasEnded }: Searched, why = ''): Message {
  if (!isComplete) return { mood: 'calm', text: progressText(states, hasEnded) };
  return {
    mood: 'good',
    title: 'Nothing breaks it.',
    text: `Your browser has just tried every order: ${counted(states, 'state')}. ${why}`,
  };
}

/** The answer to "It holds". It tells no more than the exercise's grader does. */
export function claimed(search: Searched, why = ''): Message {
  if (!search.way) return unbroken(search, `${why} In your file, answer 'holds'.`);
  return {
    mood: 'bad',
    title: 'No.',
    text: `A schedule with ${counted(search.way.preemptions, 'preemption')} breaks it.`,
  };
}

export function wayText({ path, preemptions }: Way): string {
  return `${counted(preemptions, 'preemption')}, ${counted(path.length, 'step')}`;
}

function progressText(states: number, hasEnded: boolean): string {
  return hasEnded
    ? `Inconclusive: no fault in ${counted(states, 'state')}, and there are more. The explore command searches further.`
    : `Searching: ${counted(states, 'state')} so far.`;
}
