/** Reads a user's value without running its code: no getter, proxy trap, iterator or `toString`. */
import { types } from 'node:util';

function isReadable(value: unknown): value is object {
  return Object(value) === value && !types.isProxy(value);
}

/** Returns an own property, or `undefined` if it has a getter. */
export function ownValue(holder: unknown, key: PropertyKey): unknown {
  return isReadable(holder) ? Object.getOwnPropertyDescriptor(holder, key)?.value : undefined;
}

/** Like `Object.entries`, with `undefined` for each getter. A proxy has no entries. */
export function ownEntries(holder: unknown): [string, unknown][] {
  if (!isReadable(holder)) return [];
  return Object.keys(holder).map((key) => [key, Object.getOwnPropertyDescriptor(holder, key)?.value]);
}

/** Returns the entries of a map or set, whose subclass may have replaced its iterators. */
export function collectionEntries(collection: object): Iterable<[unknown, unknown]> {
  return types.isMap(collection) ? Map.prototype.entries.call(collection) : Set.prototype.entries.call(collection);
}

/** Returns a value and its prototypes, up to the first proxy. */
export function prototypeChain(value: unknown): object[] {
  return isReadable(value) ? [value, ...prototypeChain(Object.getPrototypeOf(value))] : [];
}

/** Returns the source of a function, and '' for any other value. */
export function functionSource(value: unknown): string {
  return typeof value === 'function' ? Function.prototype.toString.call(value) : '';
}
