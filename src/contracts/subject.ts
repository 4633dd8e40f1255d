/** The common part of every descriptor, and the words that the functions work on. */

/** A 32-bit signed integer. An alias in JavaScript, a machine type in WebAssembly. */
export type i32 = number;

/**
 * Shared memory as an algorithm sees it: 32-bit words; index 0 is the structure's first word. It holds all shared
 * state, and each thread's private state on a line of its own.
 */
export type Words = Int32Array;

/** Where an algorithm comes from. Cite only what you have read. */
export interface Source {
  readonly who: string;
  readonly year: number;
  readonly what: string;
  readonly url?: string;
}

/** The progress guarantee, in the terms of Herlihy & Shavit. */
export type Progress = 'blocking' | 'obstruction-free' | 'lock-free' | 'wait-free';

/** JavaScript, or WebAssembly compiled from the same source. */
export type Backend = 'js' | 'wasm';
/** A word that tunes an algorithm. Written once, after `init` and before the words are shared. */
export interface Tunable {
  readonly word: i32;
  readonly default: i32;
  readonly min: i32;
  readonly max: i32;
  /** A short phrase with the unit: "items per publish". */
  readonly what: string;
}

/**
 * Names for what the words hold. A word is called as in `layout` or in its record. Use the file's constants, as in
 * docs/guide/package.md.
 */
export interface Legend {
  /** Names of a word's values. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, i32>>>>;
  /** Names of single bits of a word, whatever the others are. */
  readonly bits?: Readonly<Record<string, Readonly<Record<string, i32>>>>;
  /** Words that point to a record. */
  readonly pointers?: readonly string[];
  /** Groups of words that repeat, by the name of one. */
  readonly records?: Readonly<Record<string, RecordWords>>;
}

export interface RecordWords {
  /** The first word of record 0. */
  readonly at: Fixed;
  /** From one record to the next. */
  readonly length: Fixed;
  /** Absent: up to the end of the structure. */
  readonly count?: Fixed;
  /** Relative to the record. Its first word has the record's name if it has none here. */
  readonly words?: Readonly<Record<string, i32>>;
  /** Set if a pointer is the record's number in this many low bits, below a count. Absent: it is a word's index. */
  readonly numberBits?: Fixed;
}

/** A number, or a function that reads it from words that are constant after `init`. */
export type Fixed = i32 | ((words: Words) => i32);

/** What every descriptor contains, whatever its kind. */
export interface SubjectSpec {
  /** The file name without `.ts`; also used on the command line, in records and as the catalogue's anchor. */
  readonly name: string;
  /** How it works, in one short line; reports show it beside the name. */
  readonly title: string;
  /** Groups subjects in tables and determines the colour in charts: `spsc`, `mpmc`, `centralized`, `queue` … */
  readonly family: string;
  readonly progress: Progress;
  /**
   * Completes "Use it when …": "one thread writes and one reads". Otherwise "for teaching and comparison only", and
   * what it shows.
   */
  readonly useWhen: string;
  /** It is for teaching and comparison only, so no run recommends it. */
  readonly isForTeaching?: true;
  /** Limitations, a phrase each. */
  readonly restrictions: readonly string[];
  readonly sources: readonly Source[];
  /** Names of the fixed words, so that traces print `TAIL` instead of `words[32]`. */
  readonly layout: Readonly<Record<string, i32>>;
  /** Names for values and for words inside records, so that traces print `node 1 STATE = HELD`. */
  readonly legend?: Legend;
  /** Names in `layout` of the counters that wrap around; tests start them near 2³¹ and 2³². */
  readonly freeRunning: readonly string[];
  readonly tunables?: Readonly<Record<string, Tunable>>;
  /** Absent: both. A peer from outside the dialect sets `['js']`. */
  readonly backends?: readonly Backend[];
  /**
   * Set if the subject exists only for comparison: a lower bound, a probe, or another subject with one property
   * removed.
   */
  readonly control?: true;
  /** Present if the subject wraps something that keeps its state outside the words (a library, a message port). */
  readonly peer?: Peer;
}

/**
 * How a subject from outside the dialect is connected. Its module may keep state: each cell starts with new workers.
 */
export interface Peer {
  /** What is wrapped: one of this package's objects, another library's ring, or a platform feature. */
  readonly wraps:
    | 'object'
    | 'adapter'
    | 'library-ring'
    | 'message-port'
    | 'wait-async'
    | 'function'
    | 'thread-pool'
    | 'worker'
    | 'socket';
  /**
   * `subject`: it changes how V8 compiles other code in its thread, so it shares no workers with other subjects. `visit`: it
   * may leave threads or sockets behind, so each visit gets fresh workers. Absent: it shares the workers of a run.
   */
  readonly isolation?: 'subject' | 'visit';
  /** What makes a comparison with our subjects unequal; the docs print it after the peer's name. */
  readonly differs?: string;
  /** For an object: its implementation, relative to the package's root. Reports show it instead of the wrapper. */
  readonly source?: string;
  /** For an object: the import and the statement that create it as `connect` does. */
  code?(params: Readonly<Record<string, number>>): string;
  /**
   * Runs on the main thread, once per instance. Returns what each thread receives, in rank order. `ends`: what each
   * rank does with it; all are producers in a kind without roles.
   */
  connect(params: Readonly<Record<string, number>>, ends: readonly End[]): readonly PeerConnection[];
  /** Runs once per worker and instance, before the first call. `words` later identifies the instance. */
  attach(words: Words, connection: unknown): void | Promise<void>;
}

/** `transfer`: objects to transfer to the worker rather than copy (message ports). */
export interface PeerConnection {
  readonly connection: unknown;
  readonly transfer?: readonly object[];
}

/** A thread's role: with a ring, it pushes or pops; with an eventcount, it advances or waits. */
export type End = 'producer' | 'consumer';
