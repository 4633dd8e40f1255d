const setup = () => new Int32Array(new SharedArrayBuffer(128 * 1024));

export const shared = { setup, threads: [(words) => Atomics.add(words, 0, 1)] };
export const padded = { setup, threads: [(words, thread) => Atomics.add(words, 32 * thread, 1)] };
