/**
 * How the decoder creates objects. V8 takes microseconds to create the hidden class for a new list of keys, which pays only if
 * the list comes again. So the first object with a list is a hash table, and later ones share a hidden class.
 */
import { MAX_CACHE_BYTES } from './key-lists.ts';
import type { Fields } from './notes.ts';
import { defineField } from './parts.ts';

/** Where the values of an object's fields come from. */
interface Source {
  next(): unknown;
}

type Creator = (source: Source) => object;

/** Compiling takes as long as it saves for about this many objects. */
const USES_BEFORE_COMPILING = 1000;
/** Many lists come only a few times, and are not worth a blank object. */
const USES_BEFORE_KEEPING = 16;
/**
 * If assignments add more fields than this, V8 turns the object into a hash table of several times the size, unless a hidden
 * class for them exists. Defining the fields creates that class.
 */
const MAX_ASSIGNED_FIELDS = 16;
/** A longer literal creates a hash table in Node.js 26. */
const MAX_LITERAL_FIELDS = 127;

const NULLS: Source = { next: () => null };

/** The canonical form of a small array index. */
const INDEX = /^(?:0|[1-9]\d{0,8})$/;

/** A list of keys that has come more than once. */
class Layout {
  /** The list as it is in a record. */
  readonly words: readonly number[];
  readonly #keys: readonly string[];
  /** An object without values, which keeps V8 from collecting the hidden class. */
  blank: object | undefined;
  /** Whether objects inherit one of the keys, so that an assignment may call a setter or fail. */
  readonly #hasInherited: boolean;
  #uses = 0;
  #compiled: Creator | undefined;

  constructor(keys: readonly string[], words: readonly number[]) {
    this.words = words;
    this.#keys = keys;
    this.#hasInherited = keys.some((key) => Object.hasOwn(Object.prototype, key));
  }

  createObject(source: Source): object {
    if (this.#compiled) return this.#compiled(source);
    const keys = this.#keys;
    const uses = ++this.#uses;
    const isWide = keys.length > MAX_LITERAL_FIELDS;
    if (isWide && uses === USES_BEFORE_KEEPING) this.#compiled = compileCopy(keys, this.words[0]);
    if (!isWide && uses === USES_BEFORE_COMPILING) this.#compiled = compileLiteral(keys);
    if (this.#hasInherited) return defineFields({}, keys, 0, source);
    if (keys.length <= MAX_ASSIGNED_FIELDS) return assignFields({}, keys, keys.length, source);
    if (uses === USES_BEFORE_KEEPING) this.blank = createWithClass(keys, NULLS);
    return uses === 1 ? createWithClass(keys, source) : assignFields({}, keys, keys.length, source);
  }
}

function createWithClass(keys: readonly string[], source: Source): object {
  return defineFields(assignFields({}, keys, MAX_ASSIGNED_FIELDS, source), keys, MAX_ASSIGNED_FIELDS, source);
}

/** An object without a prototype is a hash table, and inherits no setter or frozen field. */
export function createDictionary(keys: readonly string[], source: Source): object {
  const { length } = keys;
  // Indices come first among the keys, and need neither a hidden class nor a table of names.
  if (length === 0 || INDEX.test(keys[length - 1])) return assignFields({}, keys, length, source);
  return Object.setPrototypeOf(assignFields(Object.create(null), keys, length, source), Object.prototype);
}

/** Adds the first `count` fields. */
function assignFields(object: Fields, keys: readonly string[], count: number, source: Source): Fields {
  for (let i = 0; i < count; i++) object[keys[i]] = source.next();
  return object;
}

/** Adds all fields but the first `skipped`. */
function defineFields(object: Fields, keys: readonly string[], skipped: number, source: Source): Fields {
  for (let i = skipped; i < keys.length; i++) defineField(object, keys[i], source.next());
  return object;
}

/** V8 creates an object literal several times as fast. */
function compileLiteral(keys: readonly string[]): Creator | undefined {
  // In a literal, `__proto__` sets the prototype unless the key is computed.
  const fields = keys.map((key) => `${key === '__proto__' ? '["__proto__"]' : JSON.stringify(key)}: source.next()`);
  return compile('source', `return { ${fields.join(', ')} };`);
}

/** V8 copies a blank object at once, but only in a function that sees few hidden classes. The hash makes each function distinct. */
function compileCopy(keys: readonly string[], hash: number): Creator | undefined {
  const copy = compile<Fields, Fields>('blank', `return { ...blank }; // ${hash}`);
  if (copy === undefined) return undefined;
  const blank = defineFields({}, keys, 0, NULLS);
  return (source) => assignFields(copy(blank), keys, keys.length, source);
}

/** Returns undefined if the program forbids code generation. */
function compile<Argument, Result>(parameter: string, body: string): ((argument: Argument) => Result) | undefined {
  try {
    return new Function(parameter, body) as never;
  } catch (error) {
    if ((error as Error).name === 'EvalError') return undefined;
    throw error;
  }
}

/** An object with more keys is a hash table in any case. */
const MAX_LAYOUT_KEYS = 1020;

const HASH_SLOT_BITS = 16;
/** The hashes of recent lists. It is allocated for the first object. */
let recentHashes: Int32Array | undefined;

/** Notes a list, and returns whether it has come lately. A wrong answer changes only how V8 stores an object. */
export function needsLayout(hash: number, keyCount: number): boolean {
  if (keyCount > MAX_LAYOUT_KEYS) return false;
  recentHashes ??= new Int32Array(2 ** HASH_SLOT_BITS);
  const slot = hash >>> (32 - HASH_SLOT_BITS);
  if (recentHashes[slot] === hash) return true;
  recentHashes[slot] = hash;
  return false;
}

/** About what a layout takes, and each of its keys and words. */
const LAYOUT_BYTES = 256;
const KEY_BYTES = 32;
const WORD_BYTES = 12;

/** By the hashes of their lists. */
const layouts = new Map<number, Layout>();
let cachedBytes = 0;

/** Its reads are plain: the caller has acquired the record. @param at - where the list begins. */
export function findLayout(words: Int32Array, at: number): Layout | undefined {
  const layout = layouts.get(words[at]);
  if (layout === undefined) return undefined;
  const expected = layout.words;
  for (let i = 1; i < expected.length; i++) if (words[at + i] !== expected[i]) return undefined;
  return layout;
}

/** Its reads are plain, as above. The list has the words from `at` to before `end`. */
export function addLayout(keys: readonly string[], words: Int32Array, at: number, end: number): Layout {
  const list = new Array<number>(end - at);
  for (let i = 0; i < list.length; i++) list[i] = words[at + i];
  cachedBytes += LAYOUT_BYTES + KEY_BYTES * keys.length + WORD_BYTES * list.length;
  if (cachedBytes > MAX_CACHE_BYTES) {
    layouts.clear();
    cachedBytes = 0;
  }
  const layout = new Layout(keys, list);
  layouts.set(list[0], layout);
  return layout;
}
