import { join } from 'node:path';
import { buildKernels } from '../../src/kernel/build.ts';
import { type BoundFunction, instantiate } from '../../src/kernel/instantiate.ts';
import { PROJECT } from '../../src/kernel/registry.ts';

/** What the tests of this folder call in WebAssembly. */
const NAMES = ['backoff', 'steps-for', 'timed-park', 'work'] as const;

/** Starting a compiler takes longer than using it, so all are compiled together. */
const ENTRIES = NAMES.map((name) => ({ entry: join(PROJECT, `src/atomics/${name}.ts`) }));

/** The functions of one file over `memory`. */
export async function compiled(
  name: (typeof NAMES)[number],
  memory: WebAssembly.Memory,
): Promise<Record<string, BoundFunction>> {
  const kernels = await buildKernels(ENTRIES);
  return instantiate(new WebAssembly.Module(kernels[NAMES.indexOf(name)]), memory);
}
