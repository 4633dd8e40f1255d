/** Copies the library with its tests and benchmarks as JavaScript, for a Node.js without type stripping or `using`. */
import { cpSync, globSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { PROJECT } from '../../src/io/paths.mjs';

const PARTS = ['src', 'bench', 'test/library', 'test/atomics', 'package.json'];
/** Declarations, and AssemblyScript. */
const NOT_FOR_NODE = ['**/*.d.ts', '**/*.wasm.ts'];
const IS_MAIN = '(import.meta.filename === process.argv[1])';

/** Vitest itself needs a newer Node.js, so only the processes that it forks get the one under test. */
const VITEST_CONFIG = `process.execPath = process.env.NODE_UNDER_TEST;
const common = { pool: 'forks', maxWorkers: '100%', testTimeout: 200_000 };
// vi.mock needs Vite's module runner. All other files are loaded by Node.js itself.
const mocking = { ...common, name: 'mocking', include: ['test/library/{output,polling}.isolated.test.js'] };
const native = {
  ...common,
  name: 'native',
  include: ['test/library/{,guarantees/}*.test.js', 'test/atomics/copy.test.js'],
  // The last two read the sources with the laboratory's tools, which need a newer Node.js.
  exclude: [...mocking.include, '**/*.{slow,deep}.*', '**/algorithm.isolated.*', '**/errors.*'],
  experimental: { viteModuleRunner: false, nodeLoader: false },
};
export default { test: { projects: [{ test: native }, { test: mocking }] } };`;

export function transpileInto(folder: string): void {
  const testHelpers = globSync('test/*.ts', { cwd: PROJECT });
  for (const part of [...PARTS, ...testHelpers]) cpSync(join(PROJECT, part), join(folder, part), { recursive: true });
  for (const file of globSync('**/*.{ts,mjs}', { cwd: folder, exclude: NOT_FOR_NODE })) {
    const path = join(folder, file);
    const source = readFileSync(path, 'utf8')
      .replaceAll(/\.ts\b/g, '.js')
      .replaceAll('import.meta.main', IS_MAIN);
    rmSync(path);
    writeFileSync(path.replace(/\.ts$/, '.js'), transformSync(source, { loader: 'ts', target: 'node20' }).code);
  }
  writeFileSync(join(folder, 'vitest.config.mjs'), VITEST_CONFIG);
  symlinkSync(join(PROJECT, 'node_modules'), join(folder, 'node_modules'), 'junction');
}
