// A rate limiter that threads share: each client may make LIMIT requests in a second. `npm run lab` compares three designs.
import { mutex } from 'crosscore';

const CLIENTS = 4096;
const LIMIT = 4000;
const SHARDS = 64;

// A client's word holds the current second and its requests in that second, so one atomic operation can change both.
const COUNT_BITS = 12;
const COUNT_MASK = (1 << COUNT_BITS) - 1;

/** Returns the word after one more request. It is unchanged if the client has reached its limit. */
function counted(word, second) {
  if (word >> COUNT_BITS !== second) return (second << COUNT_BITS) | 1;
  return (word & COUNT_MASK) < LIMIT ? word + 1 : word;
}

const thisSecond = () => Math.floor(Date.now() / 1000) % 2 ** (31 - COUNT_BITS);

function allowUnderLock({ words, locks }, client) {
  return locks[client % locks.length].run(() => {
    const before = words[client]; // plain: the client's lock is held
    words[client] = counted(before, thisSecond());
    return words[client] !== before;
  });
}

function allowAtomically({ words }, client) {
  for (;;) {
    const before = Atomics.load(words, client); // pairs with the other threads' compareExchange
    const after = counted(before, thisSecond());
    if (after === before) return false;
    if (Atomics.compareExchange(words, client, before, after) === before) return true; // pairs with their load
  }
}

function limiter(allow, lockCount) {
  return {
    setup: () => ({
      words: new Int32Array(new SharedArrayBuffer(4 * CLIENTS)),
      locks: Array.from({ length: lockCount }, () => mutex()),
    }),
    threads: [(state) => allow(state, Math.floor(Math.random() * CLIENTS))],
  };
}

export const oneLock = limiter(allowUnderLock, 1);
export const shardedLocks = limiter(allowUnderLock, SHARDS);
export const atomicCounters = limiter(allowAtomically, 0);
