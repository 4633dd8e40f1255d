/**
 * The npm package ringbuf.js (padenot, MPL-2.0), the best-known ring on SharedArrayBuffer, used as documented.
 *
 * The library keeps its state in its own SharedArrayBuffer; the words only identify the instance. The indices share a
 * line, both are loaded on every call, and positions wrap by `%`. It is fastest with bulk calls: `pushMany` and
 * `popMany` are one library call each, on whole arrays.
 *
 * Thread contract: one producer, one consumer. Progress: wait-free.
 */
import { RingBuffer } from 'ringbuf.js';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, Peer, RingSpec, Words } from '../../src/contract.ts';
import { Attached } from '../ring/_attached.ts';
import { slotsFor } from '../ring/_slots.ts';

const rings = new Attached<RingBuffer>();

const peer: Peer = {
  wraps: 'library-ring',
  differs:
    'publishes with every call, as `spsc-cached` does; `spsc-adaptive` and `spsc-batched` publish several ' +
    'single items at once',
  connect({ capacitySlots, messageBytes = 4 }, ends) {
    const storage = RingBuffer.getStorageForCapacity(slotsFor(capacitySlots, messageBytes), Int32Array);
    return ends.map(() => ({ connection: storage }));
  },
  attach(words, connection) {
    if (words === rings.words) return; // the thread has both roles
    rings.add(words, new RingBuffer(connection as SharedArrayBuffer, Int32Array));
  },
};

/** Two elements for one value: the library copies a whole array with `set`, which is slower than its element loop. */
const scratch = new Int32Array(2);

export function init(words: Words, capacitySlots: i32, consumers: i32): void {} // done by connect

export function tryPush(words: Words, self: i32, value: i32): boolean {
  scratch[0] = value;
  return rings.of(words).push(scratch, 1) === 1;
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  return rings.of(words).pop(into, 1, at) === 1;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  return rings.of(words).push(whole(from, at, count));
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  return rings.of(words).pop(whole(into, at, count));
}

/**
 * The range as a separate array, which the library copies with `set`; it copies part of an array element by element.
 * The last view is cached, so a caller that always sends from the same place creates it only once, as the library's
 * users do.
 */
function whole(words: Words, at: i32, count: i32): Words {
  if (words === viewed && at === viewedAt && count === view.length) return view;
  viewed = words;
  viewedAt = at;
  view = words.subarray(at, at + count);
  return view;
}

let viewed: Words | undefined;
let viewedAt = 0;
let view: Words = new Int32Array(0);

export function flush(words: Words, self: i32): void {} // every push is published at once

export function size(words: Words): i32 {
  return rings.of(words).availableRead();
}

export default {
  kind: 'ring',
  name: 'ringbuf-js',
  title: 'The npm package ringbuf.js 0.4.0',
  family: 'peer',
  producers: 1,
  consumers: 1,
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'shared',
  otherSide: 'index',
  publishes: 'each',
  refusals: 'exact',
  batches: 'at-once',
  progress: 'wait-free',
  useWhen: 'a program already uses ringbuf.js',
  restrictions: [],
  sources: [{ who: 'Adenot', year: 2024, what: 'ringbuf.js 0.4.0, npm', url: 'https://github.com/padenot/ringbuf.js' }],
  layout: {},
  freeRunning: [],
  backends: ['js'],
  peer,
  sizeWords: () => LINE_WORDS,
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  flush,
  size,
} satisfies RingSpec;
