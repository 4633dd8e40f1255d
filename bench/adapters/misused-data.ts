/** Observes whether a function treats its copy of the data as the original. That slows the calls, so no timed thread may use it. */
import { types } from 'node:util';
import { sharedRanges } from '../../src/machine/memory/shared-ranges.ts';
import { CREATE_IN_THREAD, type Loss, partsOf } from '../../src/user-modules/copies.ts';

type Report = (message: string) => void;

/** A lookup reaches the new prototype only if the copy itself lacks the property. */
export function onLostProperty(losses: readonly Loss[], report: Report): void {
  for (const { part, path, keys } of losses) {
    const get = (target: object, key: PropertyKey, receiver: unknown): unknown => {
      if (keys.includes(String(key)))
        report(
          `${path} has a property that is not cloned, so a thread’s copy has lost its ${String(key)}. ${CREATE_IN_THREAD}`,
        );
      return Reflect.get(target, key, receiver);
    };
    Object.setPrototypeOf(part, new Proxy(Object.create(Object.getPrototypeOf(part)), { get }));
  }
}

/** Beside shared memory, an array that is not shared was made so on purpose. */
export function onUnsharedAtomics(shared: unknown, report: Report): void {
  if (sharedRanges(shared).length > 0) return;
  const parts = [...partsOf(shared).keys()];
  const buffers = new Set(parts.map((part) => (types.isTypedArray(part) ? part.buffer : part)));
  const atomics = globalThis.Atomics;
  for (const name of Object.getOwnPropertyNames(atomics)) {
    const apply = (operation: () => unknown, self: unknown, args: unknown[]): unknown => {
      if (types.isTypedArray(args[0]) && buffers.has(args[0].buffer))
        report(
          'It uses Atomics on its data, but setup() returns no SharedArrayBuffer, so each thread has its own copy.',
        );
      return Reflect.apply(operation, self, args);
    };
    Reflect.set(atomics, name, new Proxy(Reflect.get(atomics, name), { apply }));
  }
}
