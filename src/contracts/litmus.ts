/** Litmus tests: a few accesses by several threads, and what the language says about their outcomes. */
import type { i32, SubjectSpec, Words } from './subject.ts';

/**
 * `allowed`: an interleaving of the accesses produces it. `interesting`: allowed, but only a reordering explains it.
 * `forbidden`: the language rules it out, so the engine or the CPU is broken.
 */
export type Grade = 'allowed' | 'interesting' | 'forbidden';

/** An outcome by its values, such as `1,0`, with the reason for its grade in one phrase. */
export interface GradedOutcome {
  readonly name: string;
  readonly grade: Grade;
  readonly why: string;
  /** Set for values that no thread stores: shown only if they occur. */
  readonly unlisted?: true;
}

/**
 * One shape: `bench/shapes`, kind `litmus`. The threads share the words x and y, which start as 0 and are on cache lines
 * of their own. An outcome is a list of values from 0 to 3, one for each of `values`.
 */
export interface LitmusSpec extends SubjectSpec {
  readonly kind: 'litmus';
  /** Its name in the literature: `SB`, `2+2W`. */
  readonly shape: string;
  readonly threads: 2 | 3 | 4;
  /** 1: only x is used. */
  readonly locations: 1 | 2;
  /** The weakest reordering that explains the outcomes in `reordered`. `coherence`: of accesses to one word. */
  readonly reorders:
    | 'store-load'
    | 'store-store'
    | 'load-load'
    | 'store-store or load-load'
    | 'load-store'
    | 'coherence';
  /** Each thread's accesses: `x = 1; read y | y = 1; read x`. */
  readonly program: string;
  /** What the values of an outcome are: first what the threads read, in order, then final values of words. */
  readonly values: readonly string[];
  /** The outcomes that interleavings of the accesses produce: all of them (`npm run explore` checks it). */
  readonly interleaved: readonly string[];
  /** Outcomes that only a reordering explains, with the explanation. */
  readonly reordered: Readonly<Record<string, string>>;
  /**
   * The forms that the shape has, with the grade of `reordered` in each. `atomic`: all accesses are atomic. `plain`: none
   * is. `flag`: x is plain data, and y an atomic flag.
   */
  readonly forms: Readonly<Partial<Record<'atomic' | 'plain' | 'flag', Exclude<Grade, 'allowed'>>>>;
  /** Size of x and y in words, including padding. */
  sizeWords(): i32;
  /**
   * The accesses of thread `self` (from 0) to `words[x]` and `words[y]`. `form`: 0 atomic, 1 plain, 2 flag. Returns what
   * it read: value i of the outcome is shifted left by 2 · i.
   */
  access(words: Words, self: i32, x: i32, y: i32, form: i32): i32;
  /** The final values that belong to the outcome, shifted in the same way. Call it when all threads have finished. */
  finals(words: Words, x: i32, y: i32): i32;
}
