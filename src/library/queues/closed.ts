const BRAND = Symbol.for('crosscore.Closed');

/** Thrown by a push to a closed ring or a send to a closed channel. The item is not delivered. */
export class Closed extends Error {
  override name = 'Closed';
  readonly code = 'ERR_CROSSCORE_CLOSED';
  override message =
    'The queue is closed. Call close() only after the last push or send of every thread has completed.';
  /** For `pushMany` and `sendMany`: how many items were accepted before the queue was closed. These are delivered. */
  pushed = 0;

  /** A handle may come from another copy of the package, and throw that copy's class. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: a subclass inherits this method
    return this === Closed ? BRAND in Object(value) : Function.prototype[Symbol.hasInstance].call(this, value);
  }
}
Object.defineProperty(Closed.prototype, BRAND, {});
