/**
 * Detects writes to plain arrays. Freezing them would not do: V8 reads a frozen array up to ten times as slowly, and a helper
 * outside strict mode ignores the failed write.
 */
import { copyByKeys, hasNamedProperties } from '../values/parts.ts';

/** How V8 stores the elements of an array. */
export type ElementsKind = 'integers' | 'doubles' | 'values' | 'sparse';
type DenseKind = Exclude<ElementsKind, 'sparse'>;

export interface Snapshot {
  /** Undoes all writes. Returns the first part that had changed. */
  restore(): object | undefined;
}

export interface CountedArray {
  readonly own: unknown[];
  /** The number of its elements that are no holes. */
  readonly count: number;
}

type Elements = Int32Array | Float64Array | unknown[];

/** Returns the index of the first changed array, beginning at `first`, or -1. */
type FindChanged = (arrays: readonly unknown[][], starts: Int32Array, elements: Elements, first: number) => number;

/** The loops must stay separate: where one `array[at]` sees several kinds, V8 converts all arrays to the most general one. */
const FIND_CHANGED: Readonly<Record<DenseKind, FindChanged>> = {
  integers(arrays, starts, elements, first) {
    for (let index = first; index < arrays.length; index++) {
      const array = arrays[index];
      const start = starts[index];
      if (array.length !== starts[index + 1] - start) return index;
      for (let at = 0; at < array.length; at++) if (!Object.is(array[at], elements[start + at])) return index;
    }
    return -1;
  },
  doubles(arrays, starts, elements, first) {
    for (let index = first; index < arrays.length; index++) {
      const array = arrays[index];
      const start = starts[index];
      if (array.length !== starts[index + 1] - start) return index;
      for (let at = 0; at < array.length; at++) if (!Object.is(array[at], elements[start + at])) return index;
    }
    return -1;
  },
  values(arrays, starts, elements, first) {
    for (let index = first; index < arrays.length; index++) {
      const array = arrays[index];
      const start = starts[index];
      if (array.length !== starts[index + 1] - start) return index;
      for (let at = 0; at < array.length; at++) if (!Object.is(array[at], elements[start + at])) return index;
    }
    return -1;
  },
};

/** A batch ends at this number of elements and arrays, far below V8's limits on arguments and on an array's length. */
const BATCH_SIZE = 8192;

/** Finds new named properties of dense arrays, such as `array[-1]`. */
export class NamedPropertySnapshot implements Snapshot {
  readonly #arrays: readonly CountedArray[];

  constructor(arrays: readonly CountedArray[]) {
    this.#arrays = arrays;
  }

  restore(): object | undefined {
    const changed = this.#arrays.filter(({ own, count }) => hasNamedProperties(own, count));
    for (const { own } of changed) refill(own, own.slice());
    return changed.at(0)?.own;
  }
}

export function takeSnapshots(kind: ElementsKind, arrays: readonly unknown[][]): Snapshot[] {
  if (kind === 'sparse') return arrays.map((array) => new SparseSnapshot(array));
  const batches: unknown[][][] = [];
  let size = Infinity;
  for (const array of arrays) {
    size += array.length + 1;
    if (size <= BATCH_SIZE) batches.at(-1)!.push(array);
    else {
      batches.push([array]);
      size = array.length + 1;
    }
  }
  return batches.map((batch) => new DenseSnapshot(kind, batch));
}

/** Holds the elements of many arrays end to end, so that a small array costs no call and no cache miss of its own. */
class DenseSnapshot implements Snapshot {
  readonly #arrays: readonly unknown[][];
  /** Where each array starts in `#elements`, and where the last one ends. */
  readonly #starts: Int32Array;
  readonly #elements: Elements;
  readonly #findChanged: FindChanged;

  constructor(kind: DenseKind, arrays: readonly unknown[][]) {
    this.#arrays = arrays;
    this.#starts = new Int32Array(arrays.length + 1);
    for (let index = 0; index < arrays.length; index++)
      this.#starts[index + 1] = this.#starts[index] + arrays[index].length;
    this.#elements = concatenate(kind, this.#arrays, this.#starts);
    this.#findChanged = FIND_CHANGED[kind];
  }

  restore(): object | undefined {
    let changed: object | undefined;
    for (let index = this.#nextChanged(0); index >= 0; index = this.#nextChanged(index + 1)) {
      refill(this.#arrays[index], this.#elements.slice(this.#starts[index], this.#starts[index + 1]));
      changed ??= this.#arrays[index];
    }
    return changed;
  }

  #nextChanged(first: number): number {
    return this.#findChanged(this.#arrays, this.#starts, this.#elements, first);
  }
}

/** Compares an array that is mostly empty, or has named properties, by its keys. */
class SparseSnapshot implements Snapshot {
  readonly #array: unknown[];
  readonly #original: unknown[];

  constructor(own: unknown[]) {
    this.#array = own;
    this.#original = copyByKeys(own);
  }

  restore(): object | undefined {
    const original = this.#original;
    const entries = Object.entries(this.#array);
    const isUnchanged =
      this.#array.length === original.length &&
      entries.length === Object.keys(original).length &&
      entries.every(([key, value]) => Object.is(value, Reflect.get(original, key)));
    if (isUnchanged) return undefined;
    refill(this.#array, original);
    return this.#array;
  }
}

function concatenate(kind: DenseKind, arrays: readonly unknown[][], starts: Int32Array): Elements {
  if (kind === 'values') return ([] as unknown[]).concat(...arrays); // keeps holes
  const elements = new (kind === 'integers' ? Int32Array : Float64Array)(starts[arrays.length]);
  for (let index = 0; index < arrays.length; index++) elements.set(arrays[index] as number[], starts[index]);
  return elements;
}

function refill(array: unknown[], original: Elements): void {
  array.length = 0;
  for (const name of Reflect.ownKeys(array)) Reflect.deleteProperty(array, name);
  Object.assign(array, original, { length: original.length });
}
