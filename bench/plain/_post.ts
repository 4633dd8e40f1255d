import type { Thread } from './_two-threads.ts';

/** A port is unbounded, so its receiver reports how many messages it has taken. */
export const receivedCount = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** Keeps at most 1,024 messages in flight, as many as a ring holds. */
export function postNumbers({ shared, port }: Thread<Int32Array>): never {
  for (let i = 0, limit = 0; ; ) {
    if (i < limit) port.postMessage(i++);
    else limit = Atomics.load(shared, 0) + 1024; // [relaxed] pairs with the receiver's store
  }
}
