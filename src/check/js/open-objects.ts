/** The threads of a scenario get the library's objects opened, as they do in a lab. */

import { hasTagGetter } from './node/clone.ts';
import { perThread } from './running.ts';

/** What the checker reads of a handle, or of its structured clone. */
interface LibraryObject {
  readonly id: number;
  readonly chosen?: { readonly kernel?: string };
}

const OBJECT_FIELDS = ['id', 'kind', 'layout', 'words', 'control', 'seats'];

/** Once the checked code has imported the library, `load` returns this thread's instance of a module below src/. */
export const threadLibrary = perThread((): { load?: (path: string) => object } => ({}));

export class ObjectOpener {
  /** Only the scenario can open these. Their algorithm may have the name of a built-in one, which must not replace it. */
  readonly #withOwnAlgorithm = new Set<number>();

  /** Takes the result of `setup` on the main thread, and returns it. */
  register(shared: unknown): unknown {
    return replaceObjects(shared, (handle) => {
      const { id, chosen } = handle;
      const isCompiled = chosen === undefined || chosen.kernel !== undefined;
      if (!isCompiled && !libraryExport<unknown[]>('library/compiled.ts', 'ALGORITHMS').includes(chosen))
        this.#withOwnAlgorithm.add(id);
      return handle;
    });
  }

  open(shared: unknown): unknown {
    return replaceObjects(shared, (data) =>
      this.#withOwnAlgorithm.has(data.id)
        ? data
        : libraryExport<(data: object) => object>('library/index.ts', 'open')(data),
    );
  }
}

function libraryExport<Value>(path: string, name: string): Value {
  return Reflect.get(threadLibrary().load?.(path) ?? {}, name) as Value;
}

/** Replaces them in place, at any depth of arrays and other objects. It calls no getter of the user's. */
function replaceObjects(
  value: unknown,
  replace: (object: LibraryObject) => object,
  seen: Set<unknown> = new Set(),
): unknown {
  if (typeof value !== 'object' || value === null || threadLibrary().load === undefined) return value;
  if (hasTagGetter(value)) return value;
  const isOrdinary = Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]';
  if (!isOrdinary || seen.has(value)) return value;
  const object = value as object;
  if (OBJECT_FIELDS.every((field) => field in object)) return replace(object as LibraryObject);
  seen.add(object);
  for (const [key, { value: field }] of Object.entries(Object.getOwnPropertyDescriptors(object))) {
    const replaced = replaceObjects(field, replace, seen);
    if (replaced !== field) Reflect.set(object, key, replaced);
  }
  return object;
}
