/** The programs with which a subject is explored, and the required results. One file per kind in src/check/programs. */
import type { AnySubject } from '../contract.ts';
import type { FoundSubject } from '../kernel/registry.ts';
import type { FailureKind } from './explore/exploration.ts';
import type { Program } from './program.ts';

export interface Planned {
  readonly program: Program;
  /** `quick`: also in `npm test`. `full`: only in `npm run explore` and CI. */
  readonly tier: 'quick' | 'full';
  /** The verdict required for a pass. A number: all interleavings with at most this many preemptions. */
  readonly demands: 'exhaustive' | 'sampled' | number;
  /** Failures that the subject declares (a lossy counter): one of them must be found. Empty: no failure is allowed. */
  readonly expects: readonly FailureKind[];
  /** Random runs suffice if it has too many states. A new program has this, so that an algorithm which has passed still does. */
  readonly maySample?: true;
  /** Allow spurious wake-ups. */
  readonly spurious?: true;
  /** How many threads may crash, at any step. */
  readonly crashes?: 1;
  /** Require lock-freedom: no cycles, and no thread sleeps. */
  readonly lockFree?: true;
  /** The entry of the descriptor that promises `lockFree`, or that declares `expects`: `progress: 'lock-free'`. */
  readonly claim?: string;
}

/**
 * A program as src/check/programs/<kind>.ts writes it. `programsFor` adds the subject and what is left out: the driver
 * with the kind's name, no private words, all interleavings, no failures, and spurious wake-ups if the subject's
 * threads sleep.
 */
export interface Draft extends Judged {
  readonly program: Core & Pick<Program, 'regions'>;
}

/** How a program is explored, and with which result. */
export interface Judged extends Partial<Omit<Planned, 'program' | 'claim'>> {
  /** The descriptor's field that makes the `claim`. With `lockFree`, the default is `progress`, unless that is `blocking`. */
  readonly claimedBy?: string;
  readonly tier: Planned['tier'];
}

export const QUICK: Judged = { tier: 'quick' };
export const FULL: Judged = { tier: 'full' };
/** Too many interleavings to explore them all. */
export const SAMPLED: Judged = { tier: 'full', demands: 'sampled' };

export function orSampled(draft: Draft): Draft {
  return { ...draft, maySample: true };
}

/** The part of a program that differs within a kind. `driver`: the name of a file in src/check/programs/drivers. */
export type Core = Pick<Program, 'name' | 'threads'> & Partial<Omit<Program, 'subject'>>;

/** The default export of src/check/programs/<kind>.ts. Returns programs, or a sentence that says why there are none. */
export type PlanPrograms<S extends AnySubject = AnySubject> = (subject: FoundSubject<S>) => readonly Draft[] | string;
