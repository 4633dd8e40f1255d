/**
 * Several messages in one record: a cell with their number, a row of cells for each (message-rows.ts), then their text.
 * Copying a string to or from shared memory costs a call into Node.js, which a batch makes only once.
 *
 * The row of a value in the library's format is one cell, with the offset at which the value begins.
 */
import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import type { Copy } from '../values/copy.ts';
import { decoderOf } from '../values/decoder.ts';
import { Encoder } from '../values/encoder.ts';
import { type RowFormat, STRING_ROWS } from './message-rows.ts';
import { copyMessage, ENCODER_RULES } from './message-values.ts';
import {
  BATCH,
  CELL_BYTES,
  copyEncoded,
  type Encoded,
  encode,
  encodeArray,
  encodeCopies,
  encodedBytes,
  encodeText,
  NO_CELLS,
  TEXT,
  VALUES,
} from './messages.ts';

/** A received string is a slice of its batch's text and keeps all of that in memory, so batches stay small. */
const MAX_BATCH_BYTES = 2 ** 15;
/** Creating a serializer takes longer than a small message, but a receiver of one message must read all before it. */
const MAX_SERIALIZED_COUNT = 8;
const MAX_SERIALIZED_FIELDS = 32;

/** One object with declared fields. */
export function encodeRow(message: unknown, rows: RowFormat): Encoded {
  const cells = createCells(1, rows.width);
  return encodeText(rows.form, rows.write(message, cells, 1, ''), cells);
}

/** Filling an array of the final length is three times as fast as `push`. */
function createCells(count: number, width: i32): number[] {
  const cells = new Array<number>(1 + count * width);
  cells[0] = count;
  return cells;
}

/**
 * Packs messages into records, in their order. A record is longer than `maxBytes` only if it holds one message that is.
 *
 * @param declared - the channel's rows, if it has declared fields.
 * @throws TypeError or RangeError if a message cannot be copied.
 */
export function encodeMany(messages: readonly unknown[], declared: RowFormat | undefined, maxBytes: i32): Encoded[] {
  const records: Encoded[] = [];
  if (declared) pack(messages, 0, messages.length, declared, maxBytes, records);
  else for (let at = 0; at < messages.length; ) at = packRun(messages, at, maxBytes, records);
  return records;
}

/** Packs the messages from `from` on that are of the same sort. Returns where they end. */
function packRun(messages: readonly unknown[], from: number, maxBytes: i32, records: Encoded[]): number {
  const first = messages[from];
  let end = from + 1;
  if (types.isTypedArray(first)) records.push(encodeArray(first));
  else if (typeof first === 'string') {
    while (end < messages.length && typeof messages[end] === 'string') end++;
    pack(messages, from, end, STRING_ROWS, maxBytes, records);
  } else return packValues(messages, from, maxBytes, records);
  return end;
}

/** As `packRun`, for messages that are neither strings nor typed arrays. */
function packValues(messages: readonly unknown[], from: number, maxBytes: i32, records: Encoded[]): number {
  const copies: Copy[] = [];
  const flushCopies = (): void => {
    if (copies.length > 0) packCopies(copies.splice(0), maxBytes, records);
  };
  let at = from;
  while (isValueAt(messages, at)) {
    const { offsets, content, hasGivenUp } = encodeRun(messages, at, maxBytes);
    at += offsets.length;
    if (offsets.length > 0) {
      flushCopies();
      packEncoded(offsets, content, maxBytes, records);
    }
    if (!hasGivenUp) continue;
    const copy = copyMessage(messages[at++]);
    if (!isSmall(copy)) flushCopies();
    copies.push(copy);
    if (!isSmall(copy) || copies.length === MAX_SERIALIZED_COUNT) flushCopies();
  }
  flushCopies();
  return at;
}

function isValueAt(messages: readonly unknown[], at: number): boolean {
  const message = messages[at];
  if (at >= messages.length || typeof message === 'string') return false;
  return !(ArrayBuffer.isView(message) && types.isTypedArray(message));
}

/** Encodes the values from `from` on, until the record is long enough or the encoder gives up on one. */
function encodeRun(
  messages: readonly unknown[],
  from: number,
  maxBytes: i32,
): { offsets: number[]; content: string; hasGivenUp: boolean } {
  // A message's length is known only afterwards, so half of the record is left for the last one.
  const enoughBytes = Math.min(maxBytes / 2, MAX_BATCH_BYTES);
  const encoder = new Encoder(ENCODER_RULES);
  const offsets: number[] = [];
  let hasGivenUp = false;
  for (let at = from; isValueAt(messages, at) && CELL_BYTES * offsets.length + encoder.length < enoughBytes; at++) {
    const { offset } = encoder;
    hasGivenUp = messages[at] === undefined || !encoder.add(messages[at]);
    if (hasGivenUp) break;
    offsets.push(offset);
  }
  return { offsets, content: encoder.takeText(), hasGivenUp };
}

function packEncoded(offsets: readonly number[], content: string, maxBytes: i32, records: Encoded[]): void {
  const batch = { form: BATCH | TEXT | VALUES, cells: [offsets.length, ...offsets], content };
  if (offsets.length === 1) records.push({ form: TEXT | VALUES, cells: NO_CELLS, content });
  else if (encodedBytes(batch) <= maxBytes) records.push(batch);
  else {
    // Encoding the messages themselves again would run their getters twice.
    const decoder = decoderOf(content);
    for (const _ of offsets) records.push(copyEncoded(encode(decoder.next())));
  }
}

/** Messages with a common buffer would go on sharing it if they were serialized together. */
function isSmall({ size, binaries }: Copy): boolean {
  return size <= MAX_SERIALIZED_FIELDS && binaries.length === 0;
}

function packCopies(copies: readonly Copy[], maxBytes: i32, records: Encoded[]): void {
  const record = encodeCopies(copies);
  if (copies.length === 1 || encodedBytes(record) <= maxBytes) records.push(record);
  else for (const copy of copies) records.push(encodeCopies([copy]));
}

function pack(
  values: readonly unknown[],
  from: number,
  end: number,
  rows: RowFormat,
  maxBytes: i32,
  into: Encoded[],
): void {
  const limit = Math.min(maxBytes, MAX_BATCH_BYTES);
  const { form, width, write } = rows;
  const maxCount = Math.max(1, Math.floor((limit / CELL_BYTES - 1) / width));
  for (let first = from; first < end; ) {
    const planned = Math.min(end - first, maxCount);
    const cells = createCells(planned, width);
    let text = '';
    let count = 0;
    for (let row = 1; count < planned; count++, row += width) {
      const longer = write(values[first + count], cells, row, text);
      // Whether a character takes one byte or two is not known yet.
      if (CELL_BYTES * (row + width) + 2 * longer.length > limit && count > 0) {
        cells.length = row;
        cells[0] = count;
        break;
      }
      text = longer;
    }
    // Alone, a text needs no cells, so it may be as long as in `send`.
    const isLoneText = count === 1 && rows === STRING_ROWS;
    into.push(isLoneText ? encodeText(form & ~BATCH, values[first] as string) : encodeText(form, text, cells));
    first += count;
  }
}
