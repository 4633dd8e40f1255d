/**
 * Treiber's stack with a tag in the heads of its two lists, as a base for seeded bugs (stale-tags.slow.test.ts). It is correct
 * while the tag does not wrap, which no explored program reaches.
 *
 * Words: TOP and FREE (tag << 16 | node; node 0: empty), then a link and an item for each node, from 1.
 */
import type { i32, StackSpec, Words } from '../../src/contract.ts';

const TOP: i32 = 0;
const FREE: i32 = 1;
const NODE: i32 = 0xffff;
/** What removing and adding a node add to the tag. Adding need not change it. */
const TAKE_STEP: i32 = 1;
const PUT_STEP: i32 = 1;

export function init(words: Words, capacitySlots: i32, threads: i32): void {
  for (let node: i32 = 1; node < capacitySlots; node++) words[node << 1] = (node + 1) | 0; // plain: not shared yet
  words[FREE] = 1;
}

function tagged(old: i32, step: i32, node: i32): i32 {
  return (((old >> 16) + step) << 16) | (node & NODE);
}

function take(words: Words, head: i32): i32 {
  const first = Atomics.load(words, head); // [acquire] pairs with put's [release] exchange
  let seen = first;
  // Ends with a node or an empty list; a failure proves that another thread has changed the head.
  while ((seen & NODE) !== 0) {
    const link = Atomics.load(words, (seen & NODE) << 1); // [relaxed] validated by the exchange
    const found = Atomics.compareExchange(words, head, seen, tagged(seen, TAKE_STEP, link)); // [acquire] as the load
    if (found === seen) break;
    seen = found;
  }
  return seen & NODE;
}

function put(words: Words, head: i32, node: i32): void {
  const first = Atomics.load(words, head); // [relaxed] validated by the exchange
  let seen = first;
  // Ends with success; a failure proves that another thread has changed the head.
  while (true) {
    Atomics.store(words, node << 1, seen); // [relaxed] published by the exchange
    const found = Atomics.compareExchange(words, head, seen, tagged(seen, PUT_STEP, node)); // [release] pairs with take
    if (found === seen) return;
    seen = found;
  }
}

export function push(words: Words, self: i32, value: i32): i32 {
  const node = take(words, FREE);
  if (node === 0) return -1;
  words[(node << 1) + 1] = value; // plain: this thread owns the node
  put(words, TOP, node);
  return 0;
}

export function pop(words: Words, self: i32, into: Words, at: i32): i32 {
  const node = take(words, TOP);
  if (node === 0) return -1;
  into[at] = words[(node << 1) + 1]; // plain: this thread owns the node
  put(words, FREE, node);
  return 0;
}

export default {
  kind: 'stack',
  name: 'tagged-treiber',
  title: "Treiber's stack with tags",
  family: 'list',
  meets: 'top',
  refusals: 'in-flight',
  progress: 'lock-free',
  useWhen: 'for tests only',
  restrictions: ['ABA if the tag wraps'],
  sources: [{ who: 'Treiber', year: 1986, what: 'Systems programming: coping with parallelism, IBM RJ 5118' }],
  layout: { TOP, FREE },
  freeRunning: [],
  sizeWords: (capacitySlots) => 2 * (capacitySlots + 1),
  init,
  push,
  pop,
} satisfies StackSpec;
