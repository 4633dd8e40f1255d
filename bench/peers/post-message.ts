/**
 * A MessageChannel: what Node offers without shared memory. The pops read it synchronously, `listen` in the event loop.
 *
 * `tryPush` posts a number, `pushMany` one Int32Array with a copy of the items, so that batching helps. A port's queue
 * is unbounded: the producer stops when the number of items in flight reaches the capacity, and the consumer reports
 * the items that it has received through shared memory, once per call.
 *
 * Words (each group on its own line):
 *   SENT       items posted; written by the producer           RECEIVED_SEEN  the producer's copy of RECEIVED
 *   RECEIVED   items received; written by the consumer         CAPACITY       in slots; constant after init
 *
 * Thread contract: one producer, one consumer. Progress: blocking (the port's queue is locked).
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { copyWords } from '../../src/atomics/copy.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { End, i32, Peer, RingSpec, Words } from '../../src/contract.ts';
import { listenOnPorts, posted } from '../messages/posted.ts';

const SENT: i32 = 0;
const RECEIVED_SEEN: i32 = 1;
const RECEIVED: i32 = LINE_WORDS;
const CAPACITY: i32 = 2 * LINE_WORDS;

/** A shorter array is cheaper to reuse and clone than to allocate and transfer. */
const MIN_TRANSFERRED = 1024;
let outgoing: Words = new Int32Array(0);

/** One thread's part of an instance. */
interface Ends {
  words: Words | null;
  producer: MessagePort | null;
  consumer: MessagePort | null;
  /** The last received batch, possibly used up in part. */
  batch: Int32Array;
  /** Items of `batch` that are used up. */
  used: number;
}

/** The two instances that this thread attached last: in the measured path, a comparison is cheaper than a map. */
let first: Ends = noEnds(null);
let second: Ends = first;

function noEnds(words: Words | null): Ends {
  return { words, producer: null, consumer: null, batch: new Int32Array(0), used: 0 };
}

function endsOf(words: Words): Ends {
  return words === first.words ? first : second;
}

const peer: Peer = {
  wraps: 'message-port',
  isolation: 'subject', // once a thread has transferred a buffer, V8 checks its typed arrays for detachment
  differs:
    'posts one message per call: a single number, or a batch as one array. ' +
    '[Larger arrays](results.md#beside-other-libraries) reduce the cost per item further',
  connect(_params, ends) {
    const { port1, port2 } = new MessageChannel();
    return ends.map((end) => {
      const port = end === 'producer' ? port1 : port2;
      return { connection: { end, port }, transfer: [port] };
    });
  },
  attach(words, connection) {
    // A thread with both roles attaches twice.
    if (first.words !== words) {
      second = first;
      first = noEnds(words);
    }
    const { end, port } = connection as { end: End; port: MessagePort };
    first[end] = port;
  },
};

export function init(words: Words, capacitySlots: i32, consumers: i32): void {
  words[CAPACITY] = capacitySlots; // plain: not shared yet
}

export function tryPush(words: Words, self: i32, value: i32): boolean {
  if (free(words, 1) < 1) return false;
  endsOf(words).producer!.postMessage(value);
  words[SENT] = (words[SENT] + 1) | 0; // plain: private to the producer; `size` in another thread may see an old value
  return true;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  const room = free(words, count);
  const n = room < count ? room : count;
  if (n === 0) return 0;
  const port = endsOf(words).producer!;
  if (n >= MIN_TRANSFERRED) {
    const items = from.slice(at, at + n); // a private copy, which is transferred, not copied again
    port.postMessage(items, [items.buffer]);
  } else {
    if (outgoing.length !== n) outgoing = new Int32Array(n);
    copyWords(outgoing, 0, from, at, n);
    port.postMessage(outgoing);
  }
  words[SENT] = (words[SENT] + n) | 0; // plain: as in tryPush
  return n;
}

/** Number of free slots, at least; checks RECEIVED only if its copy shows fewer than `wanted`. */
function free(words: Words, wanted: i32): i32 {
  // plain: constant, and private to the producer
  const promised = (words[CAPACITY] - ((words[SENT] - words[RECEIVED_SEEN]) | 0)) | 0;
  if (promised >= wanted) return promised;
  // [relaxed] a count; the items themselves go through the port.
  words[RECEIVED_SEEN] = Atomics.load(words, RECEIVED);
  return (words[CAPACITY] - ((words[SENT] - words[RECEIVED_SEEN]) | 0)) | 0;
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  return popMany(words, self, into, at, 1) === 1;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  const ends = endsOf(words);
  let n = 0;
  while (n < count) {
    if (ends.used < ends.batch.length) {
      const taken = Math.min(count - n, ends.batch.length - ends.used);
      copyWords(into, at + n, ends.batch, ends.used, taken);
      ends.used += taken;
      n += taken;
      continue;
    }
    const received = receiveMessageOnPort(ends.consumer!) as { message: number | Int32Array } | undefined;
    if (received === undefined) break;
    if (typeof received.message === 'number') {
      into[at + n] = received.message;
      n++;
    } else {
      ends.batch = received.message;
      ends.used = 0;
    }
  }
  // [relaxed] a count; plain: only the consumer writes RECEIVED.
  if (n > 0) Atomics.store(words, RECEIVED, (words[RECEIVED] + n) | 0);
  return n;
}

export function listen(words: Words, onItems: (items: Words) => boolean): Promise<void> {
  const single = new Int32Array(1);
  return listenOnPorts([endsOf(words).consumer!], (message) => {
    if (typeof message === 'number') single[0] = message;
    const items = typeof message === 'number' ? single : (message as Int32Array);
    Atomics.store(words, RECEIVED, (words[RECEIVED] + items.length) | 0); // [relaxed] as in popMany
    return onItems(items);
  });
}

export function flush(words: Words, self: i32): void {} // every push is published at once

export function size(words: Words): i32 {
  // [relaxed] two loads at different times: the difference is clamped and approximate.
  const received = Atomics.load(words, RECEIVED);
  const inside = (Atomics.load(words, SENT) - received) | 0; // [relaxed] as above
  return Math.min(Math.max(inside, 0), words[CAPACITY]); // plain: constant after init
}

export default {
  kind: 'ring',
  name: 'post-message',
  title: 'postMessage over a MessageChannel',
  family: 'peer',
  producers: 1,
  consumers: 1,
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'separate',
  otherSide: 'cached-index',
  publishes: 'each',
  refusals: 'exact',
  batches: 'one-by-one',
  progress: 'blocking',
  useWhen: 'values are objects, or memory cannot be shared',
  restrictions: [
    'a port is unbounded and has no indices: the lab adds a shared counter that limits the items in flight',
    'a batch is sent as one message, which stays in memory until it is used up; receiving is not atomic across messages',
  ],
  sources: [
    {
      who: 'Node.js contributors',
      year: 2026,
      what: 'worker_threads: MessageChannel, receiveMessageOnPort',
      url: 'https://nodejs.org/api/worker_threads.html',
    },
  ],
  layout: { SENT, RECEIVED_SEEN, RECEIVED, CAPACITY },
  freeRunning: ['SENT', 'RECEIVED_SEEN', 'RECEIVED'],
  backends: ['js'],
  peer,
  sizeWords: () => 3 * LINE_WORDS,
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  listen,
  messages: posted,
  flush,
  size,
} satisfies RingSpec;
