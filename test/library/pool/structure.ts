import { hash } from 'node:crypto';

/** Describes a cloned value as text. Unlike deep equality, it tells aliases from copies, and shows the order of keys. */
export default function structureOf(value: unknown): string {
  const ids = new Map<object, number>();

  function describe(part: unknown): string {
    if (Object.is(part, -0)) return '-0';
    if (typeof part !== 'object' || part === null) return `${typeof part} ${JSON.stringify(String(part))}`;
    if (ids.has(part)) return `#${ids.get(part)}`;
    ids.set(part, ids.size);
    const contents = [...hiddenPartsOf(part), ...(ArrayBuffer.isView(part) ? [] : Object.entries(part).flat())];
    return `${Object.getPrototypeOf(part).constructor.name}(${contents.map(describe).join()})`;
  }

  return describe(value);
}

function hiddenPartsOf(object: object): unknown[] {
  if (Array.isArray(object)) return [object.length];
  if (object instanceof Date) return [object.getTime()];
  if (object instanceof Error) return [object.message, object.cause];
  if (object instanceof Map || object instanceof Set) return [...object];
  if (object instanceof ArrayBuffer) return [object.byteLength, hash('md5', new Uint8Array(object))];
  if (object instanceof RegExp || object instanceof BigInt) return [String(object)];
  return ArrayBuffer.isView(object) ? [object.buffer, object.byteOffset, object.byteLength] : [];
}
