/** Walks a value as structured clone would, but runs none of its code. */
import { types } from 'node:util';
import { LAYOUT_VERSION } from '../control.ts';
import { lookUpGetter } from './pool-encoding.ts';

/** Listing the keys of a longer array would take longer than cloning it. */
const MAX_LISTED_LENGTH = 16;
/** An object with no more fields and no object among them is read again faster than it is remembered. */
const MAX_REREAD_FIELDS = 16;

export interface Visitor {
  /** Gets each object that is neither a plain object nor an array, possibly more than once. */
  onSpecial(object: object): void;
  /** Gets each value that is no object. */
  onPrimitive?(value: unknown): void;
  /** Whether to read the named properties of long arrays too. */
  readonly isThorough?: boolean;
}

/** Returns whether the value has getters, whose results it has not visited. */
export function visitParts(value: unknown, visitor: Visitor): boolean {
  const walk = new Walk(visitor);
  walk.add(value);
  walk.finish();
  return walk.hasGetters;
}

/** Whether it is a shared object, whose getters are the library's. Importing its class would slow down the start of every thread. */
function isHandle(object: object): boolean {
  return Object.hasOwn(object, 'seats') && Object.getOwnPropertyDescriptor(object, 'layout')?.value === LAYOUT_VERSION;
}

class Walk {
  hasGetters = false;
  readonly #visitor: Visitor;
  readonly #pending: object[] = [];
  readonly #seen = new Set<object>();

  constructor(visitor: Visitor) {
    this.#visitor = visitor;
  }

  readonly add = (part: unknown): void => {
    if (typeof part === 'object' && part !== null) this.#pending.push(part);
    else this.#visitor.onPrimitive?.(part);
  };

  finish(): void {
    const pending = this.#pending;
    for (let object = pending.pop(); object; object = pending.pop()) {
      if (ArrayBuffer.isView(object)) this.#visitor.onSpecial(object);
      else if (!this.#seen.has(object) && !types.isProxy(object)) {
        const before = pending.length;
        const fields = Array.isArray(object) ? this.#addElements(object) : this.#addContents(object);
        if (fields > MAX_REREAD_FIELDS || pending.length > before) this.#seen.add(object);
      }
    }
  }

  /** This method and the next two return the number of values that they have read. */
  #addElements(array: readonly unknown[]): number {
    const { length } = array;
    if (length <= MAX_LISTED_LENGTH || lookUpGetter.call(array, 0)) return this.#addFields(array);
    const mayBeSparse = !(length >> 1 in array && length >> 2 in array);
    if (mayBeSparse) return this.#addFields(array);
    // An indexed loop that sees several kinds of arrays would make V8 box the numbers in the caller's.
    Array.prototype.forEach.call(this.#visitor.isThorough ? Object.values(array) : array, this.add);
    return length;
  }

  #addContents(object: object): number {
    if (isHandle(object)) return 0;
    if (Object.getPrototypeOf(object) === Object.prototype) return this.#addFields(object);
    this.#visitor.onSpecial(object);
    if (types.isMap(object)) {
      Map.prototype.forEach.call(object, (entry, key) => {
        this.add(key);
        this.add(entry);
      });
      return Reflect.get(Map.prototype, 'size', object);
    }
    if (types.isSet(object)) {
      Set.prototype.forEach.call(object, this.add);
      return Reflect.get(Set.prototype, 'size', object);
    }
    if (object instanceof Error) this.add(Object.getOwnPropertyDescriptor(object, 'cause')?.value);
    return this.#addFields(object);
  }

  #addFields(object: object): number {
    const keys = Object.keys(object);
    for (let at = 0; at < keys.length; at++) {
      if (lookUpGetter.call(object, keys[at])) this.hasGetters = true;
      else this.add(object[keys[at] as never]);
    }
    return keys.length;
  }
}
