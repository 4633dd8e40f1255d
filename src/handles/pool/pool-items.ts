/** The items of a map, as they are at the call. */
import { typeError } from '../../memory/errors.ts';
import { typeName } from '../../memory/quoted.ts';
import { classOf, isNumericArray, isShared, type NumericArray } from './pool-arrays.ts';
import { isDense, isPlain, lookUpGetter } from './pool-encoding.ts';
import { failure, uncloneableItem } from './pool-errors.ts';
import { applyNotes } from './pool-notes.ts';
import { type Encoding, postedFor } from './pool-values.ts';

/** Of an item that is copied in JavaScript, which is several times as fast as a structured clone. */
const MAX_FIELDS = 64;
const NO_COPY = Symbol('no copy');

export interface Items {
  readonly list: unknown[] | NumericArray;
  /** Whether their chunks need notes (pool-notes.ts). */
  readonly needNotes: boolean;
}

/** Throws if an item cannot be cloned. */
export function copyOfItems(items: Iterable<unknown>, into: NumericArray | undefined, target: Encoding): Items {
  if (typeof items?.[Symbol.iterator] !== 'function')
    throw typeError(`Expected an array or another iterable of items, found ${typeName(items)}.`);
  if (isNumericArray(items) && items[Symbol.iterator] === Int8Array.prototype[Symbol.iterator])
    return { list: copyOfNumbers(items, into), needNotes: false };
  const list = [...items];
  const first = copySmallItems(list);
  if (first === list.length) return { list, needNotes: false };

  const rest = list.splice(first);
  try {
    const { value, notes } = postedFor(target, rest).snapshot();
    applyNotes(value, notes);
    return { list: list.concat(value), needNotes: notes !== undefined };
  } catch (cause) {
    throw failure('ERR_CROSSCORE_TASK_FAILED', uncloneableItem(rest, first) ?? 'copying the items', cause);
  }
}

/** With `into`, shared memory is read in place, unless results would overwrite items other than their own. */
function copyOfNumbers(items: NumericArray, into: NumericArray | undefined): NumericArray {
  const Class = classOf(items);
  const isInPlace = isShared(items) && into !== undefined && (into === items || into.buffer !== items.buffer);
  return isInPlace ? new Class(items.buffer, items.byteOffset, items.length) : new Class(items);
}

/** Replaces items by their copies, up to the first that needs a structured clone, whose index it returns. */
function copySmallItems(list: unknown[]): number {
  const copier = new TreeCopier();
  for (let at = 0; at < list.length; at++) {
    const copy = copier.copyItem(list[at]);
    if (copy === NO_COPY) return at;
    list[at] = copy;
  }
  return list.length;
}

/** Copies primitives and small trees of plain objects and dense arrays. It runs none of their getters. */
class TreeCopier {
  /** The objects of this item and of the one before. Items that share a part are cloned, so that it is copied only once. */
  #seen: object[] = [];
  #seenBefore: object[] = [];
  #fieldsLeft = 0;

  copyItem(item: unknown): unknown {
    if (typeof item === 'object') {
      this.#seenBefore = this.#seen;
      this.#seen = [];
      this.#fieldsLeft = MAX_FIELDS;
    }
    return this.#copy(item);
  }

  #copy(part: unknown): unknown {
    if (typeof part === 'function' || typeof part === 'symbol') return NO_COPY;
    if (typeof part !== 'object' || part === null) return part;
    if (this.#seen.includes(part) || this.#seenBefore.includes(part) || !isPlain(part, MAX_FIELDS)) return NO_COPY;
    this.#seen.push(part);
    return Array.isArray(part) ? this.#copyElements(part) : this.#copyFields(part as Record<string, unknown>);
  }

  #copyElements(array: readonly unknown[]): unknown {
    this.#fieldsLeft -= array.length;
    if (this.#fieldsLeft < 0 || !isDense(array)) return NO_COPY;
    for (let at = 0; at < array.length; at++) if (lookUpGetter.call(array, at)) return NO_COPY;
    const copy = array.map((element) => this.#copy(element));
    return copy.includes(NO_COPY) ? NO_COPY : copy;
  }

  #copyFields(object: Record<string, unknown>): unknown {
    const keys = Object.keys(object);
    this.#fieldsLeft -= keys.length;
    if (this.#fieldsLeft < 0) return NO_COPY;
    for (const key of keys) if (lookUpGetter.call(object, key)) return NO_COPY;
    const copy = { ...object };
    for (const key of keys) {
      const field = copy[key];
      const fieldCopy = this.#copy(field);
      if (fieldCopy === NO_COPY) return NO_COPY;
      if (typeof field === 'object') copy[key] = fieldCopy;
    }
    return copy;
  }
}
