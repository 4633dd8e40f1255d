/** Restores the values for which json-writer.ts has written tags (json-tags.ts). */
import { type Parts, TAG } from './json-tags.ts';

type Fields = Record<string, unknown>;

export function fromJson(text: string): unknown {
  // An envelope has TAG as its first key. Testing the text is faster than a look-up in objects of many shapes.
  return text[2] === TAG ? restoreTags(JSON.parse(text)) : JSON.parse(text);
}

/** @param parsed - a message's JSON value, which it modifies. */
export function restoreTags(parsed: unknown): unknown {
  const envelope = typeof parsed === 'object' ? (parsed as Fields | null)?.[TAG] : undefined;
  if (envelope === undefined) return parsed;
  const [root, ...buffers] = envelope as [unknown, ...string[]];
  return new Reader(buffers).messageOf(root);
}

/** It meets the objects in the order in which the writer has numbered them. */
class Reader {
  readonly #buffers: readonly ArrayBuffer[];
  readonly #objects: object[] = [];
  /** Each restores the contents of one object. */
  readonly #fills: (() => void)[] = [];

  constructor(buffers: readonly string[]) {
    this.#buffers = buffers.map(bufferFrom);
  }

  messageOf(root: unknown): unknown {
    const message = this.#valueOf(root);
    for (const fill of this.#fills) fill(); // An array's iterator also yields what is pushed meanwhile.
    return message;
  }

  #valueOf(node: unknown): unknown {
    if (typeof node !== 'object' || node === null) return node;
    const parts = (node as Fields)[TAG] as Parts | undefined;
    if (parts === undefined) return this.#numbered(this.#plain(node));
    switch (parts[0]) {
      case 'undefined':
        return undefined;
      case 'number':
      case 'bigint':
        return primitiveFrom(parts[0], parts[1]);
      case 'reference':
        return this.#objects[parts[1]];
      case 'field':
        return this.#numbered(this.#plain(Object.assign(node, { [TAG]: parts[1] })));
      default:
        return this.#numbered(this.#objectFrom(parts));
    }
  }

  #numbered(object: object): object {
    this.#objects.push(object);
    return object;
  }

  #plain(node: object): object {
    this.#fills.push(() => this.#restoreIn(node));
    return node;
  }

  #restoreIn(node: object): void {
    if (Array.isArray(node)) for (let at = 0; at < node.length; at++) node[at] = this.#valueOf(node[at]);
    else for (const key of Object.keys(node)) (node as Fields)[key] = this.#valueOf((node as Fields)[key]);
  }

  #objectFrom(parts: Parts): object {
    switch (parts[0]) {
      case 'Date':
        return new Date(parts[1] ?? Number.NaN); // JSON writes the time of an invalid date as null.
      case 'RegExp':
        return new RegExp(parts[1], parts[2]);
      case 'boxed':
        return Object(primitiveFrom(parts[1], parts[2]));
      case 'ArrayBuffer':
        return this.#buffers[parts[1]];
      case 'view': {
        const [, className, bufferNumber, byteOffset, byteLength] = parts;
        const View = Reflect.get(globalThis, className);
        return new View(this.#buffers[bufferNumber], byteOffset, byteLength / (View.BYTES_PER_ELEMENT ?? 1));
      }
      default:
        return this.#containerFrom(parts);
    }
  }

  #containerFrom(parts: Parts): object {
    const container = emptyContainer(parts);
    this.#fills.push(() => {
      this.#restoreIn(parts);
      fillContainer(container, parts);
    });
    return container;
  }
}

function emptyContainer([kind, detail]: Parts): object {
  if (kind === 'Map') return new Map();
  if (kind === 'Set') return new Set();
  if (kind === 'Array') return new Array(detail);
  return detail === 'AggregateError' ? new AggregateError([]) : new (Reflect.get(globalThis, detail as string))();
}

function fillContainer(container: object, parts: Parts): void {
  if (container instanceof Set) for (const element of parts.slice(1)) container.add(element);
  else if (container instanceof Map)
    for (let at = 1; at < parts.length; at += 2) container.set(parts[at], parts[at + 1]);
  else if (parts[0] === 'Error') defineFields(container, parts.slice(3), parts[2]);
  else defineFields(container, parts.slice(2));
}

/** An assignment would fail for `__proto__`, and for the name of a DOMException. */
function defineFields(object: object, entries: readonly unknown[], enumerableKeys?: readonly string[]): void {
  for (let at = 0; at < entries.length; at += 2) {
    const key = entries[at] as string;
    const enumerable = enumerableKeys?.includes(key) ?? true;
    Object.defineProperty(object, key, { value: entries[at + 1], enumerable, writable: true, configurable: true });
  }
}

function primitiveFrom(type: string, text: string): unknown {
  if (type === 'number') return Number(text);
  if (type === 'bigint') return BigInt(text);
  return type === 'boolean' ? text === 'true' : text;
}

function bufferFrom(base64: string): ArrayBuffer {
  const buffer = new ArrayBuffer(Buffer.byteLength(base64, 'base64'));
  Buffer.from(buffer).write(base64, 'base64');
  return buffer;
}
