/**
 * One thread's copy of a team's data. Writes to it would be lost, so they are errors: the methods that change a Map or a Set
 * throw, and its objects and arrays are compared with snapshots after each loop. What the user has frozen stays frozen instead.
 */
import { types } from 'node:util';
import { typeError } from '../memory/errors.ts';
import { countSharedMemory } from '../memory/pressure.ts';
import { typeName } from '../memory/quoted.ts';
import { type Binary, bufferOf } from '../values/buffers.ts';
import { cloneValue } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import { type Collection, type Packed, unpack } from '../values/notes.ts';
import { findPath } from '../values/paths.ts';
import {
  type CountedArray,
  type ElementsKind,
  NamedPropertySnapshot,
  type Snapshot,
  takeSnapshots,
} from './array-snapshot.ts';
import { SymbolSnapshot, takeObjectSnapshots } from './object-snapshot.ts';

/** An array with more holes than this for each element is compared by its keys, not index by index. */
const MAX_HOLES_PER_ELEMENT = 1024;
/** Much of a shorter array is spare capacity, which a copy drops. */
const MAX_TRIMMED_LENGTH = 64;
/** Older versions of Node.js lack the last two. */
const WRITING_METHODS = ['set', 'add', 'delete', 'clear', 'getOrInsert', 'getOrInsertComputed'];

/** What a member gets. */
export interface PostedData extends Packed {
  /** The parts of the value that are to be frozen, which cloning forgets. */
  readonly frozen: readonly object[];
  /** The shared memory that earlier data did not have. */
  readonly newBytes: number;
}

/** The caller's shared buffers that were counted. A program that passes the same arrays again adds no memory. */
const counted = /* @__PURE__ */ new WeakSet<ArrayBufferLike>();

/**
 * The calling thread gets a clone too, so that a range sees the same on whichever thread it runs.
 *
 * @throws TypeError if the data cannot be cloned, or has memory that is not shared.
 */
export function copyOf(data: unknown): DataCopy {
  const copy = requireCloneable(() => Copy.of(data, { errorsNeedSharing: true }));
  let newBytes = 0;
  for (const part of copy.binaries) {
    const buffer = bufferOf(part);
    if (!types.isSharedArrayBuffer(buffer)) throw unshared(part, copy);
    if (!counted.has(buffer)) newBytes += buffer.byteLength;
    counted.add(buffer);
  }
  return new DataCopy(requireCloneable(() => cloneValue(postedFrom(copy, newBytes))));
}

function postedFrom(copy: Copy, newBytes: number): PostedData {
  const frozen = copy.objects.originals().filter(Object.isFrozen);
  return { ...copy.packed, frozen: frozen.map((part) => copy.objects.find(part)!), newBytes };
}

export class DataCopy {
  readonly value: unknown;
  readonly newBytes: number;
  /** Whether this thread has run a loop on it since the last check. */
  isUnchecked = false;
  readonly #needsNotes: boolean;
  /** Its objects and arrays. Each comes after one that refers to it. */
  readonly #parts: readonly object[];
  readonly #frozen: readonly object[];
  readonly #snapshots: readonly Snapshot[];

  constructor(clone: PostedData) {
    const kinds = new Map<object, ElementsKind>();
    const copy = Copy.of(unpack(clone), { adoptNumbers: (numbers) => packNumbers(numbers, kinds) });
    this.value = unpack(copy);
    this.#needsNotes = copy.notes !== undefined;
    this.#parts = copy.objects.copies();
    const objects = this.#parts.filter((part) => !Array.isArray(part));
    for (const object of objects) if (isCollection(object)) this.#forbidWrites(object);
    this.#frozen = clone.frozen.map((part) => Object.freeze(copy.objects.find(part)!));
    const arrays = this.#parts.filter((part): part is unknown[] => Array.isArray(part) && Object.isExtensible(part));
    this.#snapshots = [
      ...takeArraySnapshots(arrays, kinds),
      ...takeObjectSnapshots(objects),
      new SymbolSnapshot(this.#parts),
    ];
    this.newBytes = clone.newBytes;
    // A team's threads allocate little, and would keep the arrays of replaced data for long.
    countSharedMemory(this, this.newBytes);
  }

  /** Call it before the first loop, which may write to the value. */
  toPosted(): PostedData {
    if (this.#needsNotes) return postedFrom(Copy.of(this.value, {}), this.newBytes);
    return { value: this.value, notes: undefined, frozen: this.#frozen, newBytes: this.newBytes };
  }

  /** Undoes all writes. Returns the first part that had changed. */
  restore(): object | undefined {
    this.isUnchecked = false;
    let changed: object | undefined;
    for (const snapshot of this.#snapshots) {
      const part = snapshot.restore();
      changed ??= part;
    }
    return changed;
  }

  /** @throws TypeError if a part has changed. It is restored. */
  requireUnchanged(): void {
    const changed = this.restore();
    if (changed) throw this.#lostWrite(changed);
  }

  /** Comparing the entries would make a large lookup table costly. */
  #forbidWrites(collection: Collection): void {
    const value = (): never => {
      throw this.#lostWrite(collection);
    };
    for (const name of WRITING_METHODS) if (name in collection) Object.defineProperty(collection, name, { value });
  }

  #lostWrite(part: object): Error {
    return typeError(
      `A loop has written to ${placeOf(part, this.value)}, of which each thread has its own copy. Use a typed array on a SharedArrayBuffer, or return results with collect().`,
    );
  }
}

function requireCloneable<T>(clone: () => T): T {
  try {
    return clone();
  } catch (cause) {
    if ((cause as { code?: unknown })?.code === 'ERR_CROSSCORE_OUT_OF_RANGE') throw cause;
    throw typeError(`The data cannot be sent to threads: ${(cause as Error).message}`, { cause });
  }
}

function unshared(part: Binary, copy: Copy): Error {
  return typeError(
    `${placeOf(part, unpack(copy))} (${typeName(part)}) is not in shared memory, so each thread would write to its own copy. Create it on a SharedArrayBuffer.`,
  );
}

/** Says where a part is in the data, as in `data.rows.1`. */
function placeOf(part: object, data: unknown): string {
  return ['data', ...(findPath(data, part) ?? [])].join('.');
}

/** @param kinds - those of the arrays that have only numbers. */
function takeArraySnapshots(arrays: readonly unknown[][], kinds: ReadonlyMap<object, ElementsKind>): Snapshot[] {
  const byKind: Record<ElementsKind, unknown[][]> = { integers: [], doubles: [], values: [], sparse: [] };
  const dense: CountedArray[] = [];
  for (const own of arrays) {
    let kind = kinds.get(own);
    const count = kind ? own.length : Object.values(own).length;
    kind ??= isSparse(own, count) ? 'sparse' : 'values';
    byKind[kind].push(own);
    if (kind !== 'sparse') dense.push({ own, count });
  }
  const snapshots = Object.entries(byKind).flatMap(([kind, ofKind]) => takeSnapshots(kind as ElementsKind, ofKind));
  return dense.length > 0 ? [...snapshots, new NamedPropertySnapshot(dense)] : snapshots;
}

/** Whether it is mostly empty or has named properties. @param count - the number of its values. */
function isSparse(array: readonly unknown[], count: number): boolean {
  if (count > array.length || array.length > (count + 1) * MAX_HOLES_PER_ELEMENT) return true;
  return array.includes(undefined) && count > array.reduce<number>((elements) => elements + 1, 0);
}

/** Moves the boxed numbers of a cloned array to one that is built element by element, and so has them unboxed. */
function packNumbers(numbers: readonly number[], kinds: Map<object, ElementsKind>): number[] {
  const built = Array.of<number>(); // a literal would start with the kind of the last array
  const kind = appendNumbers(numbers, built);
  const own = built.length <= MAX_TRIMMED_LENGTH ? built.slice() : built;
  kinds.set(own, kind);
  return own;
}

/**
 * Returns the kind of the numbers. Nothing may follow the loop: V8 optimizes it during its first run, and would deoptimize at
 * the end of every later one.
 */
function appendNumbers(from: readonly number[], to: number[]): ElementsKind {
  let kind: ElementsKind = 'integers';
  for (let at = 0; at < from.length; at++) {
    const element = from[at];
    if (kind === 'integers' && !Object.is(element, element | 0)) kind = 'doubles';
    to.push(element);
  }
  return kind;
}

function isCollection(value: unknown): value is Collection {
  return types.isMap(value) || types.isSet(value);
}
