/**
 * Compiles kernel sources to WebAssembly: one module per entry file and subject, cached by the hash of all sources.
 *
 * An entry is a subject, whose functions are exported, or a scenario, whose roles are exported. A scenario's `#subject`
 * is bound to the subject, which the compiler then inlines into the loop.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { Compiler } from './compiler.ts';
import { ASSEMBLYSCRIPT, COMPILER_OPTIONS } from './compiler-options.ts';
import { PROJECT } from './registry.ts';
import { collectSources, type KernelRequest, type KernelSources } from './sources.ts';

/** An installed package brings its kernels. */
const IS_INSTALLED = PROJECT.split(sep).includes('node_modules');
const CACHE = join(PROJECT, IS_INSTALLED ? 'dist/kernels' : 'node_modules/.cache/crosscore/kernels');

/**
 * Builds several kernels, in order. The compiler runs in a process of its own, which exits when the call ends:
 * AssemblyScript needs about 300 MB, which should not burden a measuring process.
 *
 * @param cacheFolder - holds the compiled kernels, named by the hash of their sources and the compiler's version.
 * @throws KernelError with file, line and rule if a source is outside the dialect or does not compile.
 */
export async function buildKernels(
  requests: readonly KernelRequest[],
  onProgress: (built: number, total: number) => void = () => {},
  cacheFolder = CACHE,
): Promise<Uint8Array<ArrayBuffer>[]> {
  const compiler = new Compiler();
  const kernels: Uint8Array<ArrayBuffer>[] = [];
  try {
    for (const request of requests) {
      const sources = await collectSources(request);
      const cached = pathOf(sources, cacheFolder);
      let wasm = await readFile(cached).catch(() => null);
      if (!wasm || !WebAssembly.validate(wasm)) {
        wasm = Buffer.from(await compiler.compile(sources));
        await keep(cached, wasm);
      }
      kernels.push(new Uint8Array(wasm));
      onProgress(kernels.length, requests.length);
    }
  } finally {
    compiler.close();
  }
  return kernels;
}

/** Where `buildKernels` keeps a kernel, unless the folder is read-only. */
export async function kernelPath(request: KernelRequest, cacheFolder = CACHE): Promise<string> {
  return pathOf(await collectSources(request), cacheFolder);
}

function pathOf(sources: KernelSources, cacheFolder: string): string {
  return join(cacheFolder, `${hashOf(sources)}.wasm`);
}

function hashOf(sources: KernelSources): string {
  const hash = createHash('sha256').update(COMPILER_VERSION);
  for (const [name, code] of sources) hash.update(`\0${name}\0${code}`);
  return hash.digest('hex');
}

const COMPILER_VERSION = `assemblyscript ${ASSEMBLYSCRIPT} ${COMPILER_OPTIONS.join(' ')}`;

/** If the cache is not writable (a read-only install), kernels are built each time. */
async function keep(path: string, wasm: Uint8Array): Promise<void> {
  const temporary = `${path}.${randomUUID()}`;
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(temporary, wasm, { flush: true }); // or a power cut after the rename could leave an empty kernel
    await rename(temporary, path);
  } catch {
    await rm(temporary, { force: true }).catch(() => {});
  }
}
