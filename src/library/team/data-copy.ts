/**
 * One thread's copy of a team's data. Writes to it would be lost, so they are errors: the methods that change a Map or a Set
 * throw, and its objects and arrays are compared with snapshots after every loop that may have written to them.
 */
import { types } from 'node:util';
import { typeError } from '../memory/errors.ts';
import { countSharedMemory } from '../memory/pressure.ts';
import { typeName } from '../memory/quoted.ts';
import { hasLargeBuffer, requireCloneableView, requireCloneableViews, uncloneableView } from '../pool/pool-views.ts';
import { cloneValue } from '../threads/clone.ts';
import {
  type CountedArray,
  type ElementsKind,
  NamedPropertySnapshot,
  type Snapshot,
  takeSnapshots,
} from './array-snapshot.ts';
import { type NamedObject, takeObjectSnapshots } from './object-snapshot.ts';

/** An array with more holes than this for each element is compared by its keys, not index by index. */
const MAX_HOLES_PER_ELEMENT = 1024;
/** With fewer elements, reading the clock would add noticeably to the check. */
const MIN_LARGE_ELEMENTS = 8192;
/** Much of a shorter array is spare capacity, which a copy drops. */
const MAX_TRIMMED_LENGTH = 64;
/** Older versions of Node.js lack the last two. */
const WRITING_METHODS = ['set', 'add', 'delete', 'clear', 'getOrInsert', 'getOrInsertComputed'];

/** An object of a clone. */
interface Part {
  readonly path: string;
  /** What takes its place. */
  readonly own: object;
  readonly kind: ElementsKind;
  /** The caller's object of which it is a clone, if that is known. */
  readonly source: unknown;
  readonly parent: Part | undefined;
  /** How many elements or fields it has, with those of the parts inside it. */
  elements: number;
}

type Collection = Map<unknown, unknown> | Set<unknown>;

interface Walk {
  readonly parts: Map<object, Part>;
  /** Whether this is the caller's copy, whose views must be checked. */
  readonly isFirstCopy: boolean;
  /** The part whose values are being adopted. */
  current?: Part;
  newBytes: number;
}

/** The caller's shared buffers that were counted. A program that passes the same arrays again adds no memory. */
const counted = /* @__PURE__ */ new WeakSet<SharedArrayBuffer>();

/** The calling thread gets a copy too, so that a range sees the same on whichever thread it runs. */
export function copyOf(data: unknown): DataCopy {
  let clone: unknown;
  try {
    clone = cloneValue(data);
  } catch (cause) {
    requireCloneableViews(data); // V8's own message does not say what is wrong with such a view.
    throw typeError(`The data cannot be sent to threads: ${(cause as Error).message}`, { cause });
  }
  return new DataCopy(clone, { source: data });
}

export class DataCopy {
  readonly value: unknown;
  /** The shared memory that earlier data did not have. */
  readonly newBytes: number;
  /** The path of what takes the longest to check. */
  readonly costliestPath: string | undefined;
  /** Whether its check is worth timing and avoiding. */
  readonly isLarge: boolean;
  readonly #snapshots: readonly Snapshot[];
  readonly #namedProperties: Snapshot;

  /**
   * @param origin - in the calling thread, the data that was cloned. In the others, the bytes that the caller has counted.
   * @throws TypeError if the clone has memory that is not shared.
   */
  constructor(clone: unknown, origin: { readonly source?: unknown; readonly newBytes?: number }) {
    const walk: Walk = { parts: new Map(), isFirstCopy: 'source' in origin, newBytes: origin.newBytes ?? 0 };
    this.value = adopt(clone, origin.source, 'data', walk);
    const arraysByKind = new Map<ElementsKind, CountedArray[]>();
    const objects: NamedObject[] = [];
    // The map grows meanwhile. Recursion would overflow the stack on a linked list that can be cloned.
    for (const part of walk.parts.values()) {
      const { own, path, kind } = part;
      walk.current = part;
      const count = kind === 'values' ? adoptParts(part, walk) : (own as number[]).length;
      if (Array.isArray(own)) {
        const isSparse = own.length > (count + 1) * MAX_HOLES_PER_ELEMENT || hasNamedProperties(own, count);
        const arrays = arraysByKind.get(isSparse ? 'sparse' : kind) ?? [];
        arrays.push({ path, own, count });
        arraysByKind.set(isSparse ? 'sparse' : kind, arrays);
        part.elements = isSparse ? count : own.length;
        continue;
      }
      objects.push(part);
      if (isCollection(own)) forbidWrites(own, path);
      else part.elements = count;
    }
    const arraySnapshots = [...arraysByKind].flatMap(([kind, arrays]) => takeSnapshots(kind, arrays));
    this.#snapshots = [...arraySnapshots, ...takeObjectSnapshots(objects)];
    arraysByKind.delete('sparse'); // their snapshots compare all keys
    this.#namedProperties = new NamedPropertySnapshot([...arraysByKind.values()].flat());

    const parts = [...walk.parts.values()];
    this.isLarge = sumElements(parts) >= MIN_LARGE_ELEMENTS;
    this.costliestPath = this.isLarge ? costliestPart(parts).path : undefined;
    this.newBytes = walk.newBytes;
    // A team's threads allocate little, and would keep the arrays of replaced data for long.
    countSharedMemory(this, this.newBytes);
  }

  /**
   * Undoes all writes. Returns the path of the first part that had changed.
   *
   * @param isThorough - whether to look for new named properties of arrays too, which takes several times as long for short ones.
   */
  restore(isThorough = true): string | undefined {
    let changed: string | undefined;
    for (const snapshot of this.#snapshots) {
      const path = snapshot.restore();
      changed ??= path;
    }
    const named = isThorough ? this.#namedProperties.restore() : undefined;
    return changed ?? named;
  }

  /** @throws TypeError if a part has changed. It is restored. */
  requireUnchanged(isThorough = true): void {
    const changed = this.restore(isThorough);
    if (changed !== undefined) throw lostWrite(changed);
  }
}

function lostWrite(path: string): Error {
  return typeError(
    `A loop has written to ${path}, of which each thread has its own copy. Use a typed array on a SharedArrayBuffer, or return results with collect().`,
  );
}

/** Comparing the entries after each loop would make a large lookup table costly. */
function forbidWrites(collection: Collection, path: string): void {
  function value(): never {
    throw lostWrite(path);
  }
  for (const name of WRITING_METHODS) if (name in collection) Object.defineProperty(collection, name, { value });
}

/** @param count - the number of its values, which is less than its length if it has holes. */
function hasNamedProperties(array: readonly unknown[], count: number): boolean {
  return count > array.length || (array.includes(undefined) && count > array.filter(() => true).length);
}

/** Adds the elements of each part to those of its parent, which precedes it. Returns the total. */
function sumElements(parts: readonly Part[]): number {
  for (const { parent, elements } of parts.toReversed()) if (parent) parent.elements += elements;
  return parts.at(0)?.elements ?? 0;
}

/** Follows the largest parts inwards, to the first array or to an object of many small ones. */
function costliestPart(parts: readonly Part[]): Part {
  const large = parts.filter(({ elements }) => elements >= parts[0].elements / 16);
  let costliest = parts[0];
  for (const part of large.sort((a, b) => b.elements - a.elements))
    if (part.parent === costliest && !Array.isArray(costliest.own)) costliest = part;
  return costliest;
}

/** Returns what takes the place of `value`, and adds a new object to the walk. */
function adopt(value: unknown, source: unknown, path: string, walk: Walk): unknown {
  if (!isObject(value) || types.isRegExp(value)) return value;
  const known = walk.parts.get(value);
  if (known) return known.own;
  const buffer = bufferOf(value);
  if (types.isArrayBuffer(buffer))
    throw typeError(
      `${path} (${typeName(value)}) is not in shared memory, so each thread would write to its own copy. Create it on a SharedArrayBuffer.`,
    );
  if (types.isSharedArrayBuffer(buffer)) {
    requireCloneableView(source, path);
    const isFromGetter = walk.isFirstCopy && source === undefined;
    if (isFromGetter && ArrayBuffer.isView(value) && hasLargeBuffer(value)) throw uncloneableView(value, path);
    walk.newBytes += countOnce(bufferOf(source));
    return value;
  }
  const { own, kind } = packNumbers(value) ?? { own: value, kind: 'values' };
  walk.parts.set(value, { path, own, kind, source, parent: walk.current, elements: 0 });
  return own;
}

/** Adopts the objects in a part. Returns the number of its values. */
function adoptParts(part: Part, walk: Walk): number {
  const { own, source, path } = part;
  if (isCollection(own)) return adoptEntries(own, part, walk);
  // Listing the indices of an array takes longer than cloning it. The cause of an error is not enumerable.
  let keys = own instanceof Error ? Object.getOwnPropertyNames(own) : undefined;
  const values = keys?.map((key) => Reflect.get(own, key)) ?? Object.values(own);
  for (let at = 0; at < values.length; at++) {
    if (!isObject(values[at])) continue;
    keys ??= Object.keys(own);
    // The clone has called the source's getters, which must not run twice.
    const original = isObject(source) ? Object.getOwnPropertyDescriptor(source, keys[at])?.value : undefined;
    const adopted = adopt(values[at], original, `${path}.${keys[at]}`, walk);
    if (adopted !== values[at]) Reflect.set(own, keys[at], adopted);
  }
  return values.length;
}

function adoptEntries(collection: Collection, { source, path }: Part, walk: Walk): number {
  const entries = [...collection.entries()];
  const originals = isCollection(source) ? [...source.entries()] : [];
  collection.clear();
  for (const [at, [key, value]] of entries.entries()) {
    const [originalKey, originalValue] = originals[at] ?? [];
    if (types.isMap(collection)) {
      const ownKey = adopt(key, originalKey, `${path}.${at}.0`, walk);
      collection.set(ownKey, adopt(value, originalValue, `${path}.${at}.1`, walk));
    } else collection.add(adopt(value, originalValue, `${path}.${at}`, walk));
  }
  return entries.length;
}

/** Moves the boxed numbers of a cloned array to one that is built element by element, and so has them unboxed. */
function packNumbers(array: object): Pick<Part, 'own' | 'kind'> | undefined {
  if (!Array.isArray(array)) return undefined;
  const own = Array.of<number>(); // a literal would start with the kind of the last array
  const kind = appendNumbers(array, own);
  if (kind === 'values') return undefined;
  array.length = 0; // leaves only named properties, which are slow to find among the indices
  const hasNamedProperties = Object.keys(array).length > 0;
  if (hasNamedProperties) return { own: Object.assign(array, own), kind: 'values' };
  return { own: own.length <= MAX_TRIMMED_LENGTH ? own.slice() : own, kind };
}

/**
 * Appends the elements of `from`, up to the first that is no number, and returns their kind. Nothing may follow the loop: V8
 * optimizes it during its first run, and would deoptimize at the end of every later one.
 */
function appendNumbers(from: readonly unknown[], to: number[]): ElementsKind {
  let kind: ElementsKind = 'integers';
  for (let at = 0; at < from.length; at++) {
    const element = from[at];
    if (typeof element !== 'number') return 'values';
    if (kind === 'integers' && !Object.is(element, element | 0)) kind = 'doubles';
    to.push(element);
  }
  return kind;
}

/** Returns the size of a shared buffer the first time, and otherwise 0. */
function countOnce(buffer: unknown): number {
  if (!types.isSharedArrayBuffer(buffer) || counted.has(buffer)) return 0;
  counted.add(buffer);
  return buffer.byteLength;
}

function bufferOf(value: unknown): unknown {
  return ArrayBuffer.isView(value) ? value.buffer : value;
}

function isCollection(value: unknown): value is Collection {
  return types.isMap(value) || types.isSet(value);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
