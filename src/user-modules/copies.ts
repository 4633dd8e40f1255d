/** A thread gets a structured clone of what `setup` returns. This restores what the clone loses, or says what it cannot restore. */
import { types } from 'node:util';
import { MessageChannel, MessagePort } from 'node:worker_threads';
import { collectionEntries, ownEntries, ownValue, prototypeChain } from '../io/own-data.ts';
import { sharedRanges } from '../machine/memory/shared-ranges.ts';

/** Parts of the data. They stay its parts if both are cloned together. */
export interface Kinds {
  readonly buffers: readonly object[];
  /** These have a null prototype. */
  readonly dictionaries: readonly object[];
  readonly frozen: readonly object[];
}

/** The objects in a value, each with the expression that reaches it. */
export type Parts = ReadonlyMap<object, string>;

/** Own properties that the copy of a part lacks. That matters only if a call reads one. */
export interface Loss {
  readonly part: object;
  /** The expression that reaches the part. */
  readonly path: string;
  /** The keys as strings, because symbols cannot be cloned. */
  readonly keys: readonly string[];
}

/** How the copy differs after `restoreKinds`. */
export interface Differences {
  /** Why the copy of a part cannot stand in for it, and what to do. */
  readonly fault?: string;
  readonly losses: readonly Loss[];
}

/** The model checker has its own ports and shared memory, which only look like classes of the user's. */
export interface Platform {
  /** Whether the value is not copied part by part. */
  isOpaque(value: object): boolean;
  isView(value: object): boolean;
  hasSharedMemory(value: object): boolean;
  /** Those that a thread's copy is known to have. */
  readonly keptPrototypes: readonly object[];
}

const NODE: Platform = {
  // A port is transferred, not copied.
  isOpaque: (value) => types.isProxy(value) || Object.getPrototypeOf(value) === MessagePort.prototype,
  isView: ArrayBuffer.isView,
  hasSharedMemory: (value) => sharedRanges(value, types.isProxy).length > 0,
  keptPrototypes: [MessageChannel.prototype],
};

export const CREATE_IN_THREAD =
  'Create it in a variable of the module instead, which each thread has for itself: const data = create(); threads: [() => use(data)].';

const WRAP_IN_THREAD =
  'Return its shared memory in a plain object instead, and construct the instance in each thread: let own; threads: [(data) => use(own ??= wrap(data))].';

/** The library's objects have these, and each thread opens them. */
const LIBRARY_FIELDS = ['id', 'kind', 'layout', 'words'];

export function partsOf(data: unknown, { isOpaque, isView }: Platform = NODE): Parts {
  const parts = new Map<object, string>();
  const add = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null || isOpaque(value) || parts.has(value)) return;
    if (isView(value) || !LIBRARY_FIELDS.every((field) => Object.hasOwn(value, field))) parts.set(value, path);
  };
  add(data, 'setup()');
  for (const [part, path] of parts) {
    if (types.isMap(part) || types.isSet(part))
      for (const element of [...collectionEntries(part)].flat()) add(element, `${path}[…]`);
    else if (types.isNativeError(part)) add(ownValue(part, 'cause'), `${path}.cause`);
    else if (!isView(part))
      for (const [key, value] of ownEntries(part))
        if (typeof value === 'object') add(value, /^\d+$/.test(key) ? `${path}[${key}]` : `${path}.${key}`);
  }
  return parts;
}

export function kindsOf(parts: Parts): Kinds {
  const all = [...parts.keys()];
  return {
    buffers: all.filter((part) => Object.getPrototypeOf(part) === Buffer.prototype),
    dictionaries: all.filter((part) => Object.getPrototypeOf(part) === null),
    frozen: all.filter((part) => Object.isFrozen(part)),
  };
}

export function restoreKinds({ buffers, dictionaries, frozen }: Kinds): void {
  for (const buffer of buffers) Object.setPrototypeOf(buffer, Buffer.prototype);
  for (const dictionary of dictionaries) Object.setPrototypeOf(dictionary, null);
  for (const part of frozen) Object.freeze(part);
}

export function differencesOf(parts: Parts): Differences {
  const fault = copyFault(parts);
  if (fault) return { fault, losses: [] };
  const losses: Loss[] = [];
  for (const [part, path] of parts) {
    const keys = unclonedKeys(part).map(String);
    if (keys.length > 0) losses.push({ part, path, keys });
  }
  return { losses };
}

/** Returns why the copy of a part cannot stand in for it, and what to do. */
export function copyFault(parts: Parts, platform: Platform = NODE): string | undefined {
  const kept = new Set([null, Object.prototype, Array.prototype, Buffer.prototype, ...platform.keptPrototypes]);
  for (const [part, path] of parts) {
    const prototype = Object.getPrototypeOf(part);
    if (!kept.has(prototype) && !copiedPrototypes(part).includes(prototype)) return lostClass(part, path, platform);
    kept.add(prototype);
    const isPlain = prototype === Object.prototype || prototype === null;
    const getter = isPlain && Object.keys(part).find((key) => isAccessor(part, key));
    if (getter) return `${path}.${getter} is a getter, but a thread’s copy has only its value. ${CREATE_IN_THREAD}`;
  }
  return undefined;
}

function lostClass(instance: object, path: string, { hasSharedMemory }: Platform): string {
  const name = nameOfClass(Object.getPrototypeOf(instance));
  const cure = hasSharedMemory(instance) ? WRAP_IN_THREAD : CREATE_IN_THREAD;
  return `${path} is an instance of ${name}, but a thread’s copy loses that class. ${cure}`;
}

function nameOfClass(prototype: object): string {
  return String(ownValue(ownValue(prototype, 'constructor'), 'name') || 'an unnamed class');
}

/** Returns the own keys that a clone may lack. Listing those of an array would take too long. */
function unclonedKeys(part: object): PropertyKey[] {
  if (Array.isArray(part) || ArrayBuffer.isView(part)) return [];
  const dropsAll = [types.isNativeError, types.isMap, types.isSet, types.isDate, types.isRegExp].some((is) => is(part));
  return Reflect.ownKeys(part).filter(
    (key) => dropsAll || typeof key === 'symbol' || !Object.prototype.propertyIsEnumerable.call(part, key),
  );
}

function copiedPrototypes(instance: object): object[] {
  try {
    return prototypeChain(structuredClone(instance));
  } catch {
    return [Map.prototype, Set.prototype]; // it holds a port, which is transferred instead
  }
}

function isAccessor(owner: object, key: PropertyKey): boolean {
  return Object.getOwnPropertyDescriptor(owner, key)?.get !== undefined;
}
