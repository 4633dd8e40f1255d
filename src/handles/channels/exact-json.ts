/** JSON text for values that come back from it unchanged. */
import { typeError } from '../../memory/errors.ts';
import { quoted, typeName } from '../../memory/quoted.ts';
import { toJson } from './messages.ts';

/** What JSON would change, and the keys that lead to it. */
interface Change {
  readonly found: string;
  readonly path: (string | number)[];
}

/** @throws TypeError if parsing the text would not give an equal value. */
export function toExactJson(message: unknown): string {
  const json = toJson(message); // first, because it rejects cycles
  const change = changeIn(message);
  if (!change) return json;
  const place = change.path.length > 0 ? ` in '${change.path.join('.')}'` : '';
  throw typeError(
    `A message has ${change.found}${place}, which JSON would change or lose. Convert it first, or declare the fields with channel({ type }).`,
  );
}

function changeIn(value: unknown): Change | undefined {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return undefined;
  if (Object.is(value, -0)) return { found: '-0', path: [] };
  if (typeof value === 'number' && Number.isFinite(value)) return undefined;
  if (typeof value !== 'object') return { found: typeof value === 'function' ? 'a function' : quoted(value), path: [] };
  if (!isPlain(value)) return { found: `an instance of ${value.constructor?.name || typeName(value)}`, path: [] };
  if (typeof (value as { toJSON?: unknown }).toJSON === 'function') return { found: 'a toJSON() method', path: [] };
  if (Object.getOwnPropertySymbols(value).length > 0) return { found: 'a symbol as a key', path: [] };
  const names = Object.keys(value);
  const isArray = Array.isArray(value);
  for (const key of isArray ? value.keys() : names) {
    const change = changeIn(value[key as never]);
    if (change) return { found: change.found, path: [key, ...change.path] };
  }
  return isArray && names.length > value.length ? { found: 'an array with named properties', path: [] } : undefined;
}

/** An object or an array without a class of its own, from any realm. */
function isPlain(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (Array.isArray(value)) return Array.isArray(prototype);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
