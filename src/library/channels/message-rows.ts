/**
 * How each message of a batch becomes a row: a fixed number of cells, each a 64-bit float, and a piece of the batch's text.
 * A string's cell is the position in that text where the string ends.
 */
import type { i32 } from '../../contract.ts';
import {
  checkedValues,
  checkedValuesSource,
  type Fields,
  type FieldType,
  generate,
  recordSource,
} from '../queues/fields.ts';
import { BATCH, TEXT } from './messages.ts';

/** Stores a message's cells from `row` on, and returns `text` with its strings appended. */
type WriteRow = (message: unknown, cells: number[], row: i32, text: string) => string;

/** Returns the characters of a batch's text from `from` to before `to`. */
export type ReadText = (from: i32, to: i32) => string;

/**
 * The messages of `count` rows from the cell `at` on. Their part of the batch's text begins at `start`.
 * Its reads of cells are plain: the receiver has acquired the record.
 */
type ReadRows = (cells: Float64Array, at: i32, count: i32, readText: ReadText, start: i32) => unknown[];

export interface RowFormat {
  readonly form: i32;
  /** Cells per message. */
  readonly width: i32;
  /** The cell in which a row's text ends; -1 if it has no text. */
  readonly textCell: i32;
  readonly write: WriteRow;
  readonly read: ReadRows;
}

function writeString(message: unknown, cells: number[], at: i32, text: string): string {
  const longer = text + (message as string);
  cells[at] = longer.length;
  return longer;
}

export const STRING_ROWS: RowFormat = {
  form: BATCH | TEXT,
  width: 1,
  textCell: 0,
  write: writeString,
  read(cells, at, count, readText, start) {
    const messages = new Array<string>(count);
    for (let i = 0, from = start; i < count; i++) {
      const to = cells[at + i] | 0;
      messages[i] = readText(from, to);
      from = to;
    }
    return messages;
  },
};

/** By declaration: channels with the same fields share their generated code, which V8 then optimizes only once. */
const formats = new Map<string, RowFormat>();
const MAX_FORMATS = 256;

/** The rows of objects with declared fields. */
export function fieldRows(fields: Fields): RowFormat {
  const key = JSON.stringify(fields);
  const format = formats.get(key) ?? createFieldRows(fields);
  if (formats.size < MAX_FORMATS) formats.set(key, format);
  return format;
}

function createFieldRows(fields: Fields): RowFormat {
  const types = Object.values(fields);
  const offsets: i32[] = [];
  let width = 0;
  for (const type of types) {
    offsets.push(width);
    width += isBigInt(type) ? 2 : 1;
  }
  return {
    form: BATCH | TEXT,
    width,
    textCell: offsets[types.lastIndexOf('string')] ?? -1,
    write: generateWrite(fields, offsets) ?? interpretWrite(fields, offsets),
    read: generateRead(fields, offsets, width) ?? interpretRead(fields, offsets, width),
  };
}

/** A float holds 53 bits exactly, so a bigint takes two cells: its high half and its low half. */
function isBigInt(type: FieldType): boolean {
  return type === 'i64' || type === 'u64';
}

function storeBigInt(cells: number[], at: i32, value: bigint): void {
  cells[at] = Number(value >> 32n);
  cells[at + 1] = Number(value & 0xffff_ffffn);
}

function bigIntAt(cells: Float64Array, at: i32): bigint {
  return (BigInt(cells[at]) << 32n) | BigInt(cells[at + 1]);
}

/**
 * V8's interpreter boxes every float that it loads, but optimized code turns a whole one into a small integer. If a field has
 * only held boxes, that code is discarded again and again, which takes three times as long.
 */
function numberAt(cells: Float64Array, at: i32): number {
  const value = cells[at];
  return Object.is(value | 0, value) ? value | 0 : value;
}

function generateWrite(fields: Fields, offsets: readonly i32[]): WriteRow | undefined {
  const statements = Object.values(fields).map((type, i) => {
    const at = `row + ${offsets[i]}`;
    if (isBigInt(type)) return `storeBigInt(cells, ${at}, v${i});`;
    if (type === 'string') return `text += v${i}; cells[${at}] = text.length;`;
    return `cells[${at}] = ${type === 'f32' ? `Math.fround(v${i})` : type === 'boolean' ? `v${i} ? 1 : 0` : `v${i}`};`;
  });
  const body = `${checkedValuesSource(fields)} ${statements.join(' ')} return text;`;
  return generate(fields, { storeBigInt }, `(record, cells, row, text) => { ${body} }`);
}

function interpretWrite(fields: Fields, offsets: readonly i32[]): WriteRow {
  const types = Object.values(fields);
  return (record, cells, row, before) => {
    let text = before;
    for (const [i, value] of checkedValues(fields, record).entries()) {
      const at = row + offsets[i];
      if (typeof value === 'bigint') storeBigInt(cells, at, value);
      else if (typeof value === 'string') text = writeString(value, cells, at, text);
      else cells[at] = types[i] === 'f32' ? Math.fround(Number(value)) : Number(value);
    }
    return text;
  };
}

function generateRead(fields: Fields, offsets: readonly i32[], width: i32): ReadRows | undefined {
  const record = recordSource(fields, (i, type) => {
    const at = `row + ${offsets[i]}`;
    if (isBigInt(type)) return `bigIntAt(cells, ${at})`;
    if (type === 'string') return `readText(from, (from = cells[${at}] | 0))`;
    return type === 'boolean' ? `cells[${at}] !== 0` : `numberAt(cells, ${at})`;
  });
  const body = `const messages = new Array(count);
    for (let i = 0, row = at, from = start; i < count; i++, row += ${width}) messages[i] = ${record};
    return messages;`;
  return generate(fields, { bigIntAt, numberAt }, `(cells, at, count, readText, start) => { ${body} }`);
}

function interpretRead(fields: Fields, offsets: readonly i32[], width: i32): ReadRows {
  const entries = Object.entries(fields);
  return (cells, at, count, readText, start) => {
    let from = start;
    const valueAt = (type: FieldType, cell: i32): unknown => {
      if (isBigInt(type)) return bigIntAt(cells, cell);
      if (type !== 'string') return type === 'boolean' ? cells[cell] !== 0 : cells[cell];
      const string = readText(from, cells[cell] | 0);
      from += string.length;
      return string;
    };
    return Array.from({ length: count }, (_, row) =>
      Object.fromEntries(entries.map(([name, type], i) => [name, valueAt(type, at + row * width + offsets[i])])),
    );
  };
}
