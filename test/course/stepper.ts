/** The stepper below a learner's counterexample, as the page builds it. */
import { expect } from 'vitest';
import type { PlayData } from '../../src/check/play/page/data.ts';
import { gamesOf } from '../../src/check/play/page/games.ts';
import { isOffered } from '../../src/check/play/page/tools-view.ts';
import { Session } from '../../src/check/play/session.ts';
import { programFrom } from '../../src/course/counterexample/plain-program.ts';
import { playableOf } from '../../src/course/counterexample/playable.ts';
import type { Exercise, Failed } from '../../src/course/exercise.ts';

interface Stepper {
  readonly data: PlayData;
  /** At the end of the counterexample. */
  readonly session: Session;
}

export function stepperOf(exercise: Exercise, { story, sentence }: Failed): Stepper | null {
  const playable = JSON.parse(JSON.stringify(playableOf(exercise, story!, sentence, 'The rule.')));
  if (playable === null) return null;
  const { data, advance } = playable.written;
  const drafts = [{ tier: 'quick', program: programFrom(playable.program) }] as const;
  const session = new Session(gamesOf(data, drafts, new Function(`return [${advance}]`)())[0]);
  expect(session.open(data.start.schedule)).toBe(true);
  return { data, session };
}

/** Either the page has no search and no verdict, or its searches find a fault. */
export function expectNoAcquittal({ data, session }: Stepper, name: string): void {
  const searches = { askOutlook: () => session.nextFault(), showShortest: () => session.shortestFault() };
  for (const tool of ['askOutlook', 'showShortest'] as const) {
    expect(isOffered(tool, data), name).toBe(!data.onlySteps);
    if (data.onlySteps) continue;
    const search = searches[tool]();
    search.run(Number.POSITIVE_INFINITY);
    expect(search.isComplete && search.way === null, `${name}: ${tool}`).toBe(false);
  }
}
