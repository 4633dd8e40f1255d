/** Bounded queues. */
import type { MessageWay } from './messages.ts';
import type { i32, SubjectSpec, Words } from './subject.ts';

/**
 * A bounded queue of 32-bit items: `src/ringbuf`, kind `ring`.
 *
 * Thread contract: `tryPush`, `pushMany` and `flush` belong to producers, `tryPop` and `popMany` to consumers. If a
 * role has `1` thread, only one thread at a time may act in it. `self` is the caller's number within its role, from 0.
 * No function waits; waiting is the caller's choice (src/atomics/backoff.ts, eventcount.ts).
 */
export interface RingSpec extends SubjectSpec {
  readonly kind: 'ring';
  readonly producers: 1 | 'many';
  readonly consumers: 1 | 'many';
  /** `once`: each item goes to one consumer. `all`: every consumer gets every item. */
  readonly delivery: 'once' | 'all';
  /** `reject`: a push to a full ring fails. `overwrite`: the last value wins (at most one item is in flight). */
  readonly overflow: 'reject' | 'overwrite';
  /** Whether the producer's and the consumer's words share a cache line. */
  readonly indexLines: 'shared' | 'separate';
  /** How a side observes the other: by its index on every call, a cached copy, the slot, or under a lock. */
  readonly otherSide: 'index' | 'cached-index' | 'slot' | 'lock';
  /** Whether every item is published at once, or several together. Freed slots then also return several at a time. */
  readonly publishes: 'each' | 'several';
  /**
   * With `several`: a producer that never has more than this many unread items needs no `flush`. Applies to rings of 16
   * slots or more.
   */
  readonly atOnce?: i32;
  /** `in-flight`: an operation in progress can make another one report full or empty too early. `exact`: it cannot. */
  readonly refusals: 'exact' | 'in-flight';
  /** Whether a batch takes effect atomically or item by item. Either may transfer fewer items than would fit. */
  readonly batches: 'at-once' | 'one-by-one';
  /** The largest capacity, if below 2²⁸. */
  readonly mostSlots?: i32;

  /** Size in words, including padding. `consumers` matters only if `delivery` is `all`. */
  sizeWords(capacitySlots: i32, consumers: i32): i32;
  /**
   * Initialize zeroed words. Call once, from one thread, before sharing. `capacitySlots` is a power of two from 2 to
   * 2²⁸.
   * The words named in `freeRunning` may hold a common start value instead of zero, a multiple of the capacity; tests
   * use it to reach the wrap-around.
   */
  init(words: Words, capacitySlots: i32, consumers: i32): void;
  /** Append one item. `false`: full (see `refusals`). */
  tryPush(words: Words, self: i32, value: i32): boolean;
  /**
   * Remove one item into `into[at]`. `false`: empty, nothing written. `into` may be any words, private ones included.
   */
  tryPop(words: Words, self: i32, into: Words, at: i32): boolean;
  /** Append up to `count` items from `from[at…]`, in order. Returns the number appended. */
  pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32;
  /** Remove up to `count` items into `into[at…]`, in order. Returns the number removed. */
  popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32;
  /** Number of items, from 0 to the capacity; approximate while other threads push or pop. */
  size(words: Words): i32;
  /**
   * Publish the items that `tryPush` has buffered; call it before the producer goes idle. A no-op if `publishes` is
   * `each`, so that one producer loop fits every ring.
   */
  flush(words: Words, self: i32): void;
  /** Present, with the next three, on `ring()`, which waits by itself. Append one item, blocking while the ring is full. */
  blockingPush?(words: Words, self: i32, value: i32): void;
  /** Remove and return one item, blocking while the ring is empty. */
  blockingPop?(words: Words, self: i32): i32;
  /** Append all `count` items, blocking while the ring is full. */
  blockingPushMany?(words: Words, self: i32, from: Words, at: i32, count: i32): void;
  /** As `popMany`, but blocks while the ring is empty. */
  blockingPopMany?(words: Words, self: i32, into: Words, at: i32, count: i32): i32;
  /** Present on a message port and on `ring()`. Passes the items to `onItems` in the event loop, until it returns false. */
  listen?(words: Words, onItems: (items: Words) => boolean): Promise<void>;
  /** Present on a message port, `channel()` and `ring()`: how it carries a program's messages. */
  readonly messages?: MessageWay;
}

/**
 * A ring of variable-length records, written and read in place: `src/ringbuf`, kind `record-ring`.
 *
 * A record is claimed, filled and committed (or aborted); the consumer gets committed records in the order of their
 * claims. Payload positions are word indexes into `words`; lengths are in bytes, from 0 to `maxMessageBytes`.
 */
export interface RecordRingSpec extends SubjectSpec {
  readonly kind: 'record-ring';
  readonly producers: 1 | 'many';
  readonly consumers: 1;

  /** Size in words, including padding. */
  sizeWords(capacityBytes: i32): i32;
  /**
   * Initialize zeroed words. Call once, from one thread, before sharing. `capacityBytes` is a power of two from 64 to
   * 2³⁰.
   */
  init(words: Words, capacityBytes: i32): void;
  /** The longest accepted record, in bytes. */
  maxMessageBytes(words: Words): i32;
  /** Reserve a record. Returns the payload's first word, -1: no room now, or -2: length negative or too long. */
  claim(words: Words, self: i32, lengthBytes: i32): i32;
  /** Publish a claimed record. */
  commit(words: Words, self: i32, payload: i32): void;
  /** Discard a claimed record: the consumer skips it. */
  abort(words: Words, self: i32, payload: i32): void;
  /** The next record's payload, or -1 if there is none. The record stays until `release`. Consumer only. */
  peek(words: Words, self: i32): i32;
  /** Length in bytes of the record that `peek` returned. Consumer only. */
  lengthBytes(words: Words, payload: i32): i32;
  /** Free the record that `peek` returned; an error in JavaScript if there is none. Consumer only. */
  release(words: Words, self: i32): void;
  /** Bytes in use, including headers and padding; approximate while other threads work. */
  size(words: Words): i32;
}
