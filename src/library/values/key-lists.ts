/**
 * The keys of an object in a record, and each thread's caches of them. The caches only save time: every record has its keys.
 *
 * A list is a header word and the keys as JSON strings with commas, in UTF-8 and padded to whole words. The header has the
 * number of those words in its low half, and their hash in its high half.
 */
import type { RecordMemory } from './encoding.ts';

/** Of all the lists of a record, because an object has two bytes for the place of its list. */
export const MAX_LIST_WORDS = 2 ** 16 - 1;

/** About the most that each cache takes. A full one is emptied. */
const MAX_CACHE_BYTES = 2 ** 20;
/** About what a cached key takes besides its characters. */
const KEY_BYTES = 128;
const MAX_LINKED_CHILDREN = 16;

/** A sequence of keys, as a node of a trie. Objects of one kind take the same path through it. */
export class Shape {
  static #root = new Shape(undefined, '');
  static #cachedBytes = 0;

  /** The last record that had this list, and its place there. */
  recordId = -1;
  place = 0;
  readonly #parent: Shape | undefined;
  readonly #key: string;
  /** The first children form a linked list, which is faster to search than a Map. */
  #firstChild: Shape | undefined;
  #nextSibling: Shape | undefined;
  #furtherChildren: Map<string, Shape> | undefined;
  #words: readonly number[] | undefined;

  private constructor(parent: Shape | undefined, key: string) {
    this.#parent = parent;
    this.#key = key;
  }

  static empty(): Shape {
    return Shape.#root;
  }

  /** An object that is being encoded goes on in the old trie. */
  static #countBytes(bytes: number): void {
    Shape.#cachedBytes += bytes;
    if (Shape.#cachedBytes <= MAX_CACHE_BYTES) return;
    Shape.#root = new Shape(undefined, '');
    Shape.#cachedBytes = 0;
  }

  followedBy(key: string): Shape {
    let count = 0;
    for (let child = this.#firstChild; child !== undefined; child = child.#nextSibling, count++)
      if (child.#key === key) return child;
    return this.#furtherChildren?.get(key) ?? this.#addChild(key, count < MAX_LINKED_CHILDREN);
  }

  /** The list, with its header. */
  words(): readonly number[] {
    this.#words ??= this.#createWords();
    return this.#words;
  }

  #addChild(key: string, isLinked: boolean): Shape {
    const child = new Shape(this, key);
    if (isLinked) {
      child.#nextSibling = this.#firstChild;
      this.#firstChild = child;
    } else {
      this.#furtherChildren ??= new Map();
      this.#furtherChildren.set(key, child);
    }
    Shape.#countBytes(KEY_BYTES + 2 * key.length);
    return child;
  }

  #createWords(): number[] {
    const keys: string[] = [];
    for (let shape: Shape = this; shape.#parent; shape = shape.#parent) keys.push(shape.#key);
    // Without a prototype, the array inherits no `toJSON`.
    const json = JSON.stringify(Object.setPrototypeOf(keys.reverse(), null));
    const bytes = Buffer.from(`${json.slice(1, -1)}   `);
    const words = [0];
    let hash = 0;
    for (let at = 0; at + 4 <= bytes.length; at += 4) {
      const word = bytes.readInt32LE(at);
      words.push(word);
      hash = Math.imul(hash ^ (hash >>> 16) ^ word, 0x9e3779b1);
    }
    words[0] = (hash & ~MAX_LIST_WORDS) | (words.length - 1);
    Shape.#countBytes(8 * words.length);
    return words;
  }
}

/** Where the values of an object's fields come from. */
interface Source {
  next(): unknown;
}

/** Compiling takes as long as it saves for about this many objects. */
const USES_BEFORE_COMPILING = 1000;

/** The keys of a kind of object, in the thread that decodes it. */
export class KeyList {
  /** The list as it is in a record. It is empty unless the list is cached. */
  readonly words: number[] = [];
  readonly #keys: readonly string[];
  /** Whether objects inherit one of the keys, such as `__proto__`, so that an assignment may not create a field. */
  readonly #hasInherited: boolean;
  #uses = 0;
  #literal: ((source: Source) => object) | undefined;

  constructor(keys: readonly string[]) {
    this.#keys = keys;
    this.#hasInherited = keys.some((key) => Object.hasOwn(Object.prototype, key));
  }

  createObject(source: Source): object {
    if (this.#literal) return this.#literal(source);
    const keys = this.#keys;
    if (this.#hasInherited) return Object.setPrototypeOf(assign(Object.create(null), keys, source), Object.prototype);
    if (++this.#uses === USES_BEFORE_COMPILING) this.#literal = compileLiteral(keys);
    return assign({}, keys, source);
  }
}

function assign(object: Record<string, unknown>, keys: readonly string[], source: Source): object {
  for (let i = 0; i < keys.length; i++) object[keys[i]] = source.next();
  return object;
}

/** V8 creates an object literal several times as fast. Returns undefined if the program forbids code generation. */
function compileLiteral(keys: readonly string[]): ((source: Source) => object) | undefined {
  const fields = keys.map((key) => `${JSON.stringify(key)}: source.next()`);
  try {
    return new Function('source', `return { ${fields.join(', ')} };`) as never;
  } catch (error) {
    if ((error as Error).name === 'EvalError') return undefined;
    throw error;
  }
}

/** A longer list is that of a dictionary, and unlikely to come again. */
const MAX_CACHED_LIST_WORDS = 2 ** 10;

/** By header. */
const lists = new Map<number, KeyList>();
let listBytes = 0;

/** Its reads are plain: the caller has acquired the record. @param at - the index of the list's header among the words. */
export function readKeyList(memory: RecordMemory, at: number): KeyList {
  const { words } = memory;
  const known = lists.get(words[at]);
  if (known === undefined) return parseKeyList(memory, at);
  const expected = known.words;
  for (let i = 1; i < expected.length; i++) if (words[at + i] !== expected[i]) return parseKeyList(memory, at);
  return known;
}

function parseKeyList({ bytes, words }: RecordMemory, at: number): KeyList {
  const end = at + 1 + (words[at] & MAX_LIST_WORDS);
  const keys: string[] = JSON.parse(`[${bytes.toString('utf8', 4 * (at + 1), 4 * end)}]`);
  const list = new KeyList(keys);
  if (end - at > MAX_CACHED_LIST_WORDS) return list;
  for (let from = at; from < end; from++) list.words.push(words[from]);
  listBytes += KEY_BYTES * (keys.length + 1) + 16 * (end - at);
  if (listBytes > MAX_CACHE_BYTES) {
    lists.clear();
    listBytes = 0;
  } else lists.set(words[at], list);
  return list;
}
