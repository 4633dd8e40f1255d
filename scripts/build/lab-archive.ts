/**
 * The laboratory in a package: one file, which `npx crosscore` unpacks when it is first called. npm needs seconds for a
 * thousand files, and most programs only import the library.
 */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { buildSync } from 'esbuild';
import { KINDS } from '../../src/kernel/kinds.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { entriesIn } from '../student-pack/contents.ts';

const PARTS = ['package.json', 'src', 'labs'];
/**
 * Libraries that come with the laboratory, and the files of each that it loads. As optional dependencies they would slow
 * down each install: npm asks the registry even for those that it leaves out. Two remain optional dependencies: koffi has
 * a binary for each platform, and hdr-histogram-js needs a package without the text of its license.
 */
const LIBRARIES: Readonly<Record<string, readonly string[]>> = {
  '@kurkle/color': [], // inside chart.js: only its license
  acorn: ['dist/acorn.mjs'],
  'chart.js': ['dist/chart.umd.min.js'],
  'chartjs-chart-error-bars': ['build/index.umd.min.js'],
  'chartjs-plugin-annotation': ['dist/chartjs-plugin-annotation.min.js'],
  pend: ['index.js'],
  piscina: ['dist'],
  'ringbuf.js': ['dist/index.mjs'],
  tinybench: ['dist'],
  yauzl: ['crc32.js', 'fd-slicer.js', 'index.js'],
  zod: ['index.js', 'v4/classic', 'v4/core', 'v4/locales'],
};
/** With what the labs measure; the other programs there are for developers. */
const MEASURED = Object.values(KINDS)
  .flatMap(({ folders, scenarios }) => [...folders, scenarios])
  .filter((folder) => folder.startsWith('bench/') && existsSync(join(PROJECT, folder)));

/** What only a checkout has, by the start of its path: exercises, the tools of developers, and their commands. */
const CHECKOUT_ONLY = [
  'labs/notes/',
  'src/check/mutants/',
  'src/check/play/',
  'src/check/stress/',
  'src/cli/check/mutants',
  'src/cli/check/play.ts',
  'src/cli/check/seeded-subjects.ts',
  'src/cli/check/stress',
  'src/cli/exercise/',
  'src/cli/lab/kernels.ts',
  'src/cli/preload.mjs',
  'src/cli/results/fleet',
  'src/cli/results/selfcheck-stats.ts',
  'src/compare/fleet/',
  'src/handles/',
  'src/net/',
];
const LEFT_OUT = [
  /(?<!LICENSE)\.md$/,
  /^node_modules\/.*\.(?:map|cjs|d\.[cm]?ts)$/,
  /^src\/course\/(?!(?:find|stub|workspace)\.)/,
  /^labs\/[\w-]+\/(?:exercises\/|predictions\.)/,
];

const MODULE = /(?<!\.wasm)\.ts$/;
/** Some threads start without src/cli/installed.mjs: the files that they run contain what they import. */
const IMPORTS_MODULE = /^import .* from '\..*\.ts';$/m;

/** @param kernels - paths of compiled kernels. */
export function writeLab(kernels: readonly string[], target = join(PROJECT, 'dist/lab.json.gz')): void {
  const libraries = Object.entries(LIBRARIES).flatMap(([name, files]) =>
    globSync(
      ['package.json', 'LICENSE*', ...files].map((file) => `node_modules/${name}/${file}`),
      { cwd: PROJECT },
    ),
  );
  const sources = [...PARTS, ...new Set(MEASURED), ...libraries]
    .flatMap((part) => entriesIn(PROJECT, part))
    .filter(({ name }) => !CHECKOUT_ONLY.some((start) => name.startsWith(start)))
    .filter(({ name }) => !LEFT_OUT.some((pattern) => pattern.test(name)));
  const files = [
    ...sources.map(({ name }) => [name, join(PROJECT, name)]),
    ...kernels.map((path) => [`dist/kernels/${basename(path)}`, path]),
  ];
  // As Latin-1, every byte is a character.
  const texts = files.flatMap(([name, path]) => {
    const bytes = readFileSync(path);
    if (name.endsWith('.mjs') && IMPORTS_MODULE.test(bytes.toString())) return [[name, bundled(path)]];
    const file = [name, bytes.toString('latin1')];
    return MODULE.test(name) ? [file, [`${name}.js`, runnable(bytes.toString())]] : [file];
  });
  writeFileSync(target, gzipSync(JSON.stringify(Object.fromEntries(texts)), { level: 9 }));
}

function bundled(path: string): string {
  const options = { bundle: true, write: false, platform: 'node', format: 'esm' } as const;
  const [{ contents }] = buildSync({ ...options, entryPoints: [path] }).outputFiles;
  return Buffer.from(contents).toString('latin1');
}

/** What src/cli/installed.mjs loads. All texts name commands as in the repository. */
function runnable(source: string): string {
  const code = stripTypeScriptTypes(source).replaceAll('npm run ', 'npx crosscore ');
  return Buffer.from(code).toString('latin1');
}
