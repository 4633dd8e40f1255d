import { prepared } from '../../explore/prepared.ts';
import { Session } from '../session.ts';
import type { PlanToPlay } from './play-data.ts';

/** Most programs that show a bug show it soon; with some bugs, the others have no end. */
const ROUNDS_MS = [10, 50, 100];

/** The first quick program that a short search breaks: most programs do not show a bug. Undefined: none. */
export function firstBroken(plans: readonly PlanToPlay[]): PlanToPlay | undefined {
  const searches = plans
    .filter(({ planned }) => planned.tier === 'quick')
    .map((plan) => {
      const { planned } = plan;
      const session = new Session({ ...planned, ...prepared(planned.program, planned) });
      return { plan, search: session.shortestFault() };
    });
  for (const ms of ROUNDS_MS)
    for (const { plan, search } of searches) {
      search.run(ms);
      if (search.way) return plan;
    }
  return undefined;
}
