/** The package as users install it: built from this checkout into a folder whose programs import it as `crosscore/…`. */

import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { extract } from 'tar';
import { bundleLibrary } from '../../scripts/build/bundle.mjs';
import { withSlashes } from '../on-this-system.ts';
import { PACKED_TARBALL } from '../package/tarball.ts';
import { PROJECT } from './checkout.ts';

/** For each exported name the number of parameters, or the type of what is no function. `default.x`: a member of the default export. */
export type Exports = Readonly<Record<string, number | string>>;

/** Runs the project's compiler in `folder`. Returns its error messages; empty if there are none. */
export function tsc(folder: string, ...args: string[]): string {
  const compiler = join(PROJECT, 'node_modules/typescript/bin/tsc');
  const { stdout, stderr } = spawnSync(process.execPath, [compiler, ...args], { cwd: folder, encoding: 'utf8' });
  return stdout + stderr;
}

/** Installs the package with its optional dependencies, which `crosscore/exercise` imports. */
export async function installPackage(folder: string): Promise<void> {
  const installed = join(folder, 'node_modules/crosscore');
  mkdirSync(installed, { recursive: true });
  if (PACKED_TARBALL === undefined) await buildInto(installed);
  else await extract({ file: PACKED_TARBALL, cwd: installed, strip: 1 });
  symlinkSync(join(PROJECT, 'node_modules'), join(installed, 'node_modules'), 'junction');
}

async function buildInto(installed: string): Promise<void> {
  const errors = tsc(PROJECT, '-p', 'tsconfig.build.json', '--outDir', join(installed, 'dist'));
  if (errors !== '') throw new Error(`Expected the package to compile, found errors: ${errors}`);
  await bundleLibrary(join(installed, 'dist/src'));
  copyFileSync(join(PROJECT, 'package.json'), join(installed, 'package.json'));
}

/** The commands that `npx crosscore --help` lists, once its sources are added to the package in `folder`. */
export function installedCommands(folder: string): string[] {
  const installed = join(folder, 'node_modules/crosscore');
  const { bin } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'));
  for (const part of ['src', 'labs']) cpSync(join(PROJECT, part), join(installed, part), { recursive: true });
  const help = execFileSync(process.execPath, [join(installed, bin.crosscore), '--help'], { encoding: 'utf8' });
  return [...help.matchAll(/^ {2}([a-z]\S*) {2}/gm)].map(([, name]) => name);
}

/** Every module that a program in `folder` can import, without the leading `crosscore/`; `.` is `crosscore` itself. */
export function modulesOf(folder: string): string[] {
  const installed = join(folder, 'node_modules/crosscore');
  const { exports } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')) as {
    exports: Record<string, { default?: string }>;
  };
  const files = readdirSync(join(installed, 'dist'), { recursive: true, encoding: 'utf8' }).map(
    (path) => `./dist/${withSlashes(path)}`,
  );
  return Object.entries(exports)
    .flatMap(([name, { default: target }]) => {
      const [start, end] = target?.split('*') ?? [];
      if (start === undefined) return [];
      if (end === undefined) return [name];
      return files
        .filter((path) => path.startsWith(start) && path.endsWith(end))
        .map((path) => name.replace('*', path.slice(start.length, -end.length)));
    })
    .map((name) => name.replace('./', ''))
    .sort();
}

/** @throws if a program in `folder` cannot import the module. */
export async function exportsOf(folder: string, module: string): Promise<Exports> {
  const path = createRequire(join(folder, 'program.js')).resolve(posix.join('crosscore', module));
  return exportsOfFile(path);
}

/** @param path - a compiled file beside its declarations. */
async function exportsOfFile(path: string): Promise<Exports> {
  const { default: spec, ...named } = (await import(pathToFileURL(path).href)) as Record<string, object>;
  const members = Object.entries(spec ?? {}).map(([name, value]) => [`default.${name}`, value] as const);
  return Object.fromEntries([
    ...typeNames(path.replace(/\.js$/, '.d.ts')).map((name) => [name, 'type']),
    ...[...Object.entries(named), ...members].map(([name, value]) => [name, parametersOf(value) ?? typeof value]),
  ]);
}

/** Unlike `length`, this counts parameters with a default. */
function parametersOf(value: unknown): number | null {
  if (typeof value !== 'function') return null;
  const [, list = ''] = /^(?:class.*?\bconstructor)?[^(]*\(([^)]*)\)/s.exec(String(value)) ?? [];
  const parameters = list.replace(/\{[^}]*\}/g, 'destructured').split(',');
  return parameters.filter((parameter) => parameter.trim() !== '').length;
}

/** Types that a source or declaration file exports: directly, in a list, or by `export type *`. */
function typeNames(path: string): string[] {
  const text = readFileSync(path, 'utf8');
  const own = [...text.matchAll(/^export (?:interface|type) (\w+)/gm)].map(([, name]) => name);
  const listed = [...text.matchAll(/^export (type )?\{([^}]*)\}/gm)].flatMap(([, allAreTypes, list]) =>
    list
      .split(',')
      .flatMap((entry) => (allAreTypes || /^\s*type /.test(entry) ? (/\w+(?=\s*$)/.exec(entry) ?? []) : [])),
  );
  const extension = path.endsWith('.d.ts') ? '.d.ts' : '.ts';
  const others = [...text.matchAll(/^export type \* from '(.*)\.ts'/gm)].map(([, name]) => name + extension);
  return [...own, ...listed, ...others.flatMap((name) => typeNames(join(path, '..', name)))].sort();
}
