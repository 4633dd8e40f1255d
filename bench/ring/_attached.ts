import type { Words } from '../../src/contract.ts';

/**
 * A thread's handles of the two instances that it attached last. V8 treats a property that is written once as a constant, like
 * a program's `const`. A module's `let` would be loaded and checked in every call, which adds several nanoseconds.
 */
export class Attached<Handle> {
  declare last: Handle;
  declare words: Words;
  declare private previous: Handle;

  add(words: Words, handle: Handle): void {
    this.previous = this.last;
    this.last = handle;
    this.words = words;
  }

  of(words: Words): Handle {
    return words === this.words ? this.last : this.previous;
  }
}
