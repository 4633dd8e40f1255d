/**
 * Spinning threads nap after a bounded spin, in case another thread needs their CPU. Threads that have a CPU each skip the
 * naps that would make a case measure the timer. A nap sleeps only while its word is 0.
 */
import type { AnySubject, Words } from '../../contract.ts';
import { NAP } from './protocol.ts';

/** Their labs compare spinning with sleeping. Other algorithms, such as locks, keep their naps, as in a program. */
const KINDS_WITHOUT_NAPS: readonly AnySubject['kind'][] = ['signal', 'eventcount', 'barrier'];

/** Skips the naps of the scenario's own loops. With a coarse timer, one thread's nap makes its partner nap too. */
export function skipOwnNaps(own: Words): void {
  own[NAP] = 1; // plain: this thread's own
}

/** A wait just above the spin limit would always end during a nap, and make spinning look slower than parking. */
export function skipSubjectNaps(subject: AnySubject, words: Words): void {
  const { kind, layout } = subject;
  const sleepsByDesign = 'waiting' in subject && subject.waiting !== 'spin';
  if (sleepsByDesign || !KINDS_WITHOUT_NAPS.includes(kind) || layout.NAP === undefined) return;
  words[layout.NAP] = 1; // plain: not shared yet
}
