/**
 * Several messages in one record: a cell with their number, a row of cells for each (message-rows.ts), then their text.
 * Copying a string to or from shared memory costs a call into Node.js, which a batch makes only once.
 */
import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import { toJson } from './json-writer.ts';
import { JSON_ROWS, type RowFormat, STRING_ROWS } from './message-rows.ts';
import { BATCH, CELL_BYTES, type Encoded, encodeArray, encodeText } from './messages.ts';

/** A received string is a slice of its batch's text and keeps all of that in memory, so batches stay small. */
const MAX_BATCH_BYTES = 2 ** 15;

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
  } else {
    const texts = [toJson(first)];
    for (; end < messages.length && typeof messages[end] !== 'string' && !types.isTypedArray(messages[end]); end++)
      texts.push(toJson(messages[end]));
    pack(texts, 0, texts.length, JSON_ROWS, limit, records);
  }
  return end;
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
