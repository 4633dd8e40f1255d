/**
 * One direction between two nodes: a ring in shared memory (src/ringbuf/spsc-bytes.ts).
 *
 * The sender writes a message as JSON into the ring, in several records if it is long, then signals the receiver's bell,
 * an eventcount on which that thread sleeps while all its rings are empty. What finds no room waits in the sender's own
 * memory and follows when the receiver has read: sending never blocks, so two nodes that send to each other cannot either.
 */
import { StringDecoder } from 'node:string_decoder';
import { cancelWait, prepareWait, signal } from '../../atomics/eventcount.ts';
import { parkFor } from '../../atomics/wait.ts';
import type { Words } from '../../contract.ts';
import spscBytes, { claim, commit, init, lengthBytes, peek, release } from '../../ringbuf/spsc-bytes.ts';
import { timed } from './stopwatch.ts';

const CAPACITY_BYTES = 2 ** 16;
export const LINK_WORDS = spscBytes.sizeWords(CAPACITY_BYTES);

/** Prepares zeroed words; call it before any thread uses them. */
export function initLink(ring: Words): void {
  init(ring, CAPACITY_BYTES);
}

/** The first word of a record: does the message end here? */
const FLAG_BYTES = 4;
const MOST_PIECE_BYTES = CAPACITY_BYTES / 8 - FLAG_BYTES;

/** Waiting messages of one link may take this much of the sender's memory. */
const MOST_WAITING_BYTES = 2 ** 26;

export class Outbox {
  readonly #to: string;
  readonly #ring: Words;
  readonly #bytes: Buffer;
  readonly #bell: Words;
  /** A queue of two stacks: the next message is the last one here, or else the first of `#later`. */
  #next: Buffer[] = [];
  #later: Buffer[] = [];
  #waitingBytes = 0;

  constructor(to: string, ring: Words, bell: Words) {
    this.#to = to;
    this.#ring = ring;
    this.#bytes = Buffer.from(ring.buffer, ring.byteOffset, ring.byteLength);
    this.#bell = bell;
  }

  /** @throws RangeError if the receiver is too far behind. */
  send(content: unknown): void {
    const text = timed('json', JSON.stringify, content);
    if (this.#waitingBytes === 0 && this.#tryWrite(text)) return;
    const message = Buffer.from(text);
    this.#later.push(message);
    this.#waitingBytes += message.length;
    if (!this.flush() && this.#waitingBytes > MOST_WAITING_BYTES)
      throw new RangeError(
        `More than ${MOST_WAITING_BYTES / 2 ** 20} MiB of messages are queued for ${this.#to}. Send less, or wait for replies.`,
      );
  }

  /** Moves waiting messages into the ring. `false`: some still wait. */
  flush(): boolean {
    while (this.#waitingBytes > 0) {
      if (this.#next.length === 0) [this.#next, this.#later] = [this.#later.reverse(), []];
      const message = this.#next[this.#next.length - 1];
      const piece = message.subarray(0, MOST_PIECE_BYTES);
      const payload = claim(this.#ring, 0, FLAG_BYTES + piece.length);
      if (payload < 0) return false;
      const isLast = piece.length === message.length;
      this.#ring[payload] = isLast ? 1 : 0; // plain: published by commit
      this.#bytes.set(piece, 4 * payload + FLAG_BYTES); // plain: likewise
      commit(this.#ring, 0, payload);
      signal(this.#bell, 0);
      this.#waitingBytes -= piece.length;
      if (isLast) this.#next.pop();
      else this.#next[this.#next.length - 1] = message.subarray(MOST_PIECE_BYTES);
    }
    return true;
  }

  /** Encodes a message that fits one record straight into the ring. */
  #tryWrite(text: string): boolean {
    const length = Buffer.byteLength(text);
    const payload = length > MOST_PIECE_BYTES ? -1 : claim(this.#ring, 0, FLAG_BYTES + length);
    if (payload < 0) return false;
    this.#ring[payload] = 1; // plain: published by commit
    this.#bytes.write(text, 4 * payload + FLAG_BYTES, length); // plain: likewise
    commit(this.#ring, 0, payload);
    signal(this.#bell, 0);
    return true;
  }
}

export class Inbox {
  readonly #ring: Words;
  readonly #bytes: Buffer;
  readonly #decoder = new StringDecoder();
  /** The beginning of a message whose other pieces have yet to come. */
  #text = '';

  constructor(ring: Words) {
    this.#ring = ring;
    this.#bytes = Buffer.from(ring.buffer, ring.byteOffset, ring.byteLength);
  }

  get isEmpty(): boolean {
    return peek(this.#ring, 0) < 0;
  }

  /** The next message; `undefined` if there is none. */
  receive(): unknown {
    for (let payload = peek(this.#ring, 0); payload >= 0; payload = peek(this.#ring, 0)) {
      const start = 4 * payload + FLAG_BYTES;
      const end = 4 * payload + lengthBytes(this.#ring, payload);
      const isLast = this.#ring[payload] === 1; // plain: ordered by peek
      const isWhole = isLast && this.#text === '';
      // plain: likewise
      this.#text += isWhole
        ? this.#bytes.toString('utf8', start, end)
        : this.#decoder.write(this.#bytes.subarray(start, end));
      release(this.#ring, 0);
      if (!isLast) continue;
      const text = this.#text;
      this.#text = '';
      return timed('json', JSON.parse, text);
    }
    return undefined;
  }
}

/** The longest sleep: its microseconds fit 32 bits. */
const LONGEST_MS = 2 ** 20;

/**
 * Sleeps until the bell rings, but at most `mostMs`.
 *
 * @param isIdle - asked once more before sleep, since something may have come meanwhile.
 */
export function sleepOn(bell: Words, mostMs: number, isIdle: () => boolean): void {
  const epoch = prepareWait(bell, 0);
  if (isIdle()) parkFor(bell, 0, epoch, Math.min(mostMs, LONGEST_MS) * 1000);
  cancelWait(bell, 0);
}
