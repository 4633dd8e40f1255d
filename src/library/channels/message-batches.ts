/**
 * Several messages in one record: a cell with their number, a row of cells for each (message-rows.ts), then their text.
 * Copying a string to or from shared memory costs a call into Node.js, which a batch makes only once.
 */
import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import type { Copy } from '../values/copy.ts';
import { JSON_ROWS, type RowFormat, STRING_ROWS } from './message-rows.ts';
import { copyMessage } from './message-values.ts';
import { BATCH, CELL_BYTES, type Encoded, encodeArray, encodeCopies, encodedBytes, encodeText } from './messages.ts';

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
  const limit = Math.min(maxBytes, MAX_BATCH_BYTES);
  const records: Encoded[] = [];
  if (declared) pack(messages, 0, messages.length, declared, limit, records);
  else for (let at = 0; at < messages.length; ) at = packRun(messages, at, limit, records);
  return records;
}

/** Packs the messages from `from` on that are of the same sort. Returns where they end. */
function packRun(messages: readonly unknown[], from: number, limit: i32, records: Encoded[]): number {
  const first = messages[from];
  let end = from + 1;
  if (types.isTypedArray(first)) records.push(encodeArray(first));
  else if (typeof first === 'string') {
    while (end < messages.length && typeof messages[end] === 'string') end++;
    pack(messages, from, end, STRING_ROWS, limit, records);
  } else return packValues(messages, from, limit, records);
  return end;
}

/** As `packRun`, for messages that are neither strings nor typed arrays. */
function packValues(messages: readonly unknown[], from: number, limit: i32, records: Encoded[]): number {
  const texts: string[] = [];
  const copies: Copy[] = [];
  const flushTexts = (): void => pack(texts, 0, texts.length, JSON_ROWS, limit, records);
  let end = from;
  for (; end < messages.length && typeof messages[end] !== 'string' && !types.isTypedArray(messages[end]); end++) {
    const copy = copyMessage(messages[end]);
    const joinsCopies = typeof copy !== 'string' && isSmall(copy) && copies.length < MAX_SERIALIZED_COUNT;
    if (!joinsCopies && copies.length > 0) packCopies(copies.splice(0), limit, records);
    if (typeof copy === 'string') {
      texts.push(copy);
      continue;
    }
    flushTexts();
    texts.length = 0;
    if (isSmall(copy)) copies.push(copy);
    else records.push(encodeCopies([copy]));
  }
  flushTexts();
  if (copies.length > 0) packCopies(copies, limit, records);
  return end;
}

/** Messages with a common buffer would go on sharing it if they were serialized together. */
function isSmall({ size, binaries }: Copy): boolean {
  return size <= MAX_SERIALIZED_FIELDS && binaries.length === 0;
}

function packCopies(copies: readonly Copy[], limit: i32, records: Encoded[]): void {
  const record = encodeCopies(copies);
  if (copies.length === 1 || encodedBytes(record) <= limit) records.push(record);
  else for (const copy of copies) records.push(encodeCopies([copy]));
}

function pack(
  values: readonly unknown[],
  from: number,
  end: number,
  rows: RowFormat,
  limit: i32,
  into: Encoded[],
): void {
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
    const isLoneText = count === 1 && (rows === STRING_ROWS || rows === JSON_ROWS);
    into.push(isLoneText ? encodeText(form & ~BATCH, values[first] as string) : encodeText(form, text, cells));
    first += count;
  }
}
