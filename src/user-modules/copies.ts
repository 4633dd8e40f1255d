/** A thread gets a structured clone of what `setup` returns. This restores what the clone loses, or says what it cannot restore. */
import { types } from 'node:util';
import { MessagePort } from 'node:worker_threads';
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

/** Properties that the copies of some parts lack. That matters only if a call reads one. */
export interface Loss {
  readonly parts: object[];
  /** The expression that reaches the first of the parts. */
  readonly path: string;
  /** The keys as strings, because symbols cannot be cloned. */
  readonly keys: readonly string[];
  /** The class that the parts have lost with these properties. */
  readonly className?: string;
}

/** How the copy differs after `restoreKinds`. */
export interface Differences {
  /** A sentence about a part whose copy cannot stand in for it. */
  readonly fault?: string;
  readonly losses: readonly Loss[];
}

export const CREATE_IN_THREAD =
  'Create it in a variable of the module instead, which each thread has for itself: const data = create(); threads: [() => use(data)].';

/** The library's objects have these, and each thread opens them. */
const LIBRARY_FIELDS = ['id', 'kind', 'layout', 'words'];

export function partsOf(data: unknown): Parts {
  const parts = new Map<object, string>();
  const add = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null || types.isProxy(value) || parts.has(value)) return;
    if (Object.getPrototypeOf(value) === MessagePort.prototype) return; // it is transferred, not copied
    if (!LIBRARY_FIELDS.every((field) => Object.hasOwn(value, field))) parts.set(value, path);
  };
  add(data, 'setup()');
  for (const [part, path] of parts) {
    if (types.isMap(part) || types.isSet(part))
      for (const element of [...collectionEntries(part)].flat()) add(element, `${path}[…]`);
    else if (!ArrayBuffer.isView(part) && !types.isNativeError(part))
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
  // An instance with shared memory can come from nowhere else, so its threads open it themselves, with all its parts.
  const opened: string[] = [];
  const classes = new Map<unknown, Loss | undefined>(
    [null, Object.prototype, Array.prototype, Buffer.prototype].map((kept) => [kept, undefined]),
  );
  const losses: Loss[] = [];
  for (const [part, path] of parts) {
    if (opened.some((owner) => path.startsWith(owner))) continue;
    const prototype = Object.getPrototypeOf(part);
    const isPlain = prototype === Object.prototype || prototype === null;
    const getter = isPlain && Object.keys(part).find((key) => isAccessor(part, key));
    if (getter) return { fault: `${path}.${getter} is a getter, but a thread’s copy has only its value.`, losses };
    if (!classes.has(prototype)) {
      const isCollection = types.isMap(part) || types.isSet(part);
      if (!isCollection && sharedRanges(part, types.isProxy).length > 0) {
        opened.push(`${path}.`);
        classes.set(prototype, undefined);
        continue;
      }
      const lost = lostPrototypes(part);
      const [className] = lost.map(nameOfClass);
      const keys = lost.flatMap(Reflect.ownKeys).map(String);
      const loss = keys.some((key) => key !== 'constructor') ? { parts: [], path, keys, className } : undefined;
      classes.set(prototype, loss);
      if (loss) losses.push(loss);
    }
    classes.get(prototype)?.parts.push(part);
    const keys = unclonedKeys(part).map(String);
    if (keys.length > 0) losses.push({ parts: [part], path, keys });
  }
  return { losses };
}

function lostPrototypes(instance: object): object[] {
  const kept = keptPrototypes(instance);
  return kept ? prototypeChain(instance).filter((owner) => owner !== instance && !kept.includes(owner)) : [];
}

function nameOfClass(prototype: object): string {
  return String(ownValue(ownValue(prototype, 'constructor'), 'name') || 'another prototype');
}

/** Returns the own keys that a clone may lack. Listing those of an array would take too long. */
function unclonedKeys(part: object): PropertyKey[] {
  if (Array.isArray(part) || ArrayBuffer.isView(part)) return [];
  const dropsAll = [types.isNativeError, types.isMap, types.isSet, types.isDate, types.isRegExp].some((is) => is(part));
  return Reflect.ownKeys(part).filter(
    (key) => dropsAll || typeof key === 'symbol' || !Object.prototype.propertyIsEnumerable.call(part, key),
  );
}

/** `undefined`: it has a port, which is transferred instead. */
function keptPrototypes(instance: object): object[] | undefined {
  try {
    return prototypeChain(structuredClone(instance));
  } catch {
    return undefined;
  }
}

function isAccessor(owner: object, key: PropertyKey): boolean {
  return Object.getOwnPropertyDescriptor(owner, key)?.get !== undefined;
}
