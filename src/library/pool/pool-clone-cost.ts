/** Estimates the time that a structured clone of a value takes. It runs none of the value's code. */
import { types } from 'node:util';
import { Shared } from '../shared.ts';
import { isPlain, lookUpGetter } from './pool-encoding.ts';
import { bufferOf } from './pool-views.ts';

/** These are rough times to serialize and deserialize a part. They only choose among copies that give the same value. */
const OBJECT_NS = 300;
const STRING_NS = 120;
const ELEMENT_NS = 20;
const BYTE_NS = 0.3;

/** The elements of a longer array, Map or Set are presumed to be alike, so that a few stand for all. */
const MAX_SEARCHED = 8;
const SAMPLES = 3;
const MAX_CHEAP_CHARACTERS = 4096;

/** @param moved - the transfer list, whose buffers are not copied. */
export function isCloneSlowerThan(maxNs: number, value: unknown, moved: readonly unknown[]): boolean {
  return !hasOnlyCheapFields(value) && searchExceeds(maxNs, value, moved);
}

/** This spares the most common arguments, such as `{ id, lock }`, a search that would add a fifth to their call's time. */
function hasOnlyCheapFields(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || !isPlain(value, MAX_SEARCHED)) return false;
  const keys = Object.keys(value);
  if (keys.length > MAX_SEARCHED) return false;
  for (const key of keys) if (!isCheap(dataOf(value, key))) return false;
  return true;
}

function isCheap(part: unknown): boolean {
  if (typeof part === 'string') return part.length <= MAX_CHEAP_CHARACTERS;
  if (typeof part !== 'object' || part === null || types.isProxy(part)) return true;
  return (
    part instanceof Shared ||
    types.isDate(part) ||
    types.isSharedArrayBuffer(ArrayBuffer.isView(part) ? bufferOf(part) : part)
  );
}

function searchExceeds(maxNs: number, value: unknown, moved: readonly unknown[]): boolean {
  /** The objects found so far, with the number of objects that each stands for. */
  const weights = new Map<object, number>();
  let costNs = 0;

  function add(part: unknown, weight: number): void {
    if (typeof part === 'string') costNs += weight * (STRING_NS + BYTE_NS * part.length);
    else if (typeof part !== 'object' || part === null) costNs += weight * ELEMENT_NS;
    // An object that is found twice is probably the same in all elements, and is cloned once.
    else weights.set(part, weights.has(part) ? 1 : weight);
  }

  function addFields(object: object, weight: number): void {
    const keys = Object.keys(object);
    costNs += weight * STRING_NS * keys.length;
    if (costNs > maxNs) return;
    for (const key of keys) add(dataOf(object, key), weight);
  }

  function addElements(array: readonly unknown[], weight: number): void {
    const count = samplesOf(array.length);
    const stride = array.length / count;
    for (let at = 0; at < count; at++) add(dataOf(array, Math.floor(at * stride)), weight * stride);
  }

  function addEntries(collection: object, prototype: Map<unknown, unknown> | Set<unknown>, weight: number): void {
    const size = Reflect.get(prototype, 'size', collection);
    const count = samplesOf(size);
    const entries = prototype.entries.call(collection);
    for (let at = 0; at < count; at++)
      for (const part of new Set(entries.next().value)) add(part, (weight * size) / count);
  }

  add(value, 1);
  // A Map's iterator also yields what is added meanwhile.
  for (const [object, weight] of weights) {
    costNs += weight * OBJECT_NS;
    if (costNs > maxNs) break;
    // Cloning a view copies its whole buffer.
    if (ArrayBuffer.isView(object)) add(bufferOf(object), weight);
    else if (types.isProxy(object)) continue;
    else if (Array.isArray(object)) addElements(object, weight);
    else if (Object.getPrototypeOf(object) === Object.prototype) addFields(object, weight);
    else if (isCheap(object)) continue;
    else if (types.isArrayBuffer(object)) costNs += moved.includes(object) ? 0 : weight * BYTE_NS * lengthOf(object);
    else if (types.isMap(object)) addEntries(object, Map.prototype, weight);
    else if (types.isSet(object)) addEntries(object, Set.prototype, weight);
    else addFields(object, weight);
  }
  return costNs > maxNs;
}

function samplesOf(length: number): number {
  return length <= MAX_SEARCHED ? length : SAMPLES;
}

function dataOf(object: object, key: PropertyKey): unknown {
  return lookUpGetter.call(object, key) ? undefined : object[key as never];
}

function lengthOf(buffer: ArrayBuffer): number {
  return Reflect.get(ArrayBuffer.prototype, 'byteLength', buffer);
}
