/**
 * A bounded FIFO queue of 32-bit integers from one producer thread to one consumer thread. All its state is in `words`,
 * which both threads share. The handout has the specification.
 */
import { LINE_WORDS } from '../../../../src/atomics/layout.ts';
import type { i32, RingSpec, Words } from '../../../../src/contract.ts';

// #omit Your constants, as in `const NAME: i32 = 2 * LINE_WORDS;`, and helper functions go here.
// The indices count items and wrap around; item i is in slot i & (CAPACITY - 1).
/** Items popped; written by the consumer. */
const HEAD: i32 = 0;
/** Items pushed; written by the producer. */
const TAIL: i32 = LINE_WORDS;
/** Constant after init, so plain reads are safe. */
const CAPACITY: i32 = 2 * LINE_WORDS;
const SLOTS: i32 = 3 * LINE_WORDS;
// #end

/** How many words a ring for `capacity` items needs. `capacity` is a power of two from 2 to 65,536. */
export function sizeWords(capacity: i32): i32 {
  // #hole return the size of your memory layout
  return (SLOTS + capacity) | 0;
  // #end
}

/** Makes zeroed words an empty ring. Runs once, before the words are shared. `consumers` is always 1. */
export function init(words: Words, capacity: i32, consumers: i32): void {
  // #hole initialize the ring
  words[CAPACITY] = capacity; // plain: not shared yet
  // #end
}

/** The producer appends `value`. `false`: the ring is full. `self` is always 0. */
export function tryPush(words: Words, self: i32, value: i32): boolean {
  // #hole append the value, or return false
  const capacity = words[CAPACITY];
  const tail = words[TAIL]; // plain: only the producer writes it
  // [acquire] the slots below HEAD have been read; pairs with tryPop's store
  if (((tail - Atomics.load(words, HEAD)) | 0) === capacity) return false;
  words[SLOTS + (tail & (capacity - 1))] = value; // plain: published by the store below
  Atomics.store(words, TAIL, (tail + 1) | 0); // [release] pairs with tryPop's load
  return true;
  // #end
}

/** The consumer moves the oldest item to `into[at]`. `false`: the ring is empty. `self` is always 0. */
export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  // #hole remove the oldest item, or return false
  const head = words[HEAD]; // plain: only the consumer writes it
  if (head === Atomics.load(words, TAIL)) return false; // [acquire] pairs with tryPush's store
  into[at] = words[SLOTS + (head & (words[CAPACITY] - 1))]; // plain: ordered by the load of TAIL
  Atomics.store(words, HEAD, (head + 1) | 0); // [release] frees the slot; pairs with tryPush's load
  return true;
  // #end
}

/** The number of items. Called only while no thread pushes or pops. */
export function size(words: Words): i32 {
  // #hole return the number of items
  return (words[TAIL] - words[HEAD]) | 0; // plain: no thread writes now
  // #end
}

// The rest connects your ring to the grader and the labs. Apart from `layout`, leave it as it is.

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  let pushed: i32 = 0;
  while (pushed < count && tryPush(words, self, from[at + pushed])) pushed = (pushed + 1) | 0;
  return pushed;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  let popped: i32 = 0;
  while (popped < count && tryPop(words, self, into, (at + popped) | 0)) popped = (popped + 1) | 0;
  return popped;
}

export function flush(words: Words, self: i32): void {
  // tryPush has published every item already.
}

export default {
  layout: {
    // #omit Traces name words after your constants. If they miss one, list it here, as in `FIRST, SECOND,`.
    HEAD,
    TAIL,
    CAPACITY,
    SLOTS,
    // #end
  },
  kind: 'ring',
  name: '1.1-spsc-ring',
  title: 'Your ring of exercise 1.1',
  family: 'exercise',
  producers: 1,
  consumers: 1,
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'separate',
  otherSide: 'slot', // whatever your design: the lab then assumes nothing about its indices
  publishes: 'each',
  refusals: 'exact',
  batches: 'one-by-one',
  mostSlots: 65_536,
  progress: 'wait-free',
  useWhen: 'for teaching and comparison only',
  restrictions: ['size is exact only while no thread pushes or pops'],
  sources: [{ who: 'crosscore', year: 2026, what: 'exercise 1.1' }],
  freeRunning: [],
  sizeWords,
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  flush,
  size,
} satisfies RingSpec;
