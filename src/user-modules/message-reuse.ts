/** Whether a user's messages have objects in common. */
import { types } from 'node:util';
import { collectionEntries, ownEntries } from '../io/own-data.ts';

/** Two views count as one object if they start at the same byte, as those of a refilled buffer do. */
export function reusesObject(messages: readonly unknown[]): boolean {
  const earlier = new WeakSet<object>();
  const earlierViews = new WeakMap<ArrayBufferLike, Set<number>>();
  const wasViewed = ({ buffer, byteOffset }: ArrayBufferView): boolean =>
    earlierViews.get(buffer)?.has(byteOffset) ?? false;
  for (const message of messages) {
    const objects = [...objectsIn(message)];
    const views = objects.filter((object) => ArrayBuffer.isView(object)).filter(({ byteLength }) => byteLength > 0);
    if (objects.some((object) => earlier.has(object)) || views.some(wasViewed)) return true;
    for (const object of objects) earlier.add(object);
    for (const { buffer, byteOffset } of views)
      earlierViews.set(buffer, (earlierViews.get(buffer) ?? new Set<number>()).add(byteOffset));
  }
  return false;
}

function objectsIn(message: unknown): Set<object> {
  const objects = new Set([message].filter(isObject));
  // The iteration also visits the objects that it adds.
  for (const object of objects) for (const part of partsOf(object).filter(isObject)) objects.add(part);
  return objects;
}

function partsOf(object: object): unknown[] {
  if (ArrayBuffer.isView(object)) return [];
  if (types.isMap(object) || types.isSet(object)) return [...collectionEntries(object)].flat();
  return ownEntries(object).map(([, value]) => value);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
