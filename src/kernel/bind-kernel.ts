import type { Kind } from '../contract.ts';
import { type BoundFunction, instantiate } from './instantiate.ts';
import { KINDS } from './kinds.ts';

/** Binds a compiled subject's functions, as `bindSubject` does, in a thread that has the kernel and needs no compiler. */
export function bindKernel(
  kind: Kind,
  kernel: WebAssembly.Module,
  memory: WebAssembly.Memory,
): Record<string, BoundFunction> {
  const bound = instantiate(kernel, memory);
  for (const [name, { returns }] of Object.entries(KINDS[kind].functions)) {
    const call = bound[name];
    if (call && returns === 'boolean') bound[name] = (...args) => call(...args) !== 0;
  }
  return bound;
}
