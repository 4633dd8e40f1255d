import { open } from '../library/index.ts';

/** Replaces the library's objects in a structured clone by this thread's handles, at any depth of arrays and plain objects. */
export function openObjects(value: unknown, seen: Set<unknown> = new Set()): unknown {
  const isPlain = typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  if (isPlain && ['id', 'kind', 'layout', 'words'].every((field) => field in value)) return open(value);
  if (!(isPlain || Array.isArray(value)) || seen.has(value)) return value;
  seen.add(value);
  for (const [key, field] of Object.entries(value)) Reflect.set(value, key, openObjects(field, seen));
  return value;
}
