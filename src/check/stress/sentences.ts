/** Converts the errors recorded by threads to sentences. */
import type { Words } from '../../contract.ts';
import { counted, listed } from '../../io/counted.ts';
import * as at from './protocol.ts';
import type { GivenUp } from './thread-pool.ts';

const itemName = (item: number) =>
  `item ${item >> at.PRODUCER_BITS} of producer ${item & ((1 << at.PRODUCER_BITS) - 1)}`;

/**
 * Either the thread continued too early or it did not see earlier writes. A later mark means that other threads did not
 * wait.
 */
function early(what: string, before: string, expected: number, found: number): string {
  const mark = `(read ${found} instead of ${expected})`;
  if (found > expected) return `${what} when other threads were already further ahead ${mark}.`;
  return `${what} before ${before}, or without seeing earlier writes ${mark}.`;
}

const SENTENCES: Readonly<Record<number, (rank: number, expected: number, found: number) => string>> = {
  [at.OUT_OF_ORDER]: (rank, expected, found) =>
    `Thread ${rank} received ${itemName(found)}, but expected item ${expected} or a later one.`,
  [at.WRONG_LENGTH]: (rank, expected, found) =>
    `Thread ${rank} found a record of ${counted(found, 'byte')} instead of ${expected}.`,
  [at.TORN]: (rank, expected, found) =>
    `Thread ${rank} received ${itemName(found)}, whose word ${expected} belongs to another record.`,
  [at.NOT_ALONE]: (rank, _, found) => `Thread ${rank} acquired the lock while thread ${found} held it.`,
  [at.TAKEN_OVER]: (rank, _, found) =>
    `While thread ${rank} held the lock, ${found < 0 ? 'another thread acquired and released it' : `thread ${found} acquired it`}.`,
  [at.LEFT_EARLY]: (rank, expected, found) =>
    early(`Thread ${rank} left episode ${expected}`, 'all threads had arrived', expected, found),
  [at.PASSED_EARLY]: (rank, expected, found) =>
    early(`Thread ${rank} passed turn ${expected + 1}`, `turn ${expected} had started`, expected, found),
  [at.WOKE_EARLY]: (rank, expected, found) =>
    early(`Thread ${rank} returned from awaitCount`, 'the count was reached', expected, found),
  [at.MISCOUNTED]: (rank, expected, found) =>
    `Thread ${rank} took a unit in job ${expected + 1} that had been taken ${counted(found, 'time')} instead of ${expected}.`,
  [at.REFUSED]: (rank, expected) =>
    expected === 0 ? `lock failed in thread ${rank}.` : `unlock failed in thread ${rank}.`,
};

/** The first error of any thread, or null. */
export function complaintOf(mine: readonly Words[]): string | null {
  for (const [rank, own] of mine.entries())
    if (own[at.WRONG] !== 0) return SENTENCES[own[at.WRONG]](rank, own[at.EXPECTED], own[at.FOUND]);
  return null;
}

/** `thread 1`, `threads 0 and 2`. */
export function threadNames(ranks: readonly number[]): string {
  return `thread${ranks.length === 1 ? '' : 's'} ${listed(ranks)}`;
}

/** Describes threads that did not return. */
export function hangComplaint(ranks: readonly number[], { awaited, seconds, isCut }: GivenUp): string {
  const time = `${Number(seconds.toPrecision(2))} s`;
  const has = ranks.length === 1 ? 'has' : 'have';
  const cut = isCut ? ' The timeout was shortened by an interrupt: run it again to be sure.' : '';
  if (awaited === 'the start')
    return `The round did not start within ${time}: ${threadNames(ranks)} ${has} not responded.`;
  if (awaited === 'the end')
    return `${time} after the end of the round, ${threadNames(ranks)} ${has} not returned, although there was progress.${cut}`;
  return `No thread made progress for ${time}, and ${threadNames(ranks)} ${has} not returned: a lost wake-up, a deadlock or a livelock.${cut}`;
}
