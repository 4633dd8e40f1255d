/**
 * What serializing would lose of a copy. The notes travel in the same message as the value. Cloning keeps identities, so
 * they then refer to parts of the clone.
 */
import type { Transferable } from 'node:worker_threads';
import { type ErrorNote, restoreError } from './errors.ts';

export type Key = string | number;
export type Fields = Record<Key, unknown>;
export type Collection = Map<unknown, unknown> | Set<unknown>;

export interface Notes {
  /** These would arrive as Uint8Arrays. */
  buffers?: Uint8Array[];
  errors?: ErrorNote[];
  /** The references between the objects of a deeply linked value, and the entries of its Maps and Sets. */
  links?: [holder: Fields, key: Key, part: object][];
  collections?: [collection: Collection, entries: unknown[]][];
  /** The web streams that the value transfers. The sender's thread goes on serving them. */
  streams?: Transferable[];
}

/** A value in a form that can be posted or serialized. */
export interface Packed {
  readonly value: unknown;
  /** Most values need none. */
  readonly notes: Notes | undefined;
}

/** Completes the value in place, and returns it. */
export function unpack({ value, notes }: Packed): unknown {
  if (!notes) return value;
  for (const buffer of notes.buffers ?? []) Object.setPrototypeOf(buffer, Buffer.prototype);
  for (const [holder, key, part] of notes.links ?? []) holder[key] = part;
  for (const [collection, entries] of notes.collections ?? []) fillCollection(collection, entries);
  for (const error of notes.errors ?? []) restoreError(error);
  return value;
}

/** @param entries - those of a Map are keys and values in turn. */
export function fillCollection(collection: Collection, entries: readonly unknown[]): void {
  if ('add' in collection) for (const entry of entries) collection.add(entry);
  else for (let at = 0; at < entries.length; at += 2) collection.set(entries[at], entries[at + 1]);
}
