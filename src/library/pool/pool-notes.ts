/**
 * What structured clone would lose of a value. The notes travel in the same message as the value. Cloning keeps identities, so
 * their lists then name parts of the clone.
 */
import type { Transferable } from 'node:worker_threads';
import { cloneValue } from '../threads/clone.ts';
import { isError, type Packed, pack, unpack } from './pool-errors.ts';
import { visitParts } from './pool-parts.ts';
import { hasLargeBuffer, requireCloneableView, uncloneableView } from './pool-views.ts';

export interface Notes {
  /** These would arrive as Uint8Arrays. */
  buffers?: Uint8Array[];
  /** These would lose their fields, such as `code`. */
  errors?: Map<Error, Packed>;
  /** The views of large buffers that are known to survive. It is set if a getter may return others, which only the clone shows. */
  intactViews?: ArrayBufferView[];
  /** The web streams that the value transfers. The sender's thread goes on serving them. */
  streams?: Transferable[];
}

/**
 * Most values need no notes.
 *
 * @throws RangeError if the value has a view that cloning would corrupt.
 */
export function notesOn(value: unknown, keepsBuffers: boolean): Notes | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  let notes: Notes | undefined;
  const largeViews: ArrayBufferView[] = [];
  function onSpecial(part: object): void {
    if (isError(part)) {
      notes ??= {};
      notes.errors ??= new Map();
      if (!notes.errors.has(part)) notes.errors.set(part, pack(part));
    } else if (ArrayBuffer.isView(part) && hasLargeBuffer(part)) {
      requireCloneableView(part);
      largeViews.push(part);
    }
    if (keepsBuffers && Buffer.isBuffer(part)) {
      notes ??= {};
      notes.buffers ??= [];
      notes.buffers.push(part);
    }
  }
  const hasGetters = visitParts(value, { onSpecial, isThorough: keepsBuffers });
  return hasGetters ? { ...notes, intactViews: largeViews } : notes;
}

/**
 * Completes a clone with the notes that were cloned together with it.
 *
 * @throws RangeError if a getter has returned a view that cloning may have corrupted.
 */
export function applyNotes(clone: unknown, notes: Notes | undefined): void {
  if (!notes) return;
  if (notes.intactViews) requireOnlyIntactViews(clone, new Set(notes.intactViews));
  for (const buffer of notes.buffers ?? []) Object.setPrototypeOf(buffer, Buffer.prototype);
  for (const [error, packed] of notes.errors ?? []) restoreFields(error, unpack(packed) as Error);
}

/** Returns what another thread would receive. */
export function cloneWithNotes<T>(value: T): T {
  const notes = notesOn(value, false);
  if (!notes) return cloneValue(value);
  const [clone, clonedNotes] = cloneValue([value, notes] as const);
  applyNotes(clone, clonedNotes);
  return clone;
}

function requireOnlyIntactViews(clone: unknown, intact: ReadonlySet<object>): void {
  visitParts(clone, {
    onSpecial(part) {
      if (ArrayBuffer.isView(part) && hasLargeBuffer(part) && !intact.has(part)) throw uncloneableView(part);
    },
  });
}

/** The clone keeps the fields that it has, because its `cause` may be shared with other parts of the value. */
function restoreFields(clone: Error, complete: Error): void {
  for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(complete)))
    if (!Object.hasOwn(clone, key) && clone[key as never] !== field.value) Object.defineProperty(clone, key, field);
}
