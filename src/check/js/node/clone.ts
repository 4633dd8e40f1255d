/** The structured clone algorithm for values that contain simulated memory. */
import { hash } from 'node:crypto';
import { types } from 'node:util';
import { collectionEntries, prototypeChain } from '../../../io/own-data.ts';
import { running } from '../running.ts';
import { proxyOf, SharedBuffer, viewBehind } from '../views.ts';

/** Stands for a port in a message. */
export class PortInTransit {
  readonly queue: number;

  constructor(queue: number) {
    this.queue = queue;
  }
}

export function cloneError(message: string): Error {
  return new DOMException(message, 'DataCloneError');
}

function tagOf(value: object): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Of the built-in classes, only typed arrays compute their tag. Any other such getter is the user's code. */
export function hasTagGetter(value: object): boolean {
  return (
    Symbol.toStringTag in value &&
    prototypeChain(value).some((owner) => Object.getOwnPropertyDescriptor(owner, Symbol.toStringTag)?.get)
  );
}

/** Whether only its own properties are cloned. */
function isOrdinary(value: object): boolean {
  if (hasTagGetter(value)) return true;
  const tag = tagOf(value);
  if (tag === 'Object' || tag === 'Array') return true;
  return !(
    tag in globalThis ||
    types.isNativeError(value) ||
    types.isKeyObject(value) ||
    types.isGeneratorObject(value)
  );
}

/** @param replace - returns the clone of an object, or undefined for the usual one. */
export function clone<T>(root: T, replace: (value: object) => unknown): T {
  const clones = new Map<unknown, unknown>();
  const cloned = (value: unknown): unknown => {
    if (typeof value === 'function') throw cloneError(`${value.name}() could not be cloned.`);
    if (typeof value === 'symbol') throw cloneError(`${String(value)} could not be cloned.`);
    if (typeof value !== 'object' || value === null) return value;
    if (!clones.has(value)) clones.set(value, replace(value) ?? copyOf(value));
    return clones.get(value);
  };
  const copyOf = (value: object): unknown => {
    const view = viewBehind(value);
    const buffer = view?.buffer ?? value;
    if (buffer instanceof SharedBuffer) {
      SharedBuffer.share(buffer);
      return view ? proxyOf(view) : buffer;
    }
    if (types.isSharedArrayBuffer(value)) running().uses('a SharedArrayBuffer from outside the checked code');
    if (types.isProxy(value) && !CLONEABLE_PROXIES.has(value)) throw cloneError('#<Object> could not be cloned.');
    if (types.isArrayBufferView(value)) {
      const type = Reflect.get(globalThis, tagOf(value));
      return new type(cloned(value.buffer), value.byteOffset, value.byteLength / (type.BYTES_PER_ELEMENT ?? 1));
    }
    if (types.isMap(value) || types.isSet(value)) {
      const copy = types.isMap(value) ? new Map() : new Set();
      clones.set(value, copy);
      for (const [key, item] of collectionEntries(value))
        if (copy instanceof Map) copy.set(cloned(key), cloned(item));
        else copy.add(cloned(item));
      return copy;
    }
    if (!isOrdinary(value)) return structuredClone(value);
    const copy = (Array.isArray(value) ? new Array(value.length) : {}) as Record<string, unknown>;
    clones.set(value, copy);
    for (const key of Object.keys(value)) copy[key] = cloned(Reflect.get(value, key));
    return copy;
  };
  return cloned(root) as T;
}

/** The checker's own proxies for objects that Node.js can clone. */
export const CLONEABLE_PROXIES = new WeakSet<object>();

let opaqueValues = 0;

/** A text that two clones share only if they are equal. */
export function fingerprint(value: unknown, seen = new Map<unknown, number>()): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : `${typeof value} ${value}`;
  if (seen.has(value)) return `#${seen.get(value)}`;
  seen.set(value, seen.size);
  return `${value.constructor?.name}(${partsOf(value).map((part) => fingerprint(part, seen))})`;
}

function partsOf(value: object): unknown[] {
  if (value instanceof SharedBuffer) return [value.id, value.byteLength];
  const view = viewBehind(value) ?? (types.isArrayBufferView(value) ? value : undefined);
  if (view) return [view.buffer, view.byteOffset, view.byteLength];
  if (types.isArrayBuffer(value)) return [hash('sha1', new Uint8Array(value))];
  if (types.isMap(value) || types.isSet(value)) return [...value];
  if (types.isDate(value)) return [value.getTime()];
  if (value instanceof Error) return [value.name, value.message, value.stack, value.cause];
  return isOrdinary(value) ? [Array.isArray(value) && value.length, ...Object.entries(value).flat()] : [opaqueValues++];
}
