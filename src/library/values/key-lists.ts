/**
 * The keys of an object in a record, and the encoder's cache of them. The cache only saves time: every record has its keys.
 *
 * A list is a word with a hash of the rest, and then an array of strings (encoding.ts), padded to whole words.
 */

/** Of all the lists of a record, because an object has two bytes for the place of its list. */
export const MAX_LIST_WORDS = 2 ** 16 - 1;

/** About the most that this cache takes, and that of the decoder. A full one is emptied. */
export const MAX_CACHE_BYTES = 2 ** 21;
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
  /** The list, once an object has ended here. */
  words: readonly number[] | undefined;
  readonly #parent: Shape | undefined;
  readonly #key: string;
  /** The first children form a linked list, which is faster to search than a Map. */
  #firstChild: Shape | undefined;
  #nextSibling: Shape | undefined;
  #furtherChildren: Map<string, Shape> | undefined;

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

  keys(): string[] {
    const keys: string[] = [];
    for (let shape: Shape = this; shape.#parent; shape = shape.#parent) keys.push(shape.#key);
    return keys.reverse();
  }

  /** Keeps the array of keys that the encoder has written to these words. */
  keepList(from: Int32Array, start: number, end: number): void {
    const words = new Array<number>(1 + end - start);
    let hash = 0;
    for (let at = start; at < end; at++) {
      words[1 + at - start] = from[at];
      hash = Math.imul(hash ^ (hash >>> 16) ^ from[at], 0x9e3779b1);
    }
    words[0] = hash;
    this.words = words;
    Shape.#countBytes(8 * words.length);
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
}
