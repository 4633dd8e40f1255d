/** Binds a subject's functions to `Int32Array` words, in either backend. */
import { pathToFileURL } from 'node:url';
import type { Backend } from '../contract.ts';
import { bindKernel } from './bind-kernel.ts';
import { buildKernels } from './build.ts';
import type { BoundFunction } from './instantiate.ts';
import type { FoundSubject } from './registry.ts';

/** Binds a subject without a scenario, for tests and micro-benchmarks. */
export async function bindSubject(
  subject: FoundSubject,
  backend: Backend,
  memory: WebAssembly.Memory,
): Promise<Record<string, BoundFunction>> {
  if (backend === 'js') return (await import(pathToFileURL(subject.path).href)) as Record<string, BoundFunction>;
  const [wasm] = await buildKernels([{ entry: subject.path }]);
  return bindKernel(subject.spec.kind, new WebAssembly.Module(wasm), memory);
}
