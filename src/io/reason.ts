/** The message of a user's error may contain anything, such as a password. So only the terminal shows it. */

/** Why something has failed, in two forms. */
export interface Reason {
  /** For the terminal. */
  readonly text: string;
  /** For files that are shared. */
  readonly publicText: string;
}

/** A template tag that builds both forms of a sentence. Strings and numbers in it are public. */
export function reason(literals: TemplateStringsArray, ...parts: readonly (Reason | string | number)[]): Reason {
  const build = (form: keyof Reason): string =>
    String.raw({ raw: literals }, ...parts.map((part) => (typeof part === 'object' ? part[form] : part)));
  return { text: build('text'), publicText: build('publicText') };
}

/** Returns a part of a reason that shared files leave out. */
export function privateText(text: string): Reason {
  return { text, publicText: '' };
}

/** An error that crosscore has worded. The key is its own, because Node.js drops the class when it copies an error between threads. */
export class ExplainedError extends Error {
  readonly crosscoreReason: Reason;

  constructor(why: Reason | string, options?: ErrorOptions) {
    const both = reason`${why}`;
    super(both.text, options);
    this.crosscoreReason = both;
  }
}
