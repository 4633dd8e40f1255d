/** A thread gets a structured clone of what `setup` returns. This restores what the clone loses, or says what it cannot restore. */
import { types } from 'node:util';
import { collectionEntries, functionSource, ownEntries, ownValue, prototypeChain } from '../io/own-data.ts';
import { sharedRanges } from '../machine/memory/shared-ranges.ts';

/** Parts of the data. They stay its parts if both are cloned together. */
export interface Kinds {
  readonly buffers: readonly object[];
  readonly frozen: readonly object[];
}

/** The objects in a value, each with the expression that reaches it. */
export type Parts = ReadonlyMap<object, string>;

export interface Difference {
  /** A sentence about the first part that differs. */
  readonly text: string;
  /** The copy behaves differently without an error. One that only lacks methods throws if they are called. */
  readonly isSilent: boolean;
}

export const CREATE_IN_THREAD =
  'Create it in a variable of the module instead, which each thread has for itself: const data = create(); threads: [() => use(data)].';

/** The language calls these methods by itself, and falls back on others if they are missing. */
const IMPLICIT_METHODS: readonly PropertyKey[] = ['toString', 'valueOf', 'toJSON', Symbol.toPrimitive];

/** The library's objects have these, and each thread opens them. */
const LIBRARY_FIELDS = ['id', 'kind', 'layout', 'words'];

export function partsOf(data: unknown): Parts {
  const parts = new Map<object, string>();
  const add = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null || types.isProxy(value) || parts.has(value)) return;
    if (!LIBRARY_FIELDS.every((field) => Object.hasOwn(value, field))) parts.set(value, path);
  };
  add(data, 'setup()');
  for (const [part, path] of parts) {
    if (types.isMap(part) || types.isSet(part))
      for (const element of [...collectionEntries(part)].flat()) add(element, `${path}[…]`);
    else if (!ArrayBuffer.isView(part) && !types.isNativeError(part))
      for (const [key, value] of ownEntries(part))
        add(value, Array.isArray(part) ? `${path}[${key}]` : `${path}.${key}`);
  }
  return parts;
}

export function kindsOf(parts: Parts): Kinds {
  const all = [...parts.keys()];
  return {
    buffers: all.filter((part) => Object.getPrototypeOf(part) === Buffer.prototype),
    frozen: all.filter((part) => Object.isFrozen(part)),
  };
}

export function restoreKinds({ buffers, frozen }: Kinds): void {
  for (const buffer of buffers) Object.setPrototypeOf(buffer, Buffer.prototype);
  for (const part of frozen) Object.freeze(part);
}

/** Returns how the copy differs after `restoreKinds`. @param source - that of the user's files. */
export function differenceOf(parts: Parts, source: string): Difference | undefined {
  // An instance with shared memory can come from nowhere else, so its threads open it themselves, with all its parts.
  const opened: string[] = [];
  const seen = new Set<unknown>([Object.prototype, Array.prototype, Buffer.prototype]);
  let first: Difference | undefined;
  for (const [part, path] of parts) {
    if (opened.some((owner) => path.startsWith(owner))) continue;
    const prototype = Object.getPrototypeOf(part);
    if (prototype === null)
      return { text: `${path} has a null prototype, but a thread’s copy is a plain object.`, isSilent: true };
    const getter = prototype === Object.prototype && Object.keys(part).find((key) => isAccessor(part, key));
    if (getter)
      return { text: `${path}.${getter} is a getter, but a thread’s copy has only its value.`, isSilent: true };
    if (seen.has(prototype)) continue;
    seen.add(prototype);
    const isCollection = types.isMap(part) || types.isSet(part);
    if (!isCollection && sharedRanges(part, types.isProxy).length > 0) {
      opened.push(`${path}.`);
      continue;
    }
    const difference = lostClass(part, path, source);
    if (difference?.isSilent) return difference;
    first ??= difference;
  }
  return first;
}

function lostClass(instance: object, path: string, source: string): Difference | undefined {
  const kept = keptPrototypes(instance);
  if (kept === undefined) return undefined;
  const lost = prototypeChain(instance).filter((one) => one !== instance && !kept.includes(one));
  const members = lost.flatMap((owner) =>
    Reflect.ownKeys(owner).flatMap((key) => (key === 'constructor' ? [] : { owner, key })),
  );
  const names = lost.map((owner) => String(ownValue(ownValue(owner, 'constructor'), 'name') || 'its prototype'));
  const isTested = names.some((name) => source.includes(`instanceof ${name}`));
  if (members.length === 0 && !isTested) return undefined;
  const isUsedSilently = ({ owner, key }: { owner: object; key: PropertyKey }): boolean =>
    IMPLICIT_METHODS.includes(key) ||
    (functionSource(ownValue(owner, key)) === '' && typeof key === 'string' && source.includes(`.${key}`));
  return {
    text: `${path} is an instance of ${names[0]}, but a thread’s copy has lost that class and its methods.`,
    isSilent: isTested || members.some(isUsedSilently),
  };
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
