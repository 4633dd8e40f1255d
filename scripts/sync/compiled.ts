/** src/handles/compiled.ts: the kernels of all algorithms of the kinds that handles use. */
import { join, relative, sep } from 'node:path';
import type { Kind, LockSpec } from '../../src/contract.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import { type FoundSubject, PROJECT } from '../../src/kernel/registry.ts';
import type { KernelRequest } from '../../src/kernel/sources.ts';

/** Kinds whose algorithms are compiled together with the checks around each call. */
const WRAPPERS: Readonly<Partial<Record<Kind, string>>> = {
  ring: 'src/handles/ring-kernel.ts',
  lock: 'src/handles/mutex-kernel.ts',
};

/** Of the other kinds, the functions that handles call often. */
const CALLED: Readonly<Partial<Record<Kind, readonly string[]>>> = {
  'record-ring': ['claim', 'commit', 'peek', 'release'],
  counter: ['add'],
  semaphore: ['tryAcquire', 'release'],
};

/** As the formatter breaks lines. */
const LINE = 120;

const HEAD = `/**
 * Algorithms compiled to WebAssembly, in base64, for handles: src/handles/algorithm.ts. Written by \`npm run sync\`.
 */
`;

export async function renderCompiled(subjects: readonly FoundSubject[]): Promise<string> {
  const compiled = subjects.filter(isCompiled);
  const kernels = await buildKernels(compiled.map(requestOf));
  const names = compiled.map(({ spec }) => spec.name);
  const constants = names.map((name, at) => {
    const [left, right] = [`export const ${identifier(name)} =`, `'${Buffer.from(kernels[at]).toString('base64')}';`];
    return `${left}${left.length + right.length < LINE ? ' ' : '\n  '}${right}\n`;
  });
  const byName = names.map((name) => `  ${name.includes('-') ? `'${name}': ${identifier(name)}` : name},\n`);
  return `${HEAD}${constants.join('')}\nexport default {\n${byName.join('')}};\n`;
}

/** A lock without `tryLock` is acquired in JavaScript, and so is released there too. */
function isCompiled({ path, spec }: FoundSubject): boolean {
  if (!relative(PROJECT, path).startsWith(`src${sep}`)) return false;
  return spec.kind === 'lock' ? (spec as LockSpec).tryLock !== undefined : spec.kind in CALLED || spec.kind in WRAPPERS;
}

function requestOf({ path, spec }: FoundSubject): KernelRequest {
  const wrapper = WRAPPERS[spec.kind];
  return wrapper ? { entry: join(PROJECT, wrapper), subject: path } : { entry: path, functions: CALLED[spec.kind]! };
}

/** `spsc-cached`: `spscCached`. */
function identifier(name: string): string {
  return name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}
