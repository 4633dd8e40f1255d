/**
 * Random calls that a single thread can make in the role of all threads, for tests that run the same calls in two ways
 * and compare. One file per kind of subject, in random-calls/, which may also know what a correct subject answers.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AnySubject, Words } from '../contract.ts';
import { sourcePath } from '../io/paths.mjs';
import type { Sizes } from '../kernel/set-up.ts';
import type { Random } from '../stats/random.ts';

/** Extra words for items that are pushed or popped. */
export const ITEMS_WORDS = 64;

/** Default sizes, small enough for ITEMS_WORDS. */
const SIZES: Required<Sizes> = {
  threads: 3,
  capacitySlots: 8,
  capacityBytes: 256,
  consumers: 3,
  valueWords: 5,
  count: 100,
  lines: 24,
};

/** Other sizes, the smallest included. */
export function drawSizes(random: Random): Required<Sizes> {
  return {
    threads: oneOf(random, [1, 2, 3, 8, 100]),
    capacitySlots: oneOf(random, [2, 4, 8]),
    capacityBytes: oneOf(random, [64, 128, 256]),
    consumers: oneOf(random, [1, 2, 3]),
    valueWords: oneOf(random, [1, 2, 5, 17]),
    count: oneOf(random, [0, 1, 2, 100]),
    lines: oneOf(random, [1, 3, 24]),
  };
}

/** Initial values of free-running counters: 0, and just below 2³¹ and 2³²; multiples of any capacity up to 64. */
export const STARTS: readonly number[] = [0, 2 ** 31 - 64, -64];

/** A function of the subject, with its arguments after the structure's words; `items`: the extra words for items. */
export interface SubjectCall {
  readonly name: string;
  readonly args: readonly (number | 'items')[];
}

/** Chooses the next call from the results so far, and obeys the subject's thread contract. */
export interface Caller {
  next(random: Random): SubjectCall;
  /**
   * Throws an AssertionError if no correct subject gives this answer.
   *
   * @param answer - 1 and 0 for booleans.
   * @param items - the extra words after the call.
   */
  answered?(call: SubjectCall, answer: number, items: Words): void;
  /** Accesses the words after a call has been answered: fills a record, or reads one and returns its content. */
  touch?(call: SubjectCall, answer: number, words: Words): readonly number[];
}

/** The default export of a kind's file. `start`: the initial value of free-running counters. */
export type MakeCaller<S extends AnySubject> = (spec: S, start: number, sizes: Required<Sizes>) => Caller;

interface CallerFile {
  readonly default: MakeCaller<AnySubject>;
  /** Sizes that this kind prescribes. */
  readonly sizes?: Sizes;
}

/**
 * A caller of `spec`, and the sizes with which to initialize the subject: `sizes`, except where its kind prescribes
 * others.
 */
export async function callerOf(
  spec: AnySubject,
  sizes: Required<Sizes> = SIZES,
): Promise<{ sizes: Required<Sizes>; caller(start: number): Caller }> {
  const file: CallerFile = await import(
    pathToFileURL(join(sourcePath(import.meta.dirname), 'random-calls', `${spec.kind}.ts`)).href
  );
  const all = { ...sizes, ...file.sizes };
  return { sizes: all, caller: (start) => file.default(spec, start, all) };
}

export function call(name: string, ...args: SubjectCall['args']): SubjectCall {
  return { name, args };
}

export function oneOf<T>(random: Random, choices: readonly T[]): T {
  return choices[random.below(choices.length)];
}

/** A random number of any sign and magnitude. */
export function anyValue(random: Random): number {
  return (random.below(2 ** 32) | 0) >> random.below(32);
}
