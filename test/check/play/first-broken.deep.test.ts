/** Each seeded bug that `play` opens can be broken by hand. */
import { expect, test } from 'vitest';
import { seededBugs } from '../../../src/cli/check/seeded-subjects.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { faultsByHand, openedSession } from './seeded-program.ts';

/** These show only in a measurement, in the order of admissions, in `init`, or in a larger program. */
const REFUSED = [
  'futex-gives-up-early',
  'futex-tidies-up',
  'tas-claims-fifo',
  'rw-ticket-claims-phases',
  'semaphore-never-sleeps',
  'semaphore-one-line-short',
  'condition-never-sleeps',
  'condition-one-line-short',
  'latch-never-sleeps',
  'latch-one-line-short',
  'once-never-sleeps',
  'once-one-line-short',
  'open-addressing-one-slot-short',
  'shared-index-one-line-short',
  'store-two-lines-one-line-short',
  'compare-with-the-new',
  'chase-in-several-cycles',
  'copy-half-the-room',
  'read-without-looking',
];

test.for(await seededBugs())('$name', { timeout: TIMEOUT_MS }, async (bug) => {
  const session = await openedSession(bug);
  expect(session === null).toBe(REFUSED.includes(bug.name));
  if (session) expect(faultsByHand(session)).not.toEqual([]);
});
