/**
 * Writes and reads the records of a channel. All accesses to shared memory here are plain: the sender has claimed the record
 * and publishes it with its commit, and the receiver has acquired it with its peek.
 *
 * A record's last byte is its form (messages.ts). The longest message leaves no room for that byte, so records of the
 * greatest length have their form in a table in the control block. The table has a word for each eighth of the ring, and
 * no two such records can begin in the same eighth.
 */

import { copyArray } from '../../atomics/bulk-copy.ts';
import type { i32, RecordRingSpec, Words } from '../../contract.ts';
import { rangeError, typeError, withCode } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
import { Decoder } from '../values/decoder.ts';
import { Encoder } from '../values/encoder.ts';
import { type RecordMemory, recordMemoryOf } from '../values/encoding.ts';
import { readUtf16 } from '../values/texts.ts';
import { type ReadText, type RowFormat, STRING_ROWS } from './message-rows.ts';
import { deserialize } from './message-values.ts';
import {
  arrayNameOf,
  BATCH,
  bytesOf,
  CELL_BYTES,
  decode,
  type Encoded,
  encodedBytes,
  encodingOf,
  SERIALIZED,
  VALUES,
  WIDE,
} from './messages.ts';

export const FORM_WORDS: i32 = 8;
/** Added to a form in the table: the message fills the record's last byte too. */
const FILLED: i32 = 256;

export class Records {
  /** The length of the longest message. */
  declare readonly maxBytes: i32;
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly ring: RecordRingSpec;
  declare private readonly words: Words;
  declare private readonly memory: RecordMemory;
  declare private readonly bytes: Buffer;
  declare private readonly cells: Float64Array;
  declare private readonly forms: Words;
  declare private readonly declared: RowFormat | undefined;

  /** @param declared - the channel's rows, if it has declared fields. */
  constructor(ring: RecordRingSpec, words: Words, forms: Words, declared: RowFormat | undefined) {
    this.maxBytes = ring.maxMessageBytes(words);
    this.ring = ring;
    this.words = words;
    this.memory = recordMemoryOf(words);
    this.bytes = this.memory.bytes;
    this.cells = new Float64Array(words.buffer, words.byteOffset, words.length >> 1);
    this.forms = forms;
    this.declared = declared;
  }

  /** The length of the record to claim. @throws RangeError if the message is too long. */
  lengthFor(encoded: Encoded): i32 {
    const messageBytes = encodedBytes(encoded);
    if (messageBytes > this.maxBytes) throw this.#tooLong(messageBytes);
    return Math.min(messageBytes + 1, this.maxBytes);
  }

  write(encoded: Encoded, payload: i32): void {
    const { form, cells, content } = encoded;
    const shared = this.cells;
    for (let i = 0, first = payload >> 1; i < cells.length; i++) shared[first + i] = cells[i];
    const at = 4 * payload + CELL_BYTES * cells.length;
    if (content instanceof Encoder) content.moveTo(this.memory, at);
    else if (typeof content !== 'string') copyArray(this.bytes, at, content);
    else if (content !== '') this.bytes.write(content, at, encodingOf(form));
    const messageBytes = encodedBytes(encoded);
    if (messageBytes + 1 < this.maxBytes) this.bytes[4 * payload + messageBytes] = form;
    else this.forms[this.#eighthOf(payload)] = messageBytes === this.maxBytes ? form + FILLED : form;
  }

  formOf(payload: i32): i32 {
    const lengthBytes = this.ring.lengthBytes(this.words, payload);
    if (lengthBytes < this.maxBytes) return this.bytes[4 * payload + lengthBytes - 1];
    return this.forms[this.#eighthOf(payload)] & ~FILLED;
  }

  /** The number of messages in a record. */
  countOf(payload: i32, form: i32): i32 {
    return form & BATCH ? this.cells[payload >> 1] | 0 : 1;
  }

  /** The message of a record that is no batch. */
  readOne(payload: i32, form: i32): unknown {
    return decode(form, this.memory, 4 * payload, 4 * payload + this.#messageBytes(payload));
  }

  /** The messages of a batch from number `from` to before `to`. */
  readBatch(payload: i32, form: i32, from: i32, to: i32): unknown[] {
    if (form === (SERIALIZED | BATCH)) {
      const bytes = this.bytes.subarray(4 * payload + CELL_BYTES, 4 * payload + this.#messageBytes(payload));
      return deserialize(bytes, to).slice(from);
    }
    if (form & VALUES) return this.#readValues(payload, from, to);
    const cells = this.cells;
    const { width, textCell, read } = this.declared ?? STRING_ROWS;
    const rows = (payload >> 1) + 1;
    const start = textCell < 0 || from === 0 ? 0 : cells[rows + (from - 1) * width + textCell] | 0;
    const textAt = CELL_BYTES * (rows + this.countOf(payload, form) * width);
    const end = textCell < 0 ? 0 : cells[rows + (to - 1) * width + textCell] | 0;
    return read(cells, rows + from * width, to - from, this.#textReader(form, textAt, start, end), start);
  }

  /** Copies a record's typed array to the start of `into`, and returns its number of elements. Throws if it does not fit. */
  readInto(payload: i32, into: NodeJS.TypedArray): number {
    const name = arrayNameOf(this.formOf(payload));
    if (name !== into[Symbol.toStringTag])
      throw typeError(
        `The next message is ${name ? `of type ${name}` : 'no typed array'}, so it cannot be received into this ${typeName(into)}. It stays in the channel: call receive() instead.`,
      );
    const messageBytes = this.#messageBytes(payload);
    const length = messageBytes / into.BYTES_PER_ELEMENT;
    if (length > into.length)
      throw rangeError(
        `The next message has ${length} elements, but this ${name} has room for ${into.length}. It stays in the channel: pass a longer array, or call receive().`,
      );
    copyArray(bytesOf(into), 0, this.bytes.subarray(4 * payload, 4 * payload + messageBytes));
    return length;
  }

  /** For the characters from `start` to before `end` of the text that begins at the byte `textAt`. */
  #textReader(form: i32, textAt: i32, start: i32, end: i32): ReadText {
    const { bytes } = this;
    // In a slice, every string would take two bytes per character, also if only one of them needs that.
    if (form & WIDE) return (from, to) => readUtf16(bytes, textAt + 2 * from, to - from);
    // Slices take 16 bytes more than strings of their own, but half the time.
    const text = start === end ? '' : bytes.toString('latin1', textAt + start, textAt + end);
    return (from, to) => text.slice(from - start, to - start);
  }

  #readValues(payload: i32, from: i32, to: i32): unknown[] {
    const first = payload >> 1;
    const start = CELL_BYTES * (first + 1 + this.cells[first]) + this.cells[first + 1 + from];
    const decoder = new Decoder(this.memory, start | 0, 4 * payload + this.#messageBytes(payload));
    const messages: unknown[] = [];
    while (messages.length < to - from) messages.push(decoder.next());
    return messages;
  }

  #messageBytes(payload: i32): i32 {
    const lengthBytes = this.ring.lengthBytes(this.words, payload);
    const isFilled = lengthBytes === this.maxBytes && this.forms[this.#eighthOf(payload)] >= FILLED;
    return isFilled ? lengthBytes : lengthBytes - 1;
  }

  #eighthOf(payload: i32): i32 {
    return Math.floor((4 * payload) / this.maxBytes) % FORM_WORDS;
  }

  #tooLong(messageBytes: number): RangeError {
    const enough = 2 ** Math.ceil(Math.log2(8 * messageBytes));
    const larger = enough <= 2 ** 30 ? `make the channel with channel({ capacity: ${enough} }), or ` : '';
    return withCode(
      'ERR_CROSSCORE_MESSAGE_TOO_LONG',
      new RangeError(
        `Expected a message of at most ${this.maxBytes} bytes, found ${messageBytes}: ${larger}send parts.`,
      ),
    );
  }
}
