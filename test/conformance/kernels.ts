/** Subjects compiled by one compiler and kept as modules. */
import { pathToFileURL } from 'node:url';
import type { Backend } from '../../src/contract.ts';
import { bindKernel } from '../../src/kernel/bind-kernel.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import type { BoundFunction } from '../../src/kernel/instantiate.ts';
import type { FoundSubject } from '../../src/kernel/registry.ts';

const kernels = new Map<string, WebAssembly.Module>();

/** Compiles the subjects that have a WebAssembly backend. */
export async function compileSubjects(subjects: readonly FoundSubject[]): Promise<void> {
  const missing = subjects.filter(({ path, spec }) => !kernels.has(path) && (spec.backends?.includes('wasm') ?? true));
  const built = await buildKernels(missing.map(({ path }) => ({ entry: path })));
  for (const [i, { path }] of missing.entries()) kernels.set(path, new WebAssembly.Module(built[i]));
}

/** Binds a compiled subject, as `bindSubject` does without compiling it before. */
export async function bindCompiled(
  { path, spec }: FoundSubject,
  backend: Backend,
  memory: WebAssembly.Memory,
): Promise<Record<string, BoundFunction>> {
  if (backend === 'js') return (await import(pathToFileURL(path).href)) as Record<string, BoundFunction>;
  const kernel = kernels.get(path);
  if (!kernel) throw new Error(`Expected a kernel of ${path}, found none: compile the subject first.`);
  return bindKernel(spec.kind, kernel, memory);
}
