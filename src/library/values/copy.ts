/**
 * The walk over a user's value that channels, pools and teams share. A value arrives as a structured clone, and an error keeps
 * its fields.
 *
 * The walk runs each getter once, and builds a copy that is safe to serialize. Strings are not copied, and an object that occurs
 * twice is copied once, so the copy takes no more memory than the value. What serializing would lose goes into notes.
 */
import { types } from 'node:util';
import { typeError } from '../memory/errors.ts';
import { type Binary, bufferOf, isBinary, isDetached, replaceBuffers } from './buffers.ts';
import { cloneValue } from './clone.ts';
import { Copies } from './copies.ts';
import { createDate, readTime } from './dates.ts';
import { isError, takeErrorApart } from './errors.ts';
import { cloneError, describePart } from './failures.ts';
import { type Collection, type Fields, fillCollection, type Key, type Notes, type Packed } from './notes.ts';
import {
  cloneAsPlain,
  copyByKeys,
  hasObjectPrototype,
  hasOwnGetter,
  isDense,
  isHandle,
  isOrdinary,
  isPlainObject,
  isSimpleArray,
  readableFields,
} from './parts.ts';
import { findPath } from './paths.ts';
import type { Rules } from './rules.ts';
import { isCloneableView, uncloneableView } from './views.ts';

/** The walk recurses up to this depth. V8's serializers recurse without a limit, so a deeper value is flattened for them. */
const MAX_DEPTH = 200;
/**
 * Getters can create objects without end. One below this depth keeps the walk recursing, so that such a value overflows the
 * stack, as in `structuredClone`, instead of the heap.
 */
const GETTER_DEPTH = MAX_DEPTH - 16;
/** Below this depth in an error, an object with a getter is copied or left out as a whole, for the same reason. */
const OPTIONAL_GETTER_DEPTH = 4;

/** The prototypes of the objects of Node.js that have been cloned, so that further ones need no trial. */
const cloneable = new WeakSet<object>();

/** A field of a part of the copy. */
type Slot = readonly [holder: Fields, key: Key];

export class Copy implements Packed {
  value: unknown;
  notes: Notes | undefined;
  /** The length of all strings, counted each time that they occur. */
  characters = 0;
  /** The number of fields and elements. */
  size = 0;
  /** The buffers that were allocated for the copy. */
  ownBuffers: readonly ArrayBuffer[] | undefined;
  readonly objects: Copies;
  readonly #original: unknown;
  readonly #rules: Rules;
  /** Whether this walk only tries whether a field of an error can be copied. */
  readonly #isTrial: boolean;
  #isDeep = false;
  #isInError = false;
  // Most values need none of these lists.
  #deferred: (() => void)[] | undefined;
  #binarySlots: Slot[] | undefined;
  #optionalSlots: [...Slot, depth: number][] | undefined;
  #collections: [Collection, unknown[]][] | undefined;

  /**
   * @param notes - those of earlier values of the same message, to which it adds.
   * @throws a DataCloneError or the error of `refuse`, what a getter throws, and a RangeError for a view that cloning would corrupt.
   */
  static of(value: unknown, rules: Rules, notes?: Notes): Copy {
    const copy = new Copy(value, rules, notes);
    const root = [value];
    if (rules.isThrown) copy.#optionalSlots = [[root as never, 0, 0]];
    else root[0] = copy.#copy(value, root as never, 0, 0);
    copy.#finish();
    if (!(0 in root)) throw typeError('The thrown value cannot be cloned.');
    copy.value = root[0];
    return copy;
  }

  private constructor(original: unknown, rules: Rules, notes: Notes | undefined, known?: Copies) {
    this.#original = original;
    this.#rules = rules;
    this.notes = notes;
    this.objects = new Copies(known);
    this.#isTrial = this.#isInError = known !== undefined;
  }

  /** What is posted for it. */
  get packed(): Packed {
    return { value: this.value, notes: this.notes };
  }

  /** The views and buffers in the copy. */
  get binaries(): Binary[] {
    return this.#binarySlots?.map(([holder, key]) => holder[key] as Binary).filter(isBinary) ?? [];
  }

  #finish(): void {
    this.#runDeferred();
    // These come last, so that an object that is also outside an error loses nothing. The list grows meanwhile.
    this.#isInError = true;
    if (this.#optionalSlots)
      for (const [holder, key, depth] of this.#optionalSlots) this.#copyOrOmit(holder, key, depth);
    if (this.#binarySlots) this.#placeBinaries(this.#binarySlots);
    if (this.#isDeep) this.#flatten();
    else if (this.#collections)
      for (const [collection, entries] of this.#collections) fillCollection(collection, entries);
  }

  #copy(part: unknown, holder: Fields, key: Key, depth: number): unknown {
    if (typeof part !== 'object' || part === null) return this.#notePrimitive(part, key);
    const known = this.objects.find(part);
    if (known) return known;
    // A channel reads through a proxy, because looking for one would slow down its encoder.
    if (!this.#rules.refuse && types.isProxy(part)) this.#reject(part, key);
    if (Array.isArray(part)) return this.#copyArray(part, depth + 1);
    return hasObjectPrototype(part)
      ? this.#copyFields(part, key, depth + 1)
      : this.#copyInstance(part, holder, key, depth + 1);
  }

  #notePrimitive(part: unknown, key: Key): unknown {
    if (typeof part === 'string') this.characters += part.length;
    else if (typeof part === 'function' || typeof part === 'symbol') this.#reject(part, key);
    return part;
  }

  #reject(part: unknown, key: Key, cause?: unknown): never {
    // An error only loses the field, so this message is never shown.
    const path = this.#isInError ? [] : (findPath(this.#original, part) ?? [key]);
    const found = path.length > 0 ? `${describePart(part)} in '${path.join('.')}'` : describePart(part);
    throw this.#rules.refuse?.(part, found) ?? cloneError(part, found, cause);
  }

  #copyFields(object: object, key: Key, depth: number): object {
    const copy: Fields = { ...object };
    let count = 0;
    for (const name in copy) {
      const field = copy[name];
      if (typeof field === 'object' && field !== null) {
        if (isHandle(copy)) return this.#borrowHandle(object, key);
        this.objects.add(object, copy);
        const recurses = depth > GETTER_DEPTH && hasOwnGetter(object);
        this.#isDeep ||= recurses;
        this.#fillFields(copy, count, recurses ? GETTER_DEPTH : depth);
        return copy;
      }
      // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimizes only this form away inside `for … in`
      if (Object.prototype.hasOwnProperty.call(copy, name)) this.#notePrimitive(field, name);
      count++;
    }
    this.size += count;
    return this.objects.add(object, copy);
  }

  /** Replaces the fields of a shallow copy by their copies, except the first `skipped`. */
  #fillFields(copy: Fields, skipped: number, depth: number): void {
    if (depth > MAX_DEPTH) {
      this.#defer(this.#fillFields.bind(this, copy, skipped, 0));
      return;
    }
    let count = 0;
    for (const key in copy) {
      // biome-ignore lint/suspicious/noPrototypeBuiltins: as above
      if (count++ < skipped || !Object.prototype.hasOwnProperty.call(copy, key)) continue;
      const field = copy[key];
      if (typeof field === 'object' && field !== null) copy[key] = this.#copy(field, copy, key, depth);
      else this.#notePrimitive(field, key);
    }
    this.size += count;
  }

  #copyArray(array: unknown[], depth: number): unknown[] {
    if (!isSimpleArray(array)) return this.#copyByKeys(array, array, depth);
    const elements = array.slice();
    // The loop over the elements would make V8 box the numbers, which matters unless the copy becomes bytes at once.
    if (!this.#rules.refuse && elements.findIndex(isNoNumber) < 0) {
      this.size += elements.length;
      return this.objects.add(array, this.#rules.adoptNumbers?.(elements as number[]) ?? elements);
    }
    if (elements.includes(undefined) && !isDense(elements)) return this.#copyByKeys(array, elements, depth);
    // V8 knows that this array has no holes, and so serializes it several times as fast.
    const copy = [...elements];
    this.#fillElements(this.objects.add(array, copy), depth);
    return copy;
  }

  #copyByKeys(array: unknown[], elements: unknown[], depth: number): unknown[] {
    const copy = this.objects.add(array, copyByKeys(elements));
    this.#fillFields(copy as never, 0, depth);
    return copy;
  }

  #fillElements(copy: unknown[], depth: number): void {
    if (depth > MAX_DEPTH) {
      this.#defer(this.#fillElements.bind(this, copy, 0));
      return;
    }
    this.size += copy.length;
    for (let at = 0; at < copy.length; at++) {
      const element = copy[at];
      if (typeof element === 'object' && element !== null) copy[at] = this.#copy(element, copy as never, at, depth);
      else this.#notePrimitive(element, at);
    }
  }

  #copyInstance(object: object, holder: Fields, key: Key, depth: number): object {
    if (types.isDate(object)) return this.objects.add(object, createDate(readTime(object)));
    if (isBinary(object)) return this.#noteBinary(object, holder, key);
    if (types.isMap(object)) return this.#copyCollection(object, new Map(), depth);
    if (types.isSet(object)) return this.#copyCollection(object, new Set(), depth);
    if (isError(object)) return this.#copyError(object);
    if (isHandle(object)) return this.#borrowHandle(object, key);
    if (this.#rules.transfer?.includes(object)) return object;
    if (isOrdinary(object)) return this.#copyFields(object, key, depth);
    if (types.isRegExp(object)) return this.objects.add(object, new RegExp(object));
    if (types.isBoxedPrimitive(object) && !types.isSymbolObject(object)) return object; // Its value cannot change.
    return this.#copyOpaque(object, key);
  }

  /** Only Node.js knows how to clone its own objects, such as a Blob, and which ones it cannot clone. */
  #copyOpaque(object: object, key: Key): object {
    const { isKept, refuse } = this.#rules;
    if (refuse) return this.objects.add(object, cloneAsPlain(object) ?? this.#reject(object, key));
    const isBorrowed = !isKept && !this.#isTrial;
    const prototype = Object.getPrototypeOf(object) ?? object;
    if (isBorrowed && cloneable.has(prototype)) return object;
    let clone: object;
    try {
      clone = cloneValue(object);
    } catch (cause) {
      this.#reject(object, key, cause);
    }
    cloneable.add(prototype);
    return isBorrowed ? object : this.objects.add(object, clone);
  }

  /** The getters of a shared object must run when it is posted (shared-memory.ts). */
  #borrowHandle(handle: object, key: Key): object {
    if (this.#rules.refuse) this.#reject(handle, key);
    return handle;
  }

  /** The collection is filled at the end, when the views among its entries have their final form. */
  #copyCollection(collection: Collection, copy: Collection, depth: number): Collection {
    const entries: unknown[] = [];
    if (copy instanceof Map) Map.prototype.forEach.call(collection, (entry, key) => entries.push(key, entry));
    else Set.prototype.forEach.call(collection, (entry) => entries.push(entry));
    this.#collections ??= [];
    this.#collections.push([this.objects.add(collection, copy), entries]);
    this.#fillElements(entries, depth);
    return copy;
  }

  #copyError(error: Error): Error {
    const note = takeErrorApart(error);
    this.notes ??= {};
    this.notes.errors ??= [];
    this.notes.errors.push(note);
    this.#optionalSlots ??= [];
    for (const key of Object.keys(note.fields)) this.#optionalSlots.push([note.fields, key, 0]);
    return this.objects.add(error, note.blank);
  }

  /** Copies a field of an error, or deletes it. */
  #copyOrOmit(holder: Fields, key: Key, depth: number): void {
    const field = holder[key];
    try {
      if (typeof field === 'object' && field !== null && !this.objects.find(field)) {
        if (
          !types.isProxy(field) &&
          (Array.isArray(field) || isPlainObject(field)) &&
          !isHandle(field) &&
          !(depth > OPTIONAL_GETTER_DEPTH && hasOwnGetter(field))
        ) {
          holder[key] = this.#copyOptionalFields(field, depth + 1);
          return;
        }
        // Whatever else has a part that cannot be copied, such as a socket, is left out as a whole.
        const trial = new Copy(field, this.#rules, undefined, this.objects);
        trial.#copy(field, holder, key, 0);
        trial.#runDeferred();
      }
      holder[key] = this.#copy(field, holder, key, depth);
      this.#runDeferred();
    } catch {
      delete holder[key];
    }
  }

  #copyOptionalFields(object: object, depth: number): Fields {
    const copy = Array.isArray(object) ? copyByKeys(object) : readableFields(object);
    this.#isDeep ||= depth > MAX_DEPTH;
    for (const key of Object.keys(copy)) this.#optionalSlots!.push([copy as Fields, key, depth]);
    return this.objects.add(object, copy as Fields);
  }

  /** It stays in place until all views of its buffer are known. */
  #noteBinary(part: Binary, holder: Fields, key: Key): Binary {
    const buffer = bufferOf(part);
    const isShared = types.isSharedArrayBuffer(buffer);
    if (isShared ? this.#rules.refuse : isDetached(buffer)) this.#reject(part, key);
    if (!isShared && this.#isInError && this.#rules.errorsNeedSharing) throw typeError('The memory is not shared.');
    this.#binarySlots ??= [];
    this.#binarySlots.push([holder, key]);
    return part;
  }

  #placeBinaries(slots: readonly Slot[]): void {
    const { replacements, ownBuffers } = replaceBuffers(this.binaries, this.#rules);
    this.ownBuffers = ownBuffers;
    for (const [holder, key] of slots) {
      const original = holder[key] as Binary;
      const part = replacements.get(original) ?? original;
      holder[key] = part;
      if (ArrayBuffer.isView(part) && !isCloneableView(part)) {
        if (!this.#rules.isThrown) throw uncloneableView(part);
        delete holder[key];
      } else if (this.#rules.keepsBuffers && Buffer.isBuffer(original)) {
        this.notes ??= {};
        this.notes.buffers ??= [];
        this.notes.buffers.push(part as Uint8Array);
      }
    }
  }

  #defer(fill: () => void): void {
    this.#isDeep = true;
    this.#deferred ??= [];
    this.#deferred.push(fill);
  }

  #runDeferred(): void {
    for (let fill = this.#deferred?.pop(); fill; fill = this.#deferred?.pop()) fill();
  }

  /** Moves all references between the objects of the copy to the notes. */
  #flatten(): void {
    this.notes ??= {};
    this.notes.links ??= [];
    this.notes.collections = (this.notes.collections ?? []).concat(this.#collections ?? []);
    for (const copy of this.objects.copies()) {
      for (const [key, field] of Object.entries(copy)) {
        if (typeof field !== 'object' || field === null) continue;
        this.notes.links.push([copy as Fields, key, field]);
        (copy as Fields)[key] = null;
      }
    }
  }
}

function isNoNumber(value: unknown): boolean {
  return typeof value !== 'number';
}
