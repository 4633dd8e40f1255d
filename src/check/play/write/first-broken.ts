import { prepared } from '../../explore/prepared.ts';
import { Session } from '../session.ts';
import type { PlanToPlay } from './play-data.ts';

/** With some bugs, a program has no end of states. A limit on states, unlike one on time, is the same on every machine. */
const MAX_STATES = 10_000;

/** Returns the first quick program in which a search of limited size finds a fault: most programs do not show a bug. */
export function firstBroken(plans: readonly PlanToPlay[]): PlanToPlay | undefined {
  for (const plan of plans) {
    const { planned } = plan;
    if (planned.tier !== 'quick') continue;
    const session = new Session({ ...planned, ...prepared(planned.program, planned) });
    const way = session.shortestFault().firstWay(MAX_STATES);
    if (way) return { ...plan, canHang: way.fault.kind === 'livelock' };
  }
  return undefined;
}
