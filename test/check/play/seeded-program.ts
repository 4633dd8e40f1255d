/** The program that `play` opens for a seeded bug. */
import { prepared } from '../../../src/check/explore/prepared.ts';
import { Session } from '../../../src/check/play/session.ts';
import { firstBroken } from '../../../src/check/play/write/first-broken.ts';
import { programsFor } from '../../../src/check/programs-for.ts';
import type { SeededBug } from '../../../src/check/seeded-bug.ts';
import { withSeeded } from '../../../src/cli/check/seeded-subjects.ts';
import { discover } from '../../../src/kernel/registry.ts';

const { subjects } = await discover([]);

/** Returns `null` if `play` refuses the bug. */
export function openedSession(bug: SeededBug): Promise<Session | null> {
  return withSeeded(bug, subjects, async (subject) => {
    const plans = await programsFor(subject).catch((error: Error) => error.message);
    if (typeof plans === 'string') return null;
    const playable = plans.filter(({ expects }) => !expects.includes('deadlock'));
    const { planned, canHang = false } = firstBroken(playable.map((planned, index) => ({ planned, index }))) ?? {};
    return planned ? new Session({ ...planned, ...prepared(planned.program, planned), canHang }) : null;
  });
}

/** Takes the steps of a failing schedule one by one, as a player does, and returns the faults that the page shows. */
export function faultsByHand(session: Session): string[] {
  const way = session.shortestFault().firstWay(Number.POSITIVE_INFINITY);
  for (const choice of way?.path ?? []) if (!session.step(choice)) return [];
  // If every schedule hangs, the page says so after the first step.
  if (session.path.length === 0) session.step(session.choices[0]?.choice ?? 0);
  return session.faults.map(({ kind }) => kind);
}
