/** What is published works where it is installed: packed, installed into an empty project, used as the README says. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  accessSync,
  constants,
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { writeLab } from '../../scripts/build/lab-archive.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { IS_QUICK, inCi } from '../quick.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const RAW = `import { createRing, createShared } from 'crosscore/arena';
import type { RegisterSpec, RingSpec } from 'crosscore/contract';
import flatCombining from 'crosscore/delegation/flat-combining';
import seqlock from 'crosscore/registers/seqlock';
import spscCached, { tryPush } from 'crosscore/ringbuf/spsc-cached';
import treiber from 'crosscore/structures/treiber';
const ring: RingSpec = spscCached;
export const pushed: boolean = tryPush(createRing(ring, 8), 0, 7);
export const register: RegisterSpec = seqlock;
createShared(seqlock, 2, 8);
createShared(treiber, 64, 2);
createShared(flatCombining, 2);
// @ts-expect-error a register takes the words of its value, too
createShared(seqlock, 2);
// @ts-expect-error a ring takes numbers
tryPush(createRing(ring, 8), 0, 'seven');
`;

/** Objects know AbortSignal and URL, as programs do that start workers: from the types of Node.js. */
const OBJECTS = `import { type Mutex, type Ring, ring, type Section } from 'crosscore';
export const locked = <T>(mutex: Mutex, section: Section<T>): T => mutex.run(section);
export const made = (size?: number): Ring => ring({ capacity: size });
// @ts-expect-error a section that waits would go on after its end
export const late = (mutex: Mutex): unknown => mutex.run(async () => 1);
`;

function run(folder: string, command: string, ...args: string[]): string {
  return execFileSync(command, args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

const KERNELS = 'node_modules/crosscore/dist/lab/dist/kernels';

interface Manifest {
  readonly bin: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, string | { readonly types: string; readonly default: string }>>;
  readonly optionalDependencies: Readonly<Record<string, string>>;
}

const {
  bin,
  exports: exported,
  optionalDependencies,
} = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')) as Manifest;

/** A user's project with the package, which has no kernels: they would take a minute to compile. */
let folder: string;
if (!IS_QUICK)
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'crosscore-user-'));
    writeFileSync(join(folder, 'package.json'), '{ "name": "user", "private": true, "type": "module" }');
    run(PROJECT, 'npm', 'run', 'build');
    writeLab([]);
    const cache = `--cache=${join(folder, '.npm')}`; // the home folder may be read-only
    run(PROJECT, 'npm', 'pack', cache, '--silent', '--ignore-scripts', '--pack-destination', folder);
    const [tarball] = globSync('crosscore-*.tgz', { cwd: folder });
    run(folder, 'npm', 'install', cache, '--offline', '--omit=optional', '--no-audit', '--no-fund', `./${tarball}`);
    return () => rmSync(folder, { recursive: true });
  });

test('the programs of the package are executable in a checkout: npx changes the mode of those that are not', () => {
  for (const path of Object.values(bin)) accessSync(join(PROJECT, path), constants.X_OK);
});

/** The README's block of JavaScript that begins with `// name`. */
function readmeExample(name: string): string {
  const readme = readFileSync(join(PROJECT, 'README.md'), 'utf8');
  const block = [...readme.matchAll(/^```js\n([\s\S]*?)^```$/gm)].find(([, code]) => code.startsWith(`// ${name}\n`));
  if (!block)
    throw new Error(`Expected README.md to have a js block that begins with "// ${name}", found none: add it.`);
  return block[1];
}

test.skipIf(IS_QUICK)(inCi('the package installs without the network, runs the README’s example and has types'), () => {
  const installed = join(folder, 'node_modules');
  expect(readdirSync(installed).filter((name) => !name.startsWith('.'))).toEqual(['crosscore']);

  const example = readmeExample('producer-consumer.mjs');
  writeFileSync(join(folder, 'producer-consumer.mjs'), example);
  const [, promised] = /console\.log\(.*\); \/\/ (.*)/.exec(example) ?? [];
  expect(run(folder, process.execPath, 'producer-consumer.mjs').trim()).toBe(promised);

  writeFileSync(join(folder, 'raw.ts'), RAW);
  writeFileSync(join(folder, 'objects.ts'), OBJECTS);
  const tsc = join(PROJECT, 'node_modules/typescript/bin/tsc');
  const checks = { strict: true, exactOptionalPropertyTypes: true, noUncheckedIndexedAccess: true };
  const typeRoots = [join(PROJECT, 'node_modules/@types')];
  for (const [file, types, lib] of [
    ['raw.ts', [], ['es2023']],
    ['raw.ts', [], ['esnext', 'dom']],
    ['objects.ts', ['node'], ['es2023']],
  ]) {
    const compiler = { module: 'nodenext', ...checks, noEmit: true, types, typeRoots, lib, target: 'es2022' };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: compiler, files: [file] }));
    expect(run(folder, process.execPath, tsc, '-p', folder)).toBe('');
  }
});

test.skipIf(IS_QUICK)(inCi('a pool notices in the package, too, that a module has no `if (isMainThread)`'), () => {
  const program = "import { pool } from 'crosscore'; await pool({ threads: 1 }).map([1], import.meta.url);";
  writeFileSync(join(folder, 'no-guard.mjs'), program);
  const options = { cwd: folder, encoding: 'utf8', timeout: 10_000 } as const; // else each thread starts another one
  expect(spawnSync(process.execPath, ['no-guard.mjs'], options).stderr).toContain('only if (isMainThread)');
});

test.skipIf(IS_QUICK)(
  inCi('an installed package runs a lab without a compiler, and reports where it was called'),
  async () => {
    const lab = ['lab', 'ringbuf', '--quick', '--budget', '5', '--subjects', 'spsc-lamport', '--backend', 'wasm'];
    const crosscore = () => run(folder, process.execPath, 'node_modules/crosscore/src/cli/crosscore.mjs', ...lab);
    expect(crosscore).toThrow('npm install --include=optional');

    const usersOwn = '@napi-rs'; // a canvas, which is not enough for pictures
    for (const name of [...Object.keys(optionalDependencies), usersOwn])
      symlinkSync(join(PROJECT, 'node_modules', name), join(folder, 'node_modules', name));
    expect(crosscore).toThrow('npm install assemblyscript');

    const kernels = [
      ['bench/ring/throughput.ts', 'src/ringbuf/spsc-lamport.ts'],
      ['bench/signal/ping-pong.ts', 'bench/probes/store-one-line.ts'], // every run's control
    ].map(([entry, subject]) => ({ entry: join(PROJECT, entry), subject: join(PROJECT, subject) }));
    await buildKernels(kernels, undefined, join(folder, KERNELS));
    expect(crosscore()).toMatch(/^Report: reports\/ringbuf\/\w+\.html$/m);
    // A thread of Piscina loads it without the hooks of a command.
    run(folder, process.execPath, 'node_modules/crosscore/dist/lab/bench/peers/callee/add-one.mjs');
    expect(globSync('reports/ringbuf/*.{json,html}', { cwd: folder })).toHaveLength(2);
  },
);

test.skipIf(IS_QUICK)(inCi('the package has all that its exports, its commands and its README name'), () => {
  const paths = new Set(globSync('**/*.*', { cwd: join(folder, 'node_modules/crosscore') }).concat('LICENSE'));
  for (const target of Object.values(exported).flatMap((one) => (typeof one === 'string' ? one : Object.values(one)))) {
    const [start, end] = target.slice('./'.length).split('*');
    const found = [...paths].filter((path) => path.startsWith(start) && path.endsWith(end ?? ''));
    expect(found, target).not.toEqual([]);
  }

  const lab = JSON.parse(gunzipSync(readFileSync(join(PROJECT, 'dist/lab.json.gz'))).toString()) as object;
  const modules = Object.keys(lab).filter((path) => /(?<!\.wasm)\.ts$/.test(path));
  expect(modules.flatMap(importsOf).filter((path) => !(path in lab))).toEqual([]);
  const brought = (name: string) => name in optionalDependencies || `node_modules/${name}/package.json` in lab;
  const missing = modules.flatMap(librariesOf).filter((name) => !brought(name));
  expect(new Set(missing)).toEqual(new Set(['assemblyscript/asc'])); // compiles a user's own subjects

  const libraries = Object.keys(lab).flatMap(
    (path) => /^node_modules\/((?:@[^/]+\/)?[^/]+)\/package\.json$/.exec(path)?.[1] ?? [],
  );
  const licensed = libraries.flatMap((name) => [name, ...dependenciesOf(name)]); // a bundle contains its dependencies
  const hasLicense = (name: string) => Object.keys(lab).some((path) => path.startsWith(`node_modules/${name}/LICENSE`));
  expect(licensed.filter((name) => !hasLicense(name))).toEqual([]);

  const links = readFileSync(join(PROJECT, 'README.md'), 'utf8').matchAll(/\]\((?!https?:)([^)#]+)/g);
  expect([...links].map(([, link]) => link).filter((link) => !paths.has(link))).toEqual([]);
});

/** The project's modules that a module loads; imports of types are none. */
function importsOf(path: string): string[] {
  const code = stripTypeScriptTypes(readFileSync(join(PROJECT, path), 'utf8'));
  const imports = code.matchAll(/^(?:import|export|\}) .*?from '(\.[^']+)';$|\bimport\('(\.[^']+)'\)/gm);
  return [...imports].map(([, still, dynamic]) => posix.join(dirname(path), still ?? dynamic));
}

function dependenciesOf(library: string): string[] {
  const manifest = readFileSync(join(PROJECT, 'node_modules', library, 'package.json'), 'utf8');
  return Object.keys((JSON.parse(manifest) as { dependencies?: object }).dependencies ?? {});
}

/** Those that a module cannot do without: others are imported when they are needed. */
function librariesOf(path: string): string[] {
  const code = stripTypeScriptTypes(readFileSync(join(PROJECT, path), 'utf8'));
  return Array.from(code.matchAll(/^(?:import|export|\}) .*?from '(?!node:)([^.#'][^']*)';$/gm), ([, name]) => name);
}

test.skipIf(IS_QUICK)(inCi('editors show what each exported function does'), () => {
  const typesIn = (file: string) => readFileSync(join(PROJECT, 'dist', file), 'utf8');
  const main = typesIn('handles/index.d.ts');
  const silent = globSync('*/**/[!_]*.d.ts', { cwd: join(PROJECT, 'dist'), exclude: ['memory/**'] }).flatMap((file) =>
    [...typesIn(file).matchAll(/(?<!\*\/\n)^export declare function (\w+)/gm)]
      .filter(([, name]) => !file.startsWith('handles') || main.includes(name))
      .map(([, name]) => `${file}: ${name}`),
  );
  expect(silent).toEqual([]);
});

test.skipIf(IS_QUICK)(inCi('an install from a git URL, for which npm runs only `prepare`, builds the package'), () => {
  const folder = temporaryFolder();
  for (const path of ['package.json', 'tsconfig.json', 'tsconfig.build.json', 'src', 'scripts'])
    cpSync(join(PROJECT, path), join(folder, path), { recursive: true });
  symlinkSync(join(PROJECT, 'node_modules'), join(folder, 'node_modules'));
  run(folder, 'npm', 'run', 'prepare');
  expect(existsSync(join(folder, 'dist/arena.js'))).toBe(true);
});
