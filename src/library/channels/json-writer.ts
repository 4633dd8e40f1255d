/** Turns a message into JSON text, with tags for the values that JSON lacks (json-tags.ts). */
import { types } from 'node:util';
import { typeName } from '../memory/quoted.ts';
import { isHandle } from '../shared.ts';
import { cloneValue } from '../threads/clone.ts';
import { ERROR_CLASSES, type Parts, TAG, type ViewParts } from './json-tags.ts';
import { ObjectNumbers } from './object-numbers.ts';

/** No channel carries a longer message. */
const MAX_BUFFER_BYTES = 2 ** 27;

type Fields = Record<string, unknown>;
/** The key or index under which a value was found, for errors. */
type Place = string | number | undefined;

interface BufferEntry {
  readonly number: number;
  /** The part of the buffer that travels. */
  bytes: Uint8Array;
  /** The only view of the buffer, while nothing else in the message refers to it. */
  onlyView?: ViewParts | undefined;
}

export class Unsendable extends TypeError {
  readonly code = 'ERR_CROSSCORE_INVALID_ARGUMENT';

  constructor(found: string, place?: Place, options?: ErrorOptions) {
    const where = typeof place === 'string' ? ` in '${place}'` : '';
    super(`Expected a value that a channel can copy, found ${found}${where}: convert it, or use postMessage.`, options);
  }
}

/** @throws TypeError if the message cannot be copied, and whatever its getters throw. */
export function toJson(message: unknown): string {
  if (message === undefined) throw new Unsendable('undefined, which a receiver could not tell from a timeout');
  const tree = treeOf(message);
  try {
    return JSON.stringify(tree);
  } catch (cause) {
    throw new Unsendable('a message that is too deep or too long', undefined, { cause });
  }
}

/** Returns a copy, so each getter runs once, and JSON.stringify meets no `toJSON` method. */
function treeOf(message: unknown): unknown {
  if (isJsonPrimitive(message)) return message;
  if (!isPlainObject(message)) return new Writer().treeOf(message);
  const copy = { ...message };
  // Most messages are flat, and need no writer.
  for (const key in copy) if (key === TAG || !isJsonPrimitive(copy[key])) return new Writer().treeOfCopy(message, copy);
  return copy;
}

class Writer {
  readonly #objects = new ObjectNumbers();
  /** Shallow copies, whose values are yet to be replaced. */
  readonly #copies: (Fields | unknown[])[] = [];
  #buffers: Map<object, BufferEntry> | undefined;
  #hasTags = false;

  treeOf(message: unknown): unknown {
    return this.#complete(this.#nodeOf(message, undefined));
  }

  treeOfCopy(message: Fields, shallowCopy: Fields): unknown {
    this.#objects.find(message);
    this.#copies.push(shallowCopy);
    return this.#complete(shallowCopy);
  }

  #complete(root: unknown): unknown {
    const copies = this.#copies;
    for (let at = 0; at < copies.length; at++) {
      const copy = copies[at];
      if (Array.isArray(copy)) this.#replaceElements(copy);
      else this.#replaceFields(copy);
    }
    return this.#hasTags ? { [TAG]: [root, ...Array.from(this.#buffers?.values() ?? [], base64Of)] } : root;
  }

  #replaceElements(copy: unknown[]): void {
    for (let at = 0; at < copy.length; at++) if (!isJsonPrimitive(copy[at])) copy[at] = this.#nodeOf(copy[at], at);
  }

  #replaceFields(copy: Fields): void {
    for (const key in copy) {
      const value = copy[key];
      if (isJsonPrimitive(value) && key !== TAG) continue;
      // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimizes only this form away
      if (!Object.prototype.hasOwnProperty.call(copy, key)) continue;
      const node = isJsonPrimitive(value) ? value : this.#nodeOf(value, key);
      if (key === TAG) Object.assign(copy, this.#tag(['field', node]));
      else copy[key] = node;
    }
  }

  #nodeOf(value: unknown, place: Place): unknown {
    if (typeof value !== 'object' || value === null) return this.#tag(primitiveParts(value, place));
    const number = this.#objects.find(value);
    if (number >= 0) return this.#tag(['reference', number]);
    if (Array.isArray(value)) return this.#arrayNode(value);
    return isPlainObject(value) ? this.#objectNode(value) : this.#instanceNode(value, place);
  }

  #instanceNode(object: object, place: Place): unknown {
    if (object instanceof Error) return this.#container(errorParts(object));
    if (typeName(object) !== 'Object') {
      const parts = this.#builtInParts(object, place);
      if (parts) return this.#tag(parts);
      if (types.isMap(object)) return this.#container(['Map', ...[...Map.prototype.entries.call(object)].flat()]);
      if (types.isSet(object)) return this.#container(['Set', ...Set.prototype.values.call(object)]);
      if (types.isNativeError(object)) return this.#container(errorParts(object)); // of another realm
    }
    requireOrdinary(object, place);
    return this.#objectNode(object);
  }

  #arrayNode(array: unknown[]): unknown {
    // It includes named properties, and is much faster than listing the keys.
    const copy = Object.values(array);
    if (copy.length !== array.length || hasHoles(array))
      return this.#container(['Array', array.length, ...Object.keys(array).flatMap((key, at) => [key, copy[at]])]);
    this.#copies.push(copy);
    return copy;
  }

  #objectNode(object: object): unknown {
    const copy: Fields = { ...object };
    this.#copies.push(copy);
    return copy;
  }

  /** The parts of a built-in object that refers to no other values. */
  #builtInParts(object: object, place: Place): Parts | undefined {
    if (types.isDate(object)) return ['Date', Date.prototype.getTime.call(object)];
    if (ArrayBuffer.isView(object)) return this.#viewParts(object, place);
    if (types.isAnyArrayBuffer(object)) return ['ArrayBuffer', this.#wholeBuffer(object, place).number];
    if (types.isRegExp(object)) return ['RegExp', object.source, object.flags];
    if (!types.isBoxedPrimitive(object)) return undefined;
    const primitive: unknown = object.valueOf();
    if (typeof primitive === 'symbol') throw new Unsendable('Symbol', place);
    return ['boxed', typeof primitive, textOf(primitive)];
  }

  #viewParts(view: ArrayBufferView, place: Place): ViewParts {
    const { buffer, byteOffset, byteLength } = view;
    requireUnshared(buffer, place);
    const className = types.isTypedArray(view) ? view[Symbol.toStringTag] : 'DataView';
    this.#buffers ??= new Map();
    // A small Buffer shares its ArrayBuffer with unrelated ones.
    const owner = Buffer.isBuffer(view) && byteLength < buffer.byteLength ? view : buffer;
    if (this.#buffers.has(owner))
      return ['view', className, this.#wholeBuffer(buffer, place).number, byteOffset, byteLength];
    const number = this.#buffers.size;
    const onlyView: ViewParts = ['view', className, number, 0, byteLength];
    this.#buffers.set(owner, { number, bytes: new Uint8Array(buffer, byteOffset, byteLength), onlyView });
    return onlyView;
  }

  #wholeBuffer(buffer: ArrayBufferLike, place: Place): BufferEntry {
    requireUnshared(buffer, place);
    this.#buffers ??= new Map();
    const entry = this.#buffers.get(buffer) ?? { number: this.#buffers.size, bytes: new Uint8Array(buffer) };
    if (entry.onlyView) {
      entry.onlyView[3] = entry.bytes.byteOffset;
      entry.onlyView = undefined;
      entry.bytes = new Uint8Array(buffer);
    }
    this.#buffers.set(buffer, entry);
    return entry;
  }

  #container(parts: Parts): object {
    this.#copies.push(parts);
    return this.#tag(parts);
  }

  #tag(parts: Parts): object {
    this.#hasTags = true;
    return { [TAG]: parts };
  }
}

/** Reading `constructor` is several times as fast as asking for the prototype. The objects that it misses only take longer. */
function isPlainObject(value: unknown): value is Fields {
  return (value as object).constructor === Object && !Array.isArray(value);
}

function isJsonPrimitive(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  return typeof value === 'string' || typeof value === 'boolean' || value === null;
}

function primitiveParts(value: unknown, place: Place): Parts {
  const type = typeof value;
  if (type === 'undefined') return [type];
  if (type === 'number' || type === 'bigint') return [type, textOf(value)];
  throw new Unsendable(type === 'symbol' ? 'Symbol' : 'Function', place);
}

function textOf(primitive: unknown): string {
  return Object.is(primitive, -0) ? '-0' : String(primitive);
}

function hasHoles(array: readonly unknown[]): boolean {
  return array.includes(undefined) && array.findIndex((_, at) => !(at in array)) >= 0;
}

function base64Of({ bytes }: BufferEntry): string {
  if (bytes.length > MAX_BUFFER_BYTES) throw new Unsendable(`a buffer of ${bytes.length} bytes`);
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
}

function requireUnshared(buffer: ArrayBufferLike, place: Place): void {
  if (types.isSharedArrayBuffer(buffer)) throw new Unsendable('shared memory', place);
}

/** Rejects an object whose contents are not in its own enumerable properties. */
function requireOrdinary(object: object, place: Place): void {
  if (isHandle(object)) throw new Unsendable(object.kind, place);
  const hasFields = Object.keys(object).length > 0;
  const type = typeName(object);
  // A program's own class may have a name for `toString` too, as big numbers do.
  if (type !== 'Object' && !(hasFields && isCloneable(object))) throw new Unsendable(type, place);
  if (!hasFields && 'toJSON' in object)
    throw new Unsendable(`an instance of ${object.constructor?.name} without public fields`, place);
}

/** Structured cloning would drop an error's own fields, such as `code`. They are kept here, unless they cannot be cloned. */
function errorParts(error: Error): Parts {
  const isOfClass = (name: string): boolean => error.name === name || error instanceof Reflect.get(globalThis, name);
  const parts: Parts = ['Error', ERROR_CLASSES.find(isOfClass) ?? 'Error', Object.keys(error)];
  const inherited = ['name', 'message', 'code'].filter((key) => key in error);
  for (const key of new Set([...Object.getOwnPropertyNames(error), ...inherited])) {
    const value: unknown = Reflect.get(error, key);
    if (key === 'cause' || isCloneable(value)) parts.push(key, value);
  }
  return parts;
}

function isCloneable(value: unknown): boolean {
  if (isJsonPrimitive(value)) return true;
  try {
    cloneValue(value);
    return true;
  } catch {
    return false;
  }
}
