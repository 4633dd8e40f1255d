/**
 * A single-producer, single-consumer ring that publishes each item while few are unread, and several at once while the
 * consumer has enough to read.
 *
 * Source: MCRingBuffer (Lee, Bu & Chandranmenon, IPDPS 2010) for publishing an index every k items. Differences: the
 * producer looks at the consumer's progress in every push, and withholds items only behind ENOUGH published ones.
 *
 * Words (each group on its own line):
 *   HEAD      slots below are free again; written by the consumer
 *   TAIL      slots below are filled; written by the producer
 *   HEAD_OWN  next slot to consume; TAIL_SEEN, a copy of TAIL; FREE_AT, the next HEAD; all private to the consumer
 *   TAIL_OWN  next slot to produce; FULL_AT, where the known free slots end; both private to the producer
 *   MASK      capacity - 1; SEVERAL, items per publish; ENOUGH, as above; all constant after init
 *   SLOTS…    the items
 *
 * Why it is fast: V8 compiles an atomic store to an exchange, which costs more than the rest of a push. Here up to
 * SEVERAL items share one. Looking at HEAD costs little: its line moves only when the consumer writes it, once for
 * SEVERAL items and twice more before it runs dry.
 *
 * Visible at once: a program that never has more than ENOUGH / 2 + 1 items in flight needs no `flush`. The consumer
 * publishes its head when it knows of ENOUGH / 2 more items, and when it knows of none. So a producer that has heard,
 * from answers for example, that at most ENOUGH / 2 items are unread finds fewer than ENOUGH between HEAD and TAIL, and
 * publishes. With more items in flight one may stay withheld until the producer's next call: only an atomic store after
 * the slot is written can show it, and that is what this ring saves.
 *
 * Thread contract: one producer, one consumer. Progress: wait-free. Order: FIFO.
 * Liveness: a push that fails publishes everything, and a consumer without a known item has freed every slot, so the two
 * cannot wait for each other.
 * Wrap: HEAD <= HEAD_OWN <= TAIL <= TAIL_OWN <= HEAD + capacity, so 32-bit differences are always exact.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, RingSpec, Words } from '../contract.ts';
import { copyIn, copyOut } from './_copy.ts';

const HEAD: i32 = 0;
const TAIL: i32 = LINE_WORDS;
const HEAD_OWN: i32 = 2 * LINE_WORDS;
const TAIL_SEEN: i32 = 2 * LINE_WORDS + 1;
const FREE_AT: i32 = 2 * LINE_WORDS + 2;
const TAIL_OWN: i32 = 3 * LINE_WORDS;
const FULL_AT: i32 = 3 * LINE_WORDS + 1;
const MASK: i32 = 4 * LINE_WORDS;
const SEVERAL: i32 = 4 * LINE_WORDS + 1;
const ENOUGH: i32 = 4 * LINE_WORDS + 2;
const SLOTS: i32 = 5 * LINE_WORDS;

/** As in spsc-batched: larger values gain nothing. At most a quarter of the ring, so that both sides have work. */
const MOST_SEVERAL: i32 = 128; // [explored as 2]

/** With 32, a consumer that polls often keeps up item by item, each of which then costs a line transfer. */
const MOST_ENOUGH: i32 = 8; // [explored as 4]

export function init(words: Words, capacitySlots: i32, consumers: i32): void {
  const quarter = (capacitySlots + 3) >> 2;
  const half: i32 = quarter << 1;
  // plain: not shared yet
  words[MASK] = (capacitySlots - 1) | 0;
  words[SEVERAL] = MOST_SEVERAL < quarter ? MOST_SEVERAL : quarter;
  words[ENOUGH] = MOST_ENOUGH < half ? MOST_ENOUGH : half;
}

export function tryPush(words: Words, self: i32, value: i32): boolean {
  const tail = words[TAIL_OWN]; // plain: private to the producer, like FULL_AT
  if (tail === words[FULL_AT] && !findRoom(words, tail)) return false;
  const next = (tail + 1) | 0;
  words[SLOTS + (tail & words[MASK])] = value; // plain: published by a store of TAIL; MASK is constant
  words[TAIL_OWN] = next; // plain: private to the producer
  const published = words[TAIL]; // plain: only the producer writes TAIL
  // plain: ENOUGH and SEVERAL are constant. The read of HEAD races with the consumer's store by design, [racy: HEAD]: what
  // the producer knows to have been read is not missed, and anything older only delays the item.
  if (((published - words[HEAD]) | 0) < words[ENOUGH] || ((next - published) | 0) >= words[SEVERAL])
    publish(words, next);
  return true;
}

/** No free slot is known: check HEAD. Publishes everything, or the consumer might never see what it must read first. */
function findRoom(words: Words, tail: i32): boolean {
  // [acquire] the consumer has read the slots below HEAD; pairs with tryPop's and popMany's [release] store of HEAD.
  // LP if full.
  const fullAt = (Atomics.load(words, HEAD) + words[MASK] + 1) | 0; // plain: constant after init
  words[FULL_AT] = fullAt; // plain: private to the producer
  publish(words, tail);
  return fullAt !== tail;
}

function publish(words: Words, tail: i32): void {
  // plain: only the producer writes TAIL
  // LP of all withheld items. [release] publishes them; pairs with tryPop's and popMany's [acquire] load of TAIL.
  if (words[TAIL] !== tail) Atomics.store(words, TAIL, tail);
}

export function flush(words: Words, self: i32): void {
  publish(words, words[TAIL_OWN]); // plain: private to the producer
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  const head = words[HEAD_OWN]; // plain: private to the consumer, like TAIL_SEEN and FREE_AT
  if (head === words[TAIL_SEEN]) {
    // [acquire] sees the slots below TAIL; pairs with publish's [release] store of TAIL. LP if empty.
    const tail = Atomics.load(words, TAIL);
    if (head === tail) return false;
    words[TAIL_SEEN] = tail; // plain: private to the consumer
    words[FREE_AT] = nextFree(words, head, tail); // plain: private to the consumer
  }
  const next = (head + 1) | 0;
  into[at] = words[SLOTS + (head & words[MASK])]; // plain: ordered by the load of TAIL; MASK is constant
  words[HEAD_OWN] = next; // plain: private to the consumer, like FREE_AT and TAIL_SEEN
  if (next === words[FREE_AT]) {
    // [release] frees the slots below; pairs with findRoom's and pushMany's [acquire] load of HEAD.
    Atomics.store(words, HEAD, next);
    words[FREE_AT] = nextFree(words, next, words[TAIL_SEEN]);
  }
  return true;
}

/** The next head to publish: after SEVERAL items, when half of ENOUGH known ones are left, and when none is. */
function nextFree(words: Words, head: i32, tail: i32): i32 {
  const several = words[SEVERAL]; // plain: constant after init, like ENOUGH
  const before = (tail - head - (words[ENOUGH] >> 1)) | 0;
  if (before <= 0) return tail;
  return (head + (before < several ? before : several)) | 0;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  const tail = words[TAIL_OWN]; // plain: private to the producer
  const mask = words[MASK]; // plain: constant after init
  let room: i32 = (words[FULL_AT] - tail) | 0; // plain: private to the producer
  if (room < count) {
    // [acquire] the consumer has read the slots below HEAD; pairs with its [release] stores of HEAD.
    const fullAt = (Atomics.load(words, HEAD) + mask + 1) | 0;
    words[FULL_AT] = fullAt; // plain: private to the producer
    room = (fullAt - tail) | 0;
  }
  const fitting: i32 = room < count ? room : count;
  const n: i32 = fitting > 0 ? fitting : 0;
  copyIn(words, SLOTS, mask, tail, from, at, n); // plain: published below
  words[TAIL_OWN] = (tail + n) | 0; // plain: private to the producer
  publish(words, (tail + n) | 0);
  return n;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  const head = words[HEAD_OWN]; // plain: private to the consumer
  const mask = words[MASK]; // plain: constant after init
  let known: i32 = (words[TAIL_SEEN] - head) | 0; // plain: private to the consumer
  if (known < count) {
    // [acquire] sees the slots below TAIL; pairs with publish's [release] store of TAIL.
    const tail = Atomics.load(words, TAIL);
    words[TAIL_SEEN] = tail; // plain: private to the consumer
    known = (tail - head) | 0;
  }
  if (known <= 0) return 0;
  const fitting: i32 = known < count ? known : count;
  const n: i32 = fitting > 0 ? fitting : 0; // 0: only frees withheld slots
  const next = (head + n) | 0;
  copyOut(words, SLOTS, mask, head, into, at, n); // plain: ordered by the load of TAIL
  words[HEAD_OWN] = next; // plain: private to the consumer, like FREE_AT and TAIL_SEEN
  words[FREE_AT] = nextFree(words, next, words[TAIL_SEEN]);
  // LP. [release] frees the slots below; pairs with findRoom's and pushMany's [acquire] load of HEAD.
  Atomics.store(words, HEAD, next);
  return n;
}

export function size(words: Words): i32 {
  // [relaxed] two loads at different times: the difference is clamped and approximate. Withheld items are not counted,
  // withheld slots are.
  const head = Atomics.load(words, HEAD);
  const filled = (Atomics.load(words, TAIL) - head) | 0; // [relaxed] as above
  const capacity = (words[MASK] + 1) | 0; // plain: constant after init
  return filled < 0 ? 0 : filled > capacity ? capacity : filled;
}

export default {
  kind: 'ring',
  name: 'spsc-adaptive',
  title: 'SPSC ring that batches only under load',
  family: 'spsc',
  producers: 1,
  consumers: 1,
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'separate',
  otherSide: 'cached-index',
  publishes: 'several',
  atOnce: MOST_ENOUGH / 2 + 1,
  refusals: 'exact',
  batches: 'at-once',
  progress: 'wait-free',
  useWhen: 'one thread writes, one reads, and an item may be delayed only behind several unread ones',
  restrictions: [
    'while more than 4 items are unread, a new one may stay invisible until later pushes or flush',
    'the producer reads the consumer’s index in every push to decide whether to publish, and uses a cached copy only to find free slots',
    'up to a quarter of the slots may count as filled until the consumer has popped more items or finds the ring empty',
  ],
  sources: [
    { who: 'Lamport', year: 1983, what: 'Specifying concurrent program modules, TOPLAS 5(2)' },
    { who: 'Lee, Bu & Chandranmenon', year: 2010, what: 'MCRingBuffer, IPDPS' },
  ],
  layout: { HEAD, TAIL, HEAD_OWN, TAIL_SEEN, FREE_AT, TAIL_OWN, FULL_AT, MASK, SEVERAL, ENOUGH, SLOTS },
  freeRunning: ['HEAD', 'TAIL', 'HEAD_OWN', 'TAIL_SEEN', 'FREE_AT', 'TAIL_OWN', 'FULL_AT'],
  sizeWords: (capacitySlots) => SLOTS + capacitySlots,
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  size,
  flush,
} satisfies RingSpec;
