/** What a page of `npm run play` is given besides code. */
import type { Events } from '../../explore/prepared.ts';
import type { Site } from '../../explore/thread-code.ts';

export interface PlayData {
  readonly subject: string;
  readonly title: string;
  readonly programs: readonly ProgramData[];
  /** Threads refer to sites by number, and these to what several have in common. Paths are as in `files`. */
  readonly sites: readonly SiteData[];
  readonly contexts: readonly Context[];
  readonly files: readonly SourceFile[];
  /** The programs are an exercise's puzzles. Without `showsSolutions`, the page offers no search that solves them. */
  readonly exercise?: { readonly showsSolutions: boolean };
  /** The page cannot check the grader's rules, so it judges no order and offers no search. */
  readonly onlySteps?: boolean;
  /** The page is in a frame, so it has no address to copy. */
  readonly isEmbedded?: boolean;
  /** Where the page begins if its address does not say it. `verdict`: what a grader says about that schedule. */
  readonly start?: { readonly program: string; readonly schedule: string; readonly verdict?: string };
}

/** Where a site is inlined. */
export type Context = Pick<Site, 'path' | 'functions' | 'calls'>;

export interface SiteData extends Omit<Site, keyof Context> {
  readonly context: number;
}

export interface ProgramData extends Events {
  /** Its number in the subject's plan. */
  readonly planned: number;
  readonly identity: string;
  readonly isCorrect?: true;
  readonly canHang?: boolean;
  /** The structure's initial words if it has been used before: pairs of word and value. */
  readonly used?: readonly (readonly [number, number])[];
  readonly threads: readonly ThreadData[];
}

export interface ThreadData {
  readonly slots: number;
  readonly sites: readonly number[];
  /** Number of the function. */
  readonly advance: number;
}

export interface SourceFile {
  readonly path: string;
  readonly functions: readonly SourceFunction[];
}

export interface SourceFunction {
  readonly name: string;
  readonly lines: readonly SourceLine[];
}

export interface SourceLine {
  readonly number: number;
  readonly text: string;
  /** The comment on the line or above it. */
  readonly note?: string;
}
