/**
 * The queue of Michael and Scott, bounded: a list with a dummy node at the front. A push sets the last link by one
 * compare-and-swap; then any thread may advance TAIL.
 *
 * Source: Michael & Scott, "Simple, fast, and practical non-blocking and blocking concurrent queue algorithms", PODC
 * 1996, figure 1. Differences: bounded, with nodes from a pool; reference counts prevent ABA instead of tags
 * (_nodes.ts); a batch is linked as a chain by one exchange, and removed by one; its producer advances TAIL to the end
 * of it.
 *
 * Words (each group on its own line):
 *   HEAD      the dummy: the node before the oldest item
 *   TAIL      the last node, or an earlier one while a push is in progress
 *   CAPACITY  slots; constant after init
 *   POOL…     the number of free slots, and the nodes (_nodes.ts). The dummy takes no slot
 * HEAD never passes TAIL, so TAIL's node is in the queue.
 *
 * Thread contract: any number of producers and consumers. Order: FIFO.
 * Progress: lock-free: a thread that finds TAIL lagging advances it itself. A thread that stops forever takes at most
 * the slots and nodes of one call with it, and the node that it protects.
 * Full and empty: a pop reports empty only if the queue is empty; a push reports full if no slot is free, and other
 * calls may hold some at that time.
 * Wrap and ABA: no tag or counter is compared. Each exchange expects a node that the thread protects, or changes the
 * link of one. HEAD and TAIL never return to a protected node, and its link changes only once, from NONE. A pop reads
 * the nodes after the dummy unprotected, and uses what it read only if HEAD has not moved, so that none was removed.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, RingSpec, Words } from '../contract.ts';
import {
  allocate,
  CURSOR,
  FREE,
  freeSlots,
  initPool,
  LINK,
  LOST,
  NODE_WORDS,
  NODES,
  NONE,
  PAYLOAD,
  poolWords,
  protect,
  REFS,
  release,
  tryReserve,
} from './_nodes.ts';

const HEAD: i32 = 0;
const TAIL: i32 = LINE_WORDS;
const CAPACITY: i32 = 2 * LINE_WORDS;
const POOL: i32 = 3 * LINE_WORDS;

export function init(words: Words, capacitySlots: i32, consumers: i32): void {
  initPool(words, POOL, capacitySlots);
  const dummy = allocate(words, POOL);
  words[HEAD] = dummy; // plain: not shared yet, as all words here
  words[TAIL] = dummy;
  words[CAPACITY] = capacitySlots;
}

export function tryPush(words: Words, self: i32, value: i32): boolean {
  if (reserve(words, 1) === 0) return false; // LP if full
  const node = create(words, value);
  if (node === NONE) freeSlots(words, POOL, 1);
  else append(words, node, node);
  return node !== NONE;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  const reserved = count > 0 ? reserve(words, count) : 0; // LP if full
  let n: i32 = 0;
  let first: i32 = NONE;
  let last: i32 = NONE;
  // Ends when all reserved slots have a node, or no node is free.
  while (n < reserved) {
    const node = create(words, from[at + n]);
    if (node === NONE) {
      freeSlots(words, POOL, (reserved - n) | 0);
      break;
    }
    if (n === 0) first = node;
    else Atomics.store(words, last + LINK, node); // [relaxed] as in create
    last = node;
    n = (n + 1) | 0;
  }
  if (n > 0) append(words, first, last);
  return n;
}

/** Reserve up to `count` slots. Returns their number. */
function reserve(words: Words, count: i32): i32 {
  // Ends with slots, or without any; a failure proves that another thread has reserved or freed some.
  while (true) {
    const reserved = tryReserve(words, POOL, count);
    if (reserved !== LOST) return reserved;
  }
}

/** A new node with an item and no successor, or NONE if no node is free. */
function create(words: Words, value: i32): i32 {
  const node = allocate(words, POOL);
  if (node === NONE) return NONE;
  // [relaxed] both atomic, since a slow pop may still read them from the node's last use, and then discards them.
  // append's [release] exchange publishes them.
  Atomics.store(words, node + PAYLOAD, value);
  Atomics.store(words, node + LINK, NONE);
  return node;
}

/** Link the chain from `first` to `last` after the last node. Returns once TAIL has reached its end. */
function append(words: Words, first: i32, last: i32): void {
  let isLinked = false;
  let isDone = false;
  // Ends when the chain is linked and TAIL has reached the end; each retry means that another producer has linked a
  // node, or that TAIL has advanced.
  while (!isDone) {
    const tail = protect(words, TAIL);
    if (tail === LOST) continue;
    // [acquire] both see the next node; they pair with this exchange in another thread. The exchange is the LP: [release]
    // publishes the chain with its items. Success: the node had no successor, so it was the queue's last.
    const next = isLinked ? Atomics.load(words, tail + LINK) : Atomics.compareExchange(words, tail + LINK, NONE, first);
    if (next !== NONE) moveTail(words, tail, next);
    else if (isLinked) isDone = true;
    else {
      isLinked = true;
      // If TAIL has changed, another thread has found `first` linked there and advanced TAIL to it.
      isDone = moveTail(words, tail, last) || first === last;
    }
    release(words, tail, 1);
  }
}

/** Advance TAIL from `tail`, which the caller protects, to a later node. `false`: another thread has advanced it. */
function moveTail(words: Words, tail: i32, node: i32): boolean {
  // [release] the node is in the queue; pairs with the [acquire] loads of TAIL. Success: TAIL has not left `tail`, so
  // HEAD has not passed it, and no later node has been removed.
  return Atomics.compareExchange(words, TAIL, tail, node) === tail;
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  return popMany(words, self, into, at, 1) === 1;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  const capacity = words[CAPACITY]; // plain: constant after init
  const most = count < capacity ? count : capacity;
  // Ends with items or an empty queue; each retry means that another consumer has advanced HEAD, or that TAIL was
  // lagging.
  while (most > 0) {
    const dummy = protect(words, HEAD);
    if (dummy === LOST) continue;
    const n = tryRemove(words, dummy, into, at, most);
    // After a success the queue's reference to the old dummy is dropped as well.
    release(words, dummy, n > 0 ? 2 : 1);
    if (n > 0) freeSlots(words, POOL, n);
    if (n !== LOST) return n;
  }
  return 0;
}

/** One attempt to pop up to `most` items after `dummy`, which the caller protects. Returns their number, or LOST. */
function tryRemove(words: Words, dummy: i32, into: Words, at: i32, most: i32): i32 {
  // [acquire] sees the item; pairs with append's [release] exchange. LP if there is none: HEAD cannot have left a node
  // without a successor.
  const first = Atomics.load(words, dummy + LINK);
  if (first === NONE) return 0;
  // [acquire] loaded after HEAD, so it is not before it; pairs with moveTail's [release] exchange
  const tail = Atomics.load(words, TAIL);
  if (tail === dummy) {
    moveTail(words, dummy, first);
    return LOST;
  }
  let last = first;
  let n: i32 = 1;
  // Ends after `most` steps. If another consumer has advanced HEAD, these nodes may have been reused, and TAIL's node
  // may not follow.
  while (n < most && last !== tail) {
    last = Atomics.load(words, last + LINK); // [acquire] sees the item, as above
    if (last === NONE) return LOST;
    n = (n + 1) | 0;
  }
  // [relaxed] before the exchange: after it, this node is the new dummy, which another pop may release.
  const youngest = Atomics.load(words, last + PAYLOAD);
  // LP. [release] passes on what this thread has seen of `last`; pairs with protect's [acquire] load of HEAD. Success:
  // nothing was removed since `dummy` was protected, so this thread now owns the nodes before `last`.
  if (Atomics.compareExchange(words, HEAD, dummy, last) !== dummy) return LOST;
  into[at + n - 1] = youngest;
  takeOut(words, first, into, at, (n - 1) | 0);
  return n;
}

/** Take the items of `count` removed nodes from `first` on, and release the nodes. */
function takeOut(words: Words, first: i32, into: Words, at: i32, count: i32): void {
  let node = first;
  for (let i: i32 = 0; i < count; i++) {
    into[at + i] = words[node + PAYLOAD]; // plain: this thread owns the nodes; ordered by the loads of their links
    const next = Atomics.load(words, node + LINK); // [relaxed] constant by now, but a slow push may still try to set it
    release(words, node, 1);
    node = next;
  }
}

/** Unless the queue is empty, this includes the slots that calls in progress, or killed ones, hold. */
export function size(words: Words): i32 {
  // [relaxed] loads at different times: approximate
  if (Atomics.load(words, HEAD) === Atomics.load(words, TAIL)) return 0;
  return (words[CAPACITY] - Atomics.load(words, POOL + FREE)) | 0; // plain: constant after init; [relaxed] as above
}

export function flush(words: Words, self: i32): void {} // every push is published at once

export default {
  kind: 'ring',
  name: 'ms-queue',
  title: "Michael and Scott's queue: a lock-free linked list",
  family: 'list',
  producers: 'many',
  consumers: 'many',
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'separate',
  otherSide: 'slot',
  publishes: 'each',
  refusals: 'in-flight',
  batches: 'at-once',
  mostSlots: 32768,
  progress: 'lock-free',
  useWhen: 'several threads write, several read, and a preempted thread must not block the others',
  restrictions: [
    'at most 32,768 slots',
    'two nodes of three words per slot, and at least 1,024 nodes',
    'every push and pop also updates a contended counter of free slots, and even a pop that finds nothing writes a reference count',
    'a push may fail while other calls hold slots, either popped and not yet freed or reserved and not yet linked',
    'each paused or killed thread can keep one node from being reused; beyond 511 of them, pushes may fail early',
    'the slots that a killed thread held are lost, and count towards the size unless the queue is empty',
  ],
  sources: [
    {
      who: 'Michael & Scott',
      year: 1996,
      what: 'Simple, fast, and practical non-blocking and blocking concurrent queue algorithms, PODC',
    },
    {
      who: 'Michael & Scott',
      year: 1995,
      what: 'Correction of a memory management method for lock-free data structures',
    },
  ],
  layout: { HEAD, TAIL, CAPACITY, FREE: POOL + FREE, CURSOR: POOL + CURSOR },
  legend: {
    records: {
      node: { at: POOL + NODES, length: NODE_WORDS, words: { REFS, LINK, PAYLOAD } },
    },
    values: { LINK: { NONE } },
    pointers: ['HEAD', 'TAIL', 'LINK'],
  },
  freeRunning: [],
  sizeWords: (capacitySlots) => POOL + poolWords(capacitySlots),
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  size,
  flush,
} satisfies RingSpec;
