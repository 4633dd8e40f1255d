/** Finds where a part is in a value, for error messages. */
import { types } from 'node:util';

/**
 * Returns the shortest list of keys that leads to `part`, or undefined if only a getter or a proxy does. It runs none of the
 * value's code. An entry of a Set has its index, and one of a Map also 0 for the key or 1 for the value.
 */
export function findPath(value: unknown, part: unknown): string[] | undefined {
  const holders = new Map<unknown, readonly [holder: unknown, key: string] | undefined>([[value, undefined]]);
  for (const holder of holders.keys()) {
    if (holders.has(part)) break;
    for (const [key, child] of childrenOf(holder))
      if ((typeof child === 'object' || child === part) && !holders.has(child)) holders.set(child, [holder, key]);
  }
  if (!holders.has(part)) return undefined;
  const keys: string[] = [];
  for (let step = holders.get(part); step; step = holders.get(step[0])) keys.push(step[1]);
  return keys.reverse();
}

function childrenOf(holder: unknown): [key: string, child: unknown][] {
  if (typeof holder !== 'object' || holder === null || types.isProxy(holder) || ArrayBuffer.isView(holder)) return [];
  if (types.isSet(holder)) return Array.from(Set.prototype.values.call(holder), (entry, at) => [`${at}`, entry]);
  if (types.isMap(holder))
    return [...Map.prototype.entries.call(holder)].flatMap(([key, entry], at) => [
      [`${at}.0`, key],
      [`${at}.1`, entry],
    ]);
  return Object.getOwnPropertyNames(holder).map((key) => [key, Object.getOwnPropertyDescriptor(holder, key)?.value]);
}
