/** Keeps Buffers Buffers. Structured clone makes a Uint8Array of each, but keeps identities, so a list can name them. */
import { types } from 'node:util';
import { requireCloneableView } from './pool-views.ts';

/** The Buffers in a value. It runs none of its getters, as cloning will. It throws at a view that cannot be cloned. */
export function buffersIn(value: unknown): Uint8Array[] {
  const buffers: Uint8Array[] = [];
  const seen = new Set<object>();
  const visit = (child: unknown): void => {
    if (typeof child === 'object' && child !== null) seen.add(child);
  };
  visit(value);
  // A Set's iterator also yields what is added meanwhile.
  for (const object of seen) {
    if (ArrayBuffer.isView(object)) {
      requireCloneableView(object);
      if (Buffer.isBuffer(object)) buffers.push(object);
    } else if (types.isProxy(object)) continue;
    else if (Array.isArray(object)) Object.values(object).forEach(visit);
    else if (types.isMap(object) || types.isSet(object)) for (const entry of object.entries()) entry.forEach(visit);
    else for (const key of Object.keys(object)) visit(Object.getOwnPropertyDescriptor(object, key)?.value);
  }
  return buffers;
}

/** @param clones - the result of `buffersIn`, cloned together with its value. */
export function restoreBuffers(clones: readonly Uint8Array[]): void {
  for (const clone of clones) Object.setPrototypeOf(clone, Buffer.prototype);
}
