/**
 * The table of open-addressing.ts under a mutex: shows what lock-free reads are worth.
 *
 * Source: open addressing with linear probing, Knuth, "The art of computer programming", volume 3, section 6.4,
 * algorithm L; the lock is src/locks/futex.ts. Differences: a removed key keeps its slot, marked as absent, as in
 * open-addressing.ts.
 *
 * Words (each group on its own line):
 *   LOCK…   the mutex, two lines
 *   MASK    number of slots minus 1; constant after init
 *   SLOTS…  four words each; the fourth is unused; written by the holder of the mutex
 *     KEY    0: never used
 *     STATE  ABSENT 0 or PRESENT 1
 *     VALUE  the key's value if it is present
 *
 * Thread contract: any number of threads. Progress: blocking; a preempted holder blocks all threads, readers included.
 * No counter wraps.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import { rejectKey, requireWords } from '../atomics/misuse.ts';
import type { i32, MapSpec, Words } from '../contract.ts';
import { init as initLock, LOCK_WORDS, lock, SPIN_TRIES, SPINS, unlock } from '../locks/futex.ts';
import { mix } from './_mix.ts';

const MASK: i32 = LOCK_WORDS;
const SLOTS: i32 = LOCK_WORDS + LINE_WORDS;

// Relative to the slot.
const KEY: i32 = 0;
const STATE: i32 = 1;
const VALUE: i32 = 2;
const SLOT_SHIFT: i32 = 2;

/** The KEY of a slot that was never used. */
const UNUSED: i32 = 0;
/** No slot has the key, and none is free. */
const NONE: i32 = -1;

const ABSENT: i32 = 0;
const PRESENT: i32 = 1;

export function init(words: Words, capacitySlots: i32, threads: i32): void {
  initLock(words, threads);
  words[MASK] = (capacitySlots - 1) | 0; // plain: not shared yet
}

// plain: every access below is ordered by the mutex. LP: while it is held.

function slotAt(position: i32, mask: i32): i32 {
  return (SLOTS + ((position & mask) << SLOT_SHIFT)) | 0;
}

/** The slot of the key, or the free slot where it would be inserted, or NONE. */
function find(words: Words, key: i32): i32 {
  const mask = words[MASK];
  const home = mix(key);
  // Ends at the key, at a free slot, or after one lap.
  for (let tried: i32 = 0; tried <= mask; tried = (tried + 1) | 0) {
    const slot = slotAt((home + tried) | 0, mask);
    const found = words[slot + KEY];
    if (found === key || found === UNUSED) return slot;
  }
  return NONE;
}

export function get(words: Words, self: i32, key: i32, into: Words, at: i32): boolean {
  requireWords(into);
  lock(words, self);
  const slot = find(words, key);
  const isPresent = slot !== NONE && words[slot + STATE] === PRESENT;
  if (isPresent) into[at] = words[slot + VALUE];
  unlock(words, self);
  return isPresent;
}

export function put(words: Words, self: i32, key: i32, value: i32): i32 {
  if (key === UNUSED) {
    rejectKey();
    return -1;
  }
  lock(words, self);
  const slot = find(words, key);
  let outcome: i32 = -1;
  if (slot !== NONE) {
    outcome = words[slot + STATE] === PRESENT ? 0 : 1;
    words[slot + KEY] = key;
    words[slot + STATE] = PRESENT;
    words[slot + VALUE] = value;
  }
  unlock(words, self);
  return outcome;
}

export function remove(words: Words, self: i32, key: i32): boolean {
  lock(words, self);
  const slot = find(words, key);
  const isPresent = slot !== NONE && words[slot + STATE] === PRESENT;
  if (isPresent) words[slot + STATE] = ABSENT;
  unlock(words, self);
  return isPresent;
}

export default {
  kind: 'map',
  name: 'map-futex',
  title: 'Open addressing under a mutex',
  family: 'locked',
  reads: 'blocking',
  refusals: 'exact',
  progress: 'blocking',
  useWhen: 'simplicity matters most; open-addressing measured faster with several threads',
  restrictions: [
    'every call may wait for the mutex, including reads',
    'a removed key keeps its slot: the capacity counts all keys ever inserted',
    'slow when more than half to three quarters full; in a full table, a search for an absent key visits every slot',
  ],
  sources: [
    { who: 'Knuth', year: 1998, what: 'The art of computer programming, volume 3, section 6.4' },
    { who: 'Drepper', year: 2011, what: 'Futexes are tricky' },
    { who: 'Appleby', year: 2011, what: 'MurmurHash3' },
  ],
  layout: { MASK, SLOTS },
  legend: {
    records: { slot: { at: SLOTS, length: 1 << SLOT_SHIFT, words: { KEY, STATE, VALUE } } },
    values: { KEY: { UNUSED }, STATE: { ABSENT, PRESENT } },
  },
  freeRunning: [],
  tunables: {
    spins: { word: SPINS, default: SPIN_TRIES, min: 0, max: 1000000, what: 'spin iterations before parking' },
  },
  sizeWords: (capacitySlots) => SLOTS + (capacitySlots << SLOT_SHIFT),
  init,
  get,
  put,
  remove,
} satisfies MapSpec;
