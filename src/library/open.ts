/** Turns what arrived from another thread into a handle of this one. */

import { types } from 'node:util';
import type { SubjectSpec } from '../contract.ts';
import { Channel } from './channels/channel.ts';
import { LAYOUT_VERSION } from './control.ts';
import { typeError } from './memory/errors.ts';
import { isPlain } from './options.ts';
import { taskModules } from './pool/pool-messages.ts';
import { Ring } from './rings/ring.ts';
import { TypedRing } from './rings/typed-ring.ts';
import { handleOf, recovered, type Shared, type SharedData } from './shared.ts';
import { Barrier } from './synchronizers/barrier.ts';
import { Condition } from './synchronizers/condition.ts';
import { Counter } from './synchronizers/counter.ts';
import { Latch } from './synchronizers/latch.ts';
import { Mutex } from './synchronizers/mutex.ts';
import { Once } from './synchronizers/once.ts';
import { RwLock } from './synchronizers/rwlock.ts';
import { Semaphore } from './synchronizers/semaphore.ts';
import { copyByKeys } from './values/parts.ts';

type Handle = new (data: never, algorithm?: never) => Shared;

/** By the function that makes them. */
const HANDLES: Readonly<Record<string, Handle>> = {
  ring: Ring,
  channel: Channel,
  mutex: Mutex,
  rwlock: RwLock,
  semaphore: Semaphore,
  condition: Condition,
  latch: Latch,
  barrier: Barrier,
  once: Once,
  counter: Counter,
};

/**
 * Return this thread's handle of an object that another thread has sent. Given an array, it opens the shared objects among
 * its elements. Given a plain object, it opens those among its fields, and in the arrays among its fields. It looks no deeper.
 * An array or object that contains shared objects is returned as a shallow copy.
 *
 * @param data - what arrived: `workerData`, a message, or a part of one.
 * @param algorithm - needed only for an algorithm that is not in this package. Pass it with one object, or an array of them.
 * @example const jobs: Ring = open(workerData);
 * @example const { jobs, results, seed } = open(workerData);
 * @example const locks: Mutex[] = open(workerData.locks);
 */
export function open<T extends object>(data: T, algorithm?: SubjectSpec): T {
  if (Array.isArray(data) && data.length === 0) return data;
  const whole = openPart(data, algorithm);
  if (whole) return whole as T;
  const fields = isPlain(data) ? Object.entries(data) : [];
  const opened = fields.flatMap(([name, value]) => {
    const mine = openPart(value);
    return mine ? [[name, mine]] : [];
  });
  if (opened.length > 0) return { ...data, ...Object.fromEntries(opened) };
  const poolAdvice =
    taskModules.size > 0
      ? ' A thread of a pool gets such an object in an argument or from pool({ workerData }). Keep its functions and the code of other workers in separate files.'
      : '';
  throw typeError(
    `Expected an object created by ${Object.keys(HANDLES).join(', ')}, or an array or object that has one directly inside it, found ${found(data)}.${poolAdvice}`,
  );
}

/** Opens a shared object, or those in an array. Returns undefined if there is none. */
function openPart(data: unknown, algorithm?: SubjectSpec): object | undefined {
  if (!Array.isArray(data)) return isSharedData(data) ? openOne(data, algorithm) : undefined;
  // Listing the keys of a long array is slow, and so is visiting each index of a sparse one.
  const isPlainData = data.findIndex((element, at) => isSharedData(element) || isHole(data, element, at)) < 0;
  if (isPlainData || !Object.values(data).some(isSharedData)) return undefined;
  const copy = copyByKeys(data);
  for (const [key, element] of Object.entries(data))
    if (isSharedData(element)) Reflect.set(copy, key, openOne(element, algorithm));
  return copy;
}

function isHole(array: readonly unknown[], element: unknown, at: number): boolean {
  return element === undefined && !Object.hasOwn(array, at);
}

/** It tests the fields that `toJSON` keeps. A program's own records often have an `id` and a `kind` too. */
function isSharedData(data: unknown): data is SharedData {
  if (typeof data !== 'object' || data === null) return false;
  const { id, kind, algorithm }: Partial<SharedData> = data;
  return id !== undefined && typeof algorithm === 'string' && typeof kind === 'string' && Object.hasOwn(HANDLES, kind);
}

function openOne(data: SharedData, algorithm?: SubjectSpec): Shared {
  const { id, kind, layout, words } = data;
  if (!types.isSharedArrayBuffer(words?.buffer))
    throw typeError(
      `This ${kind} is a copy without its shared memory. Pass it as workerData or with postMessage, not as JSON.`,
    );
  if (layout !== LAYOUT_VERSION)
    throw typeError(
      `This ${kind} was made by a version of crosscore with another memory layout: use one version in all threads (npm ls crosscore).`,
    );
  const Handle: Handle = HANDLES[kind] === Ring && 'type' in data ? TypedRing : HANDLES[kind];
  return handleOf(id) ?? recovered(new Handle(data as never, algorithm as never));
}

function found(data: unknown): string {
  if (Array.isArray(data)) return 'an array';
  if (!isPlain(data)) return data === null ? 'null' : typeof data;
  const names = Object.keys(data);
  return names.length === 0 ? 'an empty object' : `an object with ${names.join(', ')}`;
}
