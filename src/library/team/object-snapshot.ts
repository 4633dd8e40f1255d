/**
 * Detects writes to objects. Freezing them would not do: code outside strict mode ignores the failed write, and a Date or
 * an error changes without one.
 */
import { types } from 'node:util';
import type { Snapshot } from './array-snapshot.ts';

type Fields = Record<string, unknown>;

export function takeObjectSnapshots(objects: readonly object[]): Snapshot[] {
  const dates = objects.filter(types.isDate);
  const errors = objects.filter((object) => object instanceof Error);
  const snapshots: Snapshot[] = errors.map((error) => new MessageSnapshot(error));
  const unfrozen = objects.filter(Object.isExtensible);
  if (unfrozen.length > 0) snapshots.push(new FieldSnapshot(unfrozen));
  if (dates.length > 0) snapshots.push(new TimeSnapshot(dates));
  return snapshots;
}

/** Holds the keys and values of many objects end to end, in the order of `for … in`, which V8 reads without allocating. */
class FieldSnapshot implements Snapshot {
  readonly #objects: readonly Fields[];
  /** Where each object starts in the next two lists, and where the last one ends. */
  readonly #starts: Int32Array;
  readonly #keys: string[] = [];
  readonly #values: unknown[] = [];

  constructor(objects: readonly object[]) {
    this.#objects = objects as Fields[];
    this.#starts = new Int32Array(objects.length + 1);
    for (const [index, object] of this.#objects.entries()) {
      for (const key in object) {
        if (!Object.hasOwn(object, key)) continue;
        this.#keys.push(key);
        this.#values.push(object[key]);
      }
      this.#starts[index + 1] = this.#keys.length;
    }
  }

  restore(): object | undefined {
    let changed: object | undefined;
    for (let index = this.#nextChanged(0); index >= 0; index = this.#nextChanged(index + 1)) {
      const object = this.#objects[index];
      for (const key of Object.keys(object)) Reflect.deleteProperty(object, key);
      for (let at = this.#starts[index]; at < this.#starts[index + 1]; at++) {
        const field = { value: this.#values[at], writable: true, enumerable: true, configurable: true };
        Reflect.defineProperty(object, this.#keys[at], field);
      }
      changed ??= object;
    }
    return changed;
  }

  #nextChanged(first: number): number {
    const [objects, starts, keys, values] = [this.#objects, this.#starts, this.#keys, this.#values];
    for (let index = first; index < objects.length; index++) {
      const object = objects[index];
      let at = starts[index];
      for (const key in object) {
        // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimizes only this form away inside `for … in`
        if (!Object.prototype.hasOwnProperty.call(object, key)) continue;
        if (key !== keys[at] || !Object.is(object[key], values[at])) return index;
        at++;
      }
      if (at !== starts[index + 1]) return index;
    }
    return -1;
  }
}

/** Finds properties under symbols, which `for … in` and `Object.keys` leave out. A clone starts without any. */
export class SymbolSnapshot implements Snapshot {
  readonly #parts: readonly object[];

  constructor(parts: readonly object[]) {
    // The objects of Node.js keep their internal state under symbols.
    this.#parts = parts.filter((part) => Object.isExtensible(part) && !hasSymbols(part));
  }

  restore(): object | undefined {
    const changed = this.#parts.filter(hasSymbols);
    for (const part of changed) for (const key of Object.getOwnPropertySymbols(part)) Reflect.deleteProperty(part, key);
    return changed.at(0);
  }
}

function hasSymbols(part: object): boolean {
  return Object.getOwnPropertySymbols(part).length > 0;
}

class TimeSnapshot implements Snapshot {
  readonly #dates: readonly Date[];
  readonly #times: Float64Array;

  constructor(dates: readonly Date[]) {
    this.#dates = dates;
    this.#times = Float64Array.from(dates, (date) => date.getTime());
  }

  restore(): object | undefined {
    let changed: object | undefined;
    for (let index = 0; index < this.#dates.length; index++) {
      const date = this.#dates[index];
      if (Object.is(date.getTime(), this.#times[index])) continue;
      date.setTime(this.#times[index]);
      changed ??= date;
    }
    return changed;
  }
}

/** These fields of an error are not enumerable. */
class MessageSnapshot implements Snapshot {
  readonly #error: Error;
  readonly #fields: readonly (readonly [key: keyof Error, value: unknown])[];

  constructor(error: Error) {
    this.#error = error;
    this.#fields = (['message', 'stack', 'cause'] as const)
      .filter((key) => Object.hasOwn(error, key))
      .map((key) => [key, error[key]]);
  }

  restore(): object | undefined {
    const changed = this.#fields.filter(([key, value]) => !Object.is(this.#error[key], value));
    Object.assign(this.#error, Object.fromEntries(changed));
    return changed.length > 0 ? this.#error : undefined;
  }
}
