/** The own words of a thread whose operations are items, which may be bytes. They are zeroed before each trial, like OPS. */
import type { ThreadOutcome, Words } from '../../contract.ts';
import { COUNTS_KEPT, OPS } from './protocol.ts';

/** A 64-bit float in two words. */
const ITEM_COUNT = COUNTS_KEPT + 1;
/** 1 if the thread has written ITEM_COUNT. OPS then holds its calls. */
const COUNTS_ITEMS = ITEM_COUNT + 2;

function itemCount(own: Words): Float64Array {
  return new Float64Array(own.buffer, own.byteOffset + ITEM_COUNT * own.BYTES_PER_ELEMENT, 1);
}

export function writeItemCount(own: Words, items: number): void {
  // plain: own words, published by the worker's add to FINISHED
  itemCount(own)[0] = items;
  own[COUNTS_ITEMS] = 1;
}

export function readOperations(own: Words): Pick<ThreadOutcome, 'ops' | 'calls'> {
  // plain: the caller has seen that the thread has finished
  return own[COUNTS_ITEMS] === 1 ? { ops: itemCount(own)[0], calls: own[OPS] } : { ops: own[OPS] };
}
