import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, posix } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { TIMEOUT_MS } from '../timeout.ts';
import { PROJECT } from './checkout.ts';
import { type Exports, exportsOf, installedCommands, installPackage, tsc } from './package.ts';
import { DOCUMENTED, filesOf, readTable } from './releases.ts';

const project = join(tmpdir(), `crosscore-${randomUUID()}`);
beforeAll(() => installPackage(project));
afterAll(() => rmSync(project, { recursive: true, force: true }));

test('the documented modules keep their exports, and functions take at least as many arguments', async () => {
  const modules = readTable<Exports>(DOCUMENTED, 'exports.json');
  expect(modules.length).toBeGreaterThan(0);
  const lost = modules.map(async ([module, before]) => {
    const name = posix.join('crosscore', module);
    const now = await exportsOf(project, module).catch((error: Error) => error);
    return now instanceof Error ? [`${name}: ${now.message}`] : lostFrom(name, before, now);
  });
  expect((await Promise.all(lost)).flat()).toEqual([]);
});

test('an installed package has the documented commands', () => {
  const [[, documented]] = readTable<string[]>(DOCUMENTED, 'installed.json');
  expect(installedCommands(project)).toEqual(expect.arrayContaining(documented));
});

test('a module can export a pool and its methods under `declaration`', () => {
  const folder = join(project, 'pool-declaration');
  mkdirSync(folder);
  const program = `import { pool, type PoolModule, transfer } from 'crosscore';
    export const workers = pool();
    export const untyped = { ...workers.module('x:'), transfer };
    export const { run, map, broadcast } = workers.module<{ half(number: number): number }>('x:');
    export const own = { run: workers.run, map: workers.map, broadcast: workers.broadcast, close: workers.close };
    export const methodsOf = <M,>(module: PoolModule<M>) => ({ ...module });`;
  writeFileSync(join(folder, 'main.mts'), program);
  const types = { types: ['node'], typeRoots: [join(PROJECT, 'node_modules/@types')], skipLibCheck: true };
  const compilerOptions = { ...types, strict: true, declaration: true, module: 'nodenext', target: 'esnext' };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  expect(tsc(folder)).toBe('');
});

describe('the bundled library', () => {
  const outputOf = (program: string): unknown => {
    const options = { cwd: project, input: program, encoding: 'utf8', timeout: TIMEOUT_MS } as const;
    const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module'], options);
    expect(stderr).toBe('');
    return JSON.parse(stdout);
  };
  const loadedBy = (specifier: string): string[] =>
    outputOf(`import { registerHooks } from 'node:module';
      const urls = [];
      registerHooks({ load: (url, context, next) => urls.push(url) && next(url, context) });
      await import('${specifier}');
      console.log(JSON.stringify(urls));`) as string[];

  test('loads few files, and an algorithm loads nothing of Node.js', () => {
    expect(loadedBy('crosscore').filter((url) => url.startsWith('file:')).length).toBeLessThanOrEqual(12);
    expect(loadedBy('crosscore/ringbuf/spsc-cached').filter((url) => !url.startsWith('file:'))).toEqual([]);
  });

  test('has each module once, with the exports of its source', async () => {
    const found = outputOf(`import * as crosscore from 'crosscore';
      import { createRing } from 'crosscore/arena';
      import algorithm from 'crosscore/ringbuf/spsc-lamport';
      const queue = crosscore.ring({ algorithm });
      console.log(JSON.stringify({
        isCompiled: queue.chosen.kernel !== undefined,
        sharesMemory: createRing(algorithm, 8).buffer === queue.words.buffer,
        names: Object.values(crosscore).map(({ name }) => name),
      }));`);
    const names = Object.keys(await import('../../src/library/index.ts'));
    expect(found).toEqual({ isCompiled: true, sharesMemory: true, names });
  });

  test('leaves postMessage alone in a program without objects', () => {
    const program = `import 'crosscore';
      import { Worker } from 'node:worker_threads';
      console.log('%j', new Worker('', { eval: true }).postMessage === Worker.prototype.postMessage);`;
    expect(outputOf(program)).toBe(true);
  });
});

test('a missing name, a changed type and a removed parameter are found', () => {
  const before = { f: 2, g: 1, x: 'number', y: 'number' };
  expect(lostFrom('crosscore/m', before, { f: 1, g: 2, x: 'string', z: 3 })).toEqual([
    'crosscore/m: f took 2 arguments, now 1',
    'crosscore/m: x was number, now string',
    'crosscore/m: y was number, now missing',
  ]);
});

function lostFrom(module: string, before: Exports, now: Exports): string[] {
  return Object.entries(before).flatMap(([name, was]) => {
    const is = now[name] ?? 'missing';
    if (typeof was === 'number' && typeof is === 'number')
      return is < was ? [`${module}: ${name} took ${was} arguments, now ${is}`] : [];
    return is === was ? [] : [`${module}: ${name} was ${typeof was === 'number' ? 'a function' : was}, now ${is}`];
  });
}

describe('a program that follows the manual', () => {
  const programs = filesOf(DOCUMENTED, 'programs').map((path) => basename(path));
  const folder = join(project, DOCUMENTED);
  beforeAll(() => {
    mkdirSync(folder);
    for (const path of filesOf(DOCUMENTED, 'programs')) copyFileSync(path, join(folder, basename(path)));
  });

  test('has the types that it expects', () => {
    const compilerOptions = {
      checkJs: true,
      skipLibCheck: true,
      strict: false,
      noEmit: true,
      module: 'nodenext',
      target: 'esnext',
      lib: ['esnext', 'dom'],
      types: ['node'],
      typeRoots: [join(PROJECT, 'node_modules/@types')],
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: programs }));
    expect(tsc(folder)).toBe('');
  });

  test.each(programs)('runs: %s', (program) => {
    const { status, stderr } = spawnSync(process.execPath, [program], {
      cwd: folder,
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
    });
    expect(status, stderr).toBe(0);
  });
});
