/** Finds getters, which structured clone runs each time it serializes a value. */
import { types } from 'node:util';
import { isAttached } from '../memory/shared-memory.ts';
import { Shared } from '../shared.ts';
import { isDense, lookUpGetter } from './pool-encoding.ts';

/** A longer array of primitives is presumed to have no getter. Listing its keys takes 40 times as long as serializing it. */
const MAX_LISTED_LENGTH = 1024;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

export function mayHaveGetters(value: unknown): boolean {
  const seen = new Set<object>();
  const visit = (child: unknown): void => {
    if (isObject(child)) seen.add(child);
  };
  visit(value);
  // A Set's iterator also yields what is added meanwhile.
  for (const object of seen) {
    // Cloning an error also reads its inherited and hidden fields.
    if (types.isProxy(object) || object instanceof Error) return true;
    if (ArrayBuffer.isView(object)) continue;
    if (isLongListOfPrimitives(object)) Object.values(object).forEach(visit);
    else if (Array.isArray(object) && isDense(object)) {
      for (let at = 0; at < object.length; at++) {
        if (lookUpGetter.call(object, at)) return true;
        visit(object[at]);
      }
    } else if (types.isMap(object)) for (const entry of Map.prototype.entries.call(object)) entry.forEach(visit);
    else if (types.isSet(object)) Set.prototype.forEach.call(object, visit);
    else {
      for (const key of Object.keys(object)) {
        const field = Object.getOwnPropertyDescriptor(object, key)!;
        // The getters of shared objects and their memories are ours, and may run again.
        if (field.get && !(object instanceof Shared) && !isAttached(object)) return true;
        visit(field.value);
      }
    }
  }
  return false;
}

function isLongListOfPrimitives(object: object): boolean {
  if (!Array.isArray(object) || object.length <= MAX_LISTED_LENGTH) return false;
  return !lookUpGetter.call(object, 0) && !isObject(object[0]);
}
