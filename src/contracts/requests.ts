/** A user's requests, and the ways to have workers answer them: `bench/requests`. */
import type { CallSpec } from './calls.ts';

/** What some calls of a user's `reply` have shown. */
export interface ReplyShape {
  /** It has returned a promise. */
  readonly isAsync: boolean;
  /** It has given two different answers to one message. */
  readonly varies: boolean;
}

export interface ProgramSettings {
  readonly workers: number;
  /** The program's imports, as string literals: the file that exports `reply`, the worker's file, and a package. */
  readonly replyFile: string;
  readonly workerFile: string;
  packageNamed(name: 'crosscore' | 'piscina'): string;
}

/** A way is the source text of a program. The lab measures that text, and prints it. */
export interface RequestWay extends CallSpec {
  /** Returns an ES module that exports `request`, a function from a message to a promise of its reply. */
  mainSource(settings: ProgramSettings): string;
  /** Absent: the way has no file for its workers. */
  workerSource?(settings: ProgramSettings): string;
  /** Returns what a program must know about the way, in whole sentences. */
  limits(reply: ReplyShape): readonly string[];
}
