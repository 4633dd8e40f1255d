import type { Thread } from './_two-threads.ts';

/** A port is unbounded, so its receiver reports how many messages it has taken. */
export const receivedCount = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** About 1 µs. */
export function backOff(): void {
  for (let pauses = 0; pauses < 32; pauses++) (Atomics as { pause?: () => void }).pause?.();
}

/** Keeps at most 1,024 messages in flight, as many as a ring holds. */
export function postNumbers({ shared, port }: Thread<Int32Array>): never {
  for (let i = 0, limit = 0; ; ) {
    if (i < limit) port.postMessage(i++);
    else {
      backOff(); // each poll takes the count's cache line from the receiver
      limit = Atomics.load(shared, 0) + 1024; // [relaxed] pairs with the receiver's store
    }
  }
}
