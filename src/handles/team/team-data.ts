/** What each thread of a team has for itself: the module's functions, and a copy of the data. */
import Module from 'node:module';
import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import { typeError } from '../../memory/errors.ts';
import { typeName } from '../../memory/quoted.ts';
import type { Body } from './bound-bodies.ts';

/** By name, in the same order in each thread. */
export async function importBodies(module: string): Promise<Map<string, Body>> {
  const exports = await import(/* webpackIgnore: true */ /* @vite-ignore */ module).catch((error) => {
    // The main script of a single executable can import only built-in modules.
    if (error?.code !== 'ERR_UNKNOWN_BUILTIN_MODULE' || !module.startsWith('file:')) throw error;
    return Module.createRequire(module)(fileURLToPath(module));
  });
  // The default export of a CommonJS module is its `exports`.
  const all = Object.entries<Body>({ ...exports.default, ...exports });
  return new Map(all.filter(([, value]) => typeof value === 'function'));
}

/** The calling thread gets a copy too, so that a range sees the same on whichever thread it runs. */
export function copyOf(data: unknown): unknown {
  let copy: unknown;
  try {
    copy = structuredClone(data);
  } catch (cause) {
    throw typeError(`The data cannot be sent to threads: ${(cause as Error).message}`, { cause });
  }
  return frozen(copy);
}

/** Writes to a copy would be lost, so its objects and arrays are frozen. @throws TypeError for memory that is not shared. */
export function frozen<T>(copy: T, path: string = 'data'): T {
  if (typeof copy !== 'object' || copy === null) return copy;
  const buffer = ArrayBuffer.isView(copy) ? copy.buffer : copy;
  if (types.isArrayBuffer(buffer))
    throw typeError(
      `${path} (${typeName(copy)}) is not in shared memory, so each thread would write to its own copy. Create it on a SharedArrayBuffer.`,
    );
  if (types.isSharedArrayBuffer(buffer) || types.isRegExp(copy) || Object.isFrozen(copy)) return copy;
  Object.freeze(copy);
  const parts = types.isMap(copy) || types.isSet(copy) ? [...copy] : copy;
  for (const [key, part] of Object.entries(parts)) frozen(part, `${path}.${key}`);
  return copy;
}
