/**
 * The connection between a pool and one of its threads: a ring in each direction, and a port for what is not small.
 *
 * Every message has a record in the ring, also if its value is posted, so the path never changes the order. A small value
 * wakes the receiver through its event. A posted one follows its record and is the wake-up itself, which saves a second.
 *
 * The pool's messages are numbered by tickets. Whoever first claims a ticket owns the message: the thread, to act on it,
 * or the pool, to withdraw it. So no task runs twice. The thread replies exactly once to each message, in order, also to
 * a withdrawn one, and the pool has at most MAX_UNANSWERED on their way. Room is reserved for that many short
 * records, so neither ring is ever full.
 *
 * These are not two channels, whose waiting calls wake up ten times a second to look for dead threads: a pool gets the
 * exit events of its own.
 */
import type { MessagePort, Transferable } from 'node:worker_threads';
import { createRing } from '../../arena.ts';
import type { i32, Words } from '../../contract.ts';
import spscBytes, { claim, commit, lengthBytes, peek, release, size } from '../../ringbuf/spsc-bytes.ts';
import { allocateWords } from '../memory/blocks.ts';
import { type RecordMemory, recordMemoryOf } from '../values/encoding.ts';
import { isAwaited } from '../waiting/event.ts';
import { polling, signal } from '../waiting/spin.ts';
import { ValuePort } from './pool-port.ts';
import { byteLengthOf, MAX_VALUE_BYTES, NUMBER_BYTES, readValue, writeValue } from './pool-records.ts';
import { type Parcel, Posted, postedOf } from './pool-values.ts';
import { createEvent, EVENT } from './pool-waiter.ts';

/** A power of two, so that tickets may wrap. */
export const MAX_UNANSWERED = 1024; // [explored as 2]

/** Few enough that the other side is still polling when the next batch arrives. */
const MAX_HELD = 64;
const MAX_HELD_BYTES = 2 ** 15;

/** A record is a header word and a value. Without a value, it stands for the next one at the port. */
const HEADER_BYTES = 4;
/** The ring's own header and rounding. */
const OVERHEAD_BYTES = 14;
const RING_BYTES = 2 ** 18;
/** Above this, all values but numbers are posted. The rest takes one such value, and the padding at the end. */
const MAX_FILL_BYTES =
  RING_BYTES - (MAX_UNANSWERED + 2) * (OVERHEAD_BYTES + HEADER_BYTES + NUMBER_BYTES) - 2 * MAX_VALUE_BYTES;
/** The pool sends no more while its unanswered values take so many bytes, which leaves room for replies of their size. */
export const MAX_UNANSWERED_BYTES = MAX_FILL_BYTES - 2 * MAX_VALUE_BYTES;

/** The header of a message whose value could not be cloned. */
export const VOID: i32 = -1;

/** What one side has of a link, besides its port. */
export interface LinkEnd {
  readonly incoming: Words;
  readonly outgoing: Words;
  /** Signalled after each small message to this side, and to the other side. */
  readonly event: Words;
  readonly peerEvent: Words;
  /** For each ticket modulo their number, the last one that was claimed. */
  readonly claimed: Words;
}

/** @param poolEvent - shared by all threads of the pool, which waits for any of them. */
export function createLink(poolEvent: Words): [pool: LinkEnd, thread: LinkEnd] {
  const [requests, replies] = [createRing(spscBytes, RING_BYTES), createRing(spscBytes, RING_BYTES)];
  const threadEvent = createEvent();
  const claimed = allocateWords(MAX_UNANSWERED);
  for (let at = 0; at < MAX_UNANSWERED; at++) claimed[at] = at - MAX_UNANSWERED; // plain: not shared yet
  return [
    { incoming: replies, outgoing: requests, event: poolEvent, peerEvent: threadEvent, claimed },
    { incoming: requests, outgoing: replies, event: threadEvent, peerEvent: poolEvent, claimed },
  ];
}

export class Link {
  /** Of the message that was received last. */
  header: i32 = 0;
  /** The web streams that it has transferred. */
  streams: readonly Transferable[] | undefined;
  readonly port: ValuePort;
  readonly #end: LinkEnd;
  readonly #incoming: RecordMemory;
  readonly #outgoing: RecordMemory;
  /** The first of the records that are held back, whose open claim hides the others, their number and their size. */
  #firstHeld: i32 = 0;
  #held = 0;
  #heldBytes = 0;
  /** The size of the outgoing records that may be unread. Loading the ring's size would move a cache line for each. */
  #fillBytes = 0;
  /** The next incoming record; -1: none was found yet. */
  #found: i32 = -1;
  /** The number of records that stand for a posted value. */
  #postCount = 0;
  /** Whether the last of them is published, and its value may be missing. */
  #isPosting = false;

  /** @param onArrival - is called when a posted value has arrived through the event loop. */
  constructor(end: LinkEnd, port: MessagePort, onArrival: () => void) {
    this.#end = end;
    this.port = new ValuePort(port, onArrival);
    this.#incoming = recordMemoryOf(end.incoming);
    this.#outgoing = recordMemoryOf(end.outgoing);
  }

  get hasMessage(): boolean {
    const { incoming } = this.#end;
    if (this.#found < 0) this.#found = peek(incoming, 0);
    const at = this.#found;
    return at >= 0 && (lengthBytes(incoming, at) > HEADER_BYTES || this.port.hasArrival);
  }

  /**
   * If the value cannot be cloned, it throws and sends a VOID message.
   *
   * @param mayHold - the message may wait for further ones until the next microtask: a batch moves fewer cache lines.
   */
  send(header: i32, parcel: Parcel, mayHold = false): void {
    const { outgoing } = this.#end;
    const isSmall = typeof parcel === 'number' || (!(parcel instanceof Posted) && this.#hasRoom());
    const posted = isSmall ? undefined : postedOf(parcel);
    const recordBytes = HEADER_BYTES + (isSmall ? byteLengthOf(parcel) : 0);
    const at = claim(outgoing, 0, recordBytes);
    this.#heldBytes += recordBytes + OVERHEAD_BYTES;
    this.#fillBytes = Math.min(this.#fillBytes + recordBytes + OVERHEAD_BYTES, RING_BYTES);
    outgoing[at] = header; // plain: published by commit
    if (isSmall) writeValue(this.#outgoing, 4 * at + HEADER_BYTES, parcel);
    if (this.#held++ === 0) this.#firstHeld = at;
    else commit(outgoing, 0, at);
    if (posted) {
      if (this.#publish()) polling.hasWoken = true; // no signal: the posted value, or VOID, wakes the other side
      this.#post(posted);
    } else if (!mayHold || this.#held === MAX_HELD || this.#heldBytes > MAX_HELD_BYTES) this.#flush();
    else if (this.#held === 1) void Promise.resolve().then(this.#flush);
  }

  /** After a `vm` timeout or Ctrl-C has interrupted `send`. Returns whether that was during the copy, which it can repair. */
  repairPost(): boolean {
    if (!this.#isPosting) return false;
    this.port.fillUpTo(this.#postCount);
    this.#isPosting = false;
    return true;
  }

  /** Takes the message that `hasMessage` has found, and returns its value. Throws if that cannot be deserialized. */
  receive(): unknown {
    const { incoming } = this.#end;
    const at = this.#found;
    this.#found = -1;
    this.streams = undefined;
    const valueBytes = lengthBytes(incoming, at) - HEADER_BYTES;
    this.header = incoming[at]; // plain: ordered by peek
    try {
      if (valueBytes > 0) return readValue(this.#incoming, 4 * at + HEADER_BYTES, valueBytes);
    } finally {
      release(incoming, 0); // also if a typed array cannot be allocated
    }
    const arrival = this.port.take();
    if (arrival === 'void') {
      this.header = VOID;
      return undefined;
    }
    if ('error' in arrival) throw arrival.error;
    this.streams = arrival.notes?.streams;
    return arrival.value;
  }

  /** Returns whether the caller now owns the message. The first ticket is 0; the thread must try to claim each. */
  claim(ticket: i32): boolean {
    const earlier = (ticket - MAX_UNANSWERED) | 0;
    // [relaxed] pairs with the other side's claim; the data travels in the ring
    return Atomics.compareExchange(this.#end.claimed, ticket & (MAX_UNANSWERED - 1), earlier, ticket) === earlier;
  }

  #post(posted: Posted): void {
    this.#postCount++;
    this.#isPosting = true;
    try {
      this.port.post(posted);
    } finally {
      this.#isPosting = false; // An interruption skips this.
    }
  }

  #hasRoom(): boolean {
    if (this.#fillBytes > MAX_FILL_BYTES) this.#fillBytes = size(this.#end.outgoing) + this.#heldBytes;
    return this.#fillBytes <= MAX_FILL_BYTES;
  }

  readonly #flush = (): void => {
    if (this.#held > 0 && this.#publish()) signal(this.#end.peerEvent, EVENT);
  };

  /** Returns whether the other side is asleep. */
  #publish(): boolean {
    commit(this.#end.outgoing, 0, this.#firstHeld);
    this.#held = this.#heldBytes = 0;
    return isAwaited(this.#end.peerEvent, EVENT);
  }
}
