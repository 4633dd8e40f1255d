/** The programs of the recipes and of the API reference, as a reader would copy them, with the package as it would be installed. */
import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'acorn';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { programsOf } from '../../scripts/manual-programs.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { promisedOutput } from './documents.ts';

const RECIPES = programsOf('docs/recipes.md');
const PROGRAMS = new Map([...RECIPES, ...programsOf('docs/reference/api.md', 'api-')]);

/** What the page asks for in TypeScript: a type where a value arrives from another thread. */
const TYPES: Readonly<Record<string, readonly (readonly [code: string, typed: string])[]>> = {
  messages: [
    ['poems: channel()', 'poems: channel<{ title: string; text: string }>()'],
    ['lengths: channel()', 'lengths: channel<{ title: string; words: number }>()'],
  ],
  'log-shipping': [['log = open', 'log: ReturnType<typeof createLog> = open']],
  audio: [
    ['{ open, ring }', '{ open, ring, type TypedRing }'],
    ['audio = open', 'audio: TypedRing<Float32Array> = open'],
  ],
  http: [
    ['sha256(body)', 'sha256(body: ArrayBuffer)'],
    ['module(', "module<typeof import('./http.js')>("],
  ],
  equalize: [
    ['(from, to, { pixels })', '(from: number, to: number, { pixels }: { pixels: Uint8Array })'],
    [
      '(from, to, { pixels, levels })',
      '(from: number, to: number, { pixels, levels }: { pixels: Uint8Array; levels: number[] })',
    ],
    ['team(', "team<typeof import('./equalize.js')>("],
    ['(upload)', '(upload: Uint8Array)'],
  ],
  'api-team': [['(from, to, values)', '(from: number, to: number, values: Float64Array)']],
  'api-pool': [['square(number)', 'square(number: number)']],
  'work-stealing': [['(limit)', '(limit: number)']],
};

const run = promisify(execFile);
const tsc = (...args: string[]) => run(process.execPath, [join(PROJECT, 'node_modules/typescript/bin/tsc'), ...args]);
const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));

beforeAll(async () => {
  const installed = join(folder, 'node_modules/crosscore');
  mkdirSync(installed, { recursive: true });
  copyFileSync(join(PROJECT, 'package.json'), join(installed, 'package.json'));
  symlinkSync(join(PROJECT, 'node_modules/@types'), join(folder, 'node_modules/@types'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  await tsc('-p', join(PROJECT, 'tsconfig.build.json'), '--outDir', join(installed, 'dist'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('the page has its programs', () => {
  expect([...RECIPES.keys()]).toEqual([
    'pipeline',
    'mutex',
    'messages',
    'log-shipping',
    'logger',
    'audio',
    'work-stealing',
    'http',
    'barriers',
    'equalize',
  ]);
});

test('no program uses syntax that Node.js 20 lacks', () => {
  for (const code of PROGRAMS.values())
    expect(() => parse(code, { ecmaVersion: 2023, sourceType: 'module' })).not.toThrow();
});

test.concurrent.each([...PROGRAMS])('%s.mjs prints what the page says', async (name, code) => {
  writeFileSync(join(folder, `${name}.mjs`), code);
  const { stdout } = await run(process.execPath, [`${name}.mjs`], { cwd: folder });
  expect(stdout.trim().replaceAll('\n', ', ')).toBe(promisedOutput(code));
});

test.skipIf(process.platform === 'win32').for([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('logger.mjs writes all its lines at %s, which Windows lacks', async ([signal, code]) => {
  const cwd = mkdtempSync(join(folder, signal));
  const ending = `process.kill(process.pid, '${signal}'); setInterval(() => {}, 1000);`;
  writeFileSync(join(cwd, 'logger.mjs'), RECIPES.get('logger')!.replace('process.exit();', ending));
  await expect(run(process.execPath, ['logger.mjs'], { cwd })).rejects.toMatchObject({
    code,
    stdout: '12 lines written\n',
  });
});

test('logger.mjs fails if its destination stalls until lines are dropped', async () => {
  const cwd = mkdtempSync(join(folder, 'stalled'));
  const stall = 'while (!log.closed) await new Promise((resolve) => setTimeout(resolve, 10)); await pipeline(';
  const code = RECIPES.get('logger')!.replace('request < 12', 'request < 50_000').replace('await pipeline(', stall);
  writeFileSync(join(cwd, 'logger.mjs'), code);
  await expect(run(process.execPath, ['logger.mjs'], { cwd })).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('The log is incomplete'),
  });
});

test('all programs are strict TypeScript, without the DOM library', async () => {
  const files = Array.from(PROGRAMS, ([name, code]) => {
    let typed = code;
    for (const [from, to] of TYPES[name] ?? []) {
      expect(code).toContain(from);
      typed = typed.replace(from, to);
    }
    writeFileSync(join(folder, `${name}.ts`), typed);
    return `${name}.ts`;
  });
  const compilerOptions = {
    module: 'nodenext',
    target: 'esnext',
    lib: ['esnext'],
    types: ['node'],
    strict: true,
    noEmit: true,
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
  const { stdout } = await tsc('-p', folder).catch((error) => error);
  expect(stdout).toBe('');
});

test('a module can export what any call returns under `declaration`, and use a guard as a value', async () => {
  const code = `
    import * as api from 'crosscore';
    export const log = api.channel({ type: { status: 'u16', path: 'string' } });
    export const points = api.ring({ type: { x: 'f64' } });
    export const blocks = api.ring({ type: Float32Array, blockLength: 4 });
    export const results = [log.receive(), log.type, points.reserve(), points.type, blocks.peekAsync(), blocks.batches()];
    export const withFields = <const F extends api.Fields>(type: F) => api.channel({ type });
    export const slotOf = <T,>(queue: api.TypedRing<T>) => queue.reserve();
    export const next = api.select([log, points]);
    export const take = () => api.mutex().lockAsync();
    export const permit = api.semaphore(1).acquireAsync();
    const guard = Math.random() < 0.5 ? await take() : undefined;
    if (guard) guard.release();
    for (const each of await Promise.all([take(), permit])) each.release();
    export const nothing: Promise<void> = permit;`;
  writeFileSync(join(folder, 'exported.ts'), code);
  const flags = '--ignoreConfig --strict --declaration --module nodenext --target esnext --types node'.split(' ');
  const paths = ['--typeRoots', join(folder, 'node_modules/@types'), '--outDir', join(folder, 'out')];
  const { stdout } = await tsc(...flags, ...paths, join(folder, 'exported.ts')).catch((error) => error);
  expect(stdout).toBe('');
});
