/**
 * Treiber's stack: a list whose first node is replaced by one compare-and-swap.
 *
 * Source: Treiber, "Systems programming: coping with parallelism", IBM RJ 5118, 1986. Differences: bounded; nodes come
 * from a pool, and reference counts prevent ABA (_nodes.ts). The single attempts are in _stack.ts.
 *
 * Words (each group on its own line):
 *   TOP     the node of the newest item, or NONE
 *   POOL…   the number of free slots, and the nodes (_nodes.ts)
 *
 * Thread contract: any number of threads. Order: LIFO.
 * Progress: lock-free. A thread that stops forever takes at most one slot and one node with it.
 * Full and empty: a pop reports empty only if the stack is empty; a push reports full if no slot is free, and other
 * calls may hold some at that time.
 * Wrap and ABA: no tag or counter is compared; see _stack.ts.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, StackSpec, Words } from '../contract.ts';
import { CURSOR, FREE, initPool, LINK, LOST, NODE_WORDS, NODES, NONE, PAYLOAD, poolWords, REFS } from './_nodes.ts';
import { tryCreate, tryLink, tryUnlink } from './_stack.ts';

const TOP: i32 = 0;
const POOL: i32 = LINE_WORDS;

const REFUSED: i32 = -1;

export function init(words: Words, capacitySlots: i32, threads: i32): void {
  initPool(words, POOL, capacitySlots);
}

export function push(words: Words, self: i32, value: i32): i32 {
  let failed: i32 = 0;
  let node = tryCreate(words, POOL, value); // LP if full
  // Ends with a node, or without one; a failure proves that another thread has reserved or freed a slot.
  while (node === LOST) {
    failed = (failed + 1) | 0;
    node = tryCreate(words, POOL, value);
  }
  if (node === NONE) return REFUSED;
  // LP. Ends with success; a failure proves that another thread has pushed or popped.
  while (!tryLink(words, TOP, node)) failed = (failed + 1) | 0;
  return failed;
}

export function pop(words: Words, self: i32, into: Words, at: i32): i32 {
  let failed: i32 = 0;
  let node = tryUnlink(words, TOP, POOL, into, at); // LP
  // Ends with a node, or without one; a failure proves that another thread has pushed or popped.
  while (node === LOST) {
    failed = (failed + 1) | 0;
    node = tryUnlink(words, TOP, POOL, into, at);
  }
  return node === NONE ? REFUSED : failed;
}

export default {
  kind: 'stack',
  name: 'treiber',
  title: "Treiber's stack: a linked list, updated by compare-and-swap",
  family: 'list',
  meets: 'top',
  refusals: 'in-flight',
  progress: 'lock-free',
  useWhen: 'pushes and pops are infrequent, and a preempted thread must not block the others',
  restrictions: [
    'a push may fail while other calls hold slots, either popped and not yet freed or reserved and not yet pushed',
    'every call writes two contended words, the top and the number of free slots',
    'a push searches for a free node: it tries at most two on average, but a single push may try one for each item in the stack',
    'at least two nodes of three words per slot, and at least 1,024 nodes',
    'each paused or killed thread can keep one node from being reused; beyond 512 of them, pushes may fail early',
  ],
  sources: [
    { who: 'Treiber', year: 1986, what: 'Systems programming: coping with parallelism, IBM RJ 5118' },
    {
      who: 'Michael & Scott',
      year: 1995,
      what: 'Correction of a memory management method for lock-free data structures',
    },
  ],
  layout: { TOP, FREE: POOL + FREE, CURSOR: POOL + CURSOR },
  legend: {
    records: {
      node: { at: POOL + NODES, length: NODE_WORDS, words: { REFS, LINK, PAYLOAD } },
    },
    values: { TOP: { NONE }, LINK: { NONE } },
    pointers: ['TOP', 'LINK'],
  },
  freeRunning: [],
  sizeWords: (capacitySlots) => POOL + poolWords(capacitySlots),
  init,
  push,
  pop,
} satisfies StackSpec;
