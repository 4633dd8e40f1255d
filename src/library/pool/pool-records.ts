/**
 * Values in the records of a link's ring. All accesses are plain: the ring orders them.
 *
 * A number is its eight bytes. Any other value is a word with its length, and then a record of values/encoding.ts. The
 * link's own header word comes first, so that record is aligned.
 */
import type { i32 } from '../../contract.ts';
import { Decoder } from '../values/decoder.ts';
import { ALIGNMENT, alignedTo, type RecordMemory } from '../values/encoding.ts';
import { type Encoded, MAX_ENCODED_BYTES } from './pool-values.ts';

const LENGTH_BYTES = 4;

/** What `byteLengthOf` returns for a number, and at most. */
export const NUMBER_BYTES = 8;
export const MAX_VALUE_BYTES = LENGTH_BYTES + MAX_ENCODED_BYTES;

/** The padding keeps a short value from having the length of a number. */
export function byteLengthOf(value: number | Encoded): i32 {
  return typeof value === 'number' ? NUMBER_BYTES : LENGTH_BYTES + alignedTo(ALIGNMENT, value.byteLength);
}

export function writeValue({ bytes, view }: RecordMemory, at: i32, value: number | Encoded): void {
  if (typeof value === 'number') view.setFloat64(at, value, true);
  else view.setInt32(at, bytes.write(value.record, at + LENGTH_BYTES, 'latin1'), true);
}

export function readValue(memory: RecordMemory, at: i32, byteLength: i32): unknown {
  if (byteLength === NUMBER_BYTES) return memory.view.getFloat64(at, true);
  const start = at + LENGTH_BYTES;
  return new Decoder(memory, start, start + memory.view.getInt32(at, true)).next();
}
