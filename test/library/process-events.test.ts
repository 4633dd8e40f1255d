/** All copies of the package share one wrapper of `process.emit`. */
import { execFile } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const SOURCE = new URL('../../src/', import.meta.url);
const INDEX = new URL('library/index.ts', SOURCE);

/** `depth()` returns the number of our wrappers that an event passes. `use` needs a wrapper for a pool and for a stream. */
const HELPERS = `Error.stackTraceLimit = Infinity;
  function depth() {
    let stack;
    process.once('depth', () => (stack = new Error().stack)).emit('depth');
    return stack.split('at runHooks').length - 1;
  }
  async function use({ pool, channel }) {
    await pool({ threads: 1 }).run(0, 'data:text/javascript,export default () => void setTimeout(() => console.log("late"), 50)');
    const stream = channel().createWriteStream();
    stream.cork();
    stream.write('a');
  }
  async function changeListeners(change = () => process.on('SIGTERM', depth).off('SIGTERM', depth)) {
    for (let round = 0; round < 20; round++) await change();
  }`;

async function linesOf(main: string, prepare?: (folder: string) => void): Promise<string[]> {
  const cwd = temporaryFolder({ 'main.mjs': `${HELPERS} ${main}`, 'package.json': '{ "type": "module" }' });
  prepare?.(cwd);
  const { stdout } = await promisify(execFile)(process.execPath, ['main.mjs'], { cwd, timeout: TIMEOUT_MS });
  return stdout.trim().split('\n').sort();
}

test('two copies with different layouts share the wrapper, and both wait for their threads', async () => {
  const main = `await use(await import('${INDEX}'));
    await use(await import('./copy/library/index.ts'));
    await changeListeners();
    console.log('depth', String(depth()));`;
  const lines = await linesOf(main, (folder) => {
    cpSync(SOURCE, join(folder, 'copy'), { recursive: true });
    const control = join(folder, 'copy/library/control.ts');
    writeFileSync(control, readFileSync(control, 'utf8').replace('LAYOUT_VERSION: i32 = ', '$&1000 + '));
  });
  expect(lines).toEqual(['depth 1', 'late', 'late']);
});

test('a package that keeps its own wrapper outermost does not make ours multiply', async () => {
  const main = `await use(await import('${INDEX}'));
    let mine;
    await changeListeners(() => {
      const { emit } = process;
      if (emit !== mine) process.emit = mine = (...args) => emit.apply(process, args);
      process.on('SIGTERM', depth).off('SIGTERM', depth);
    });
    console.log('depth', String(depth()));`;
  expect(await linesOf(main)).toEqual(['depth 1', 'late']);
});

const LOAD = `const { onExit } = await import('${import.meta.resolve('signal-exit')}');`;
const USE = `await use(await import('${INDEX}'));`;

test.for([LOAD + USE, USE + LOAD])(
  '%# there is one wrapper with and without the handlers of signal-exit',
  async (start) => {
    const main = `${start}
    await changeListeners(() => onExit(() => {})());
    console.log('depth', String(depth()));
    await onExit(() => {});
    console.log('depth', String(depth()));`;
    expect(await linesOf(main)).toEqual(['depth 1', 'depth 1', 'late']);
  },
);

test("a pool's thread has one wrapper for its own end, a nested pool and a stream", async () => {
  const task = `${HELPERS} export default async function () {
    await use(await import('${INDEX}'));
    process.once('beforeExit', () => setImmediate(() => console.log('depth', String(depth()))));
  }`;
  const main = `const { pool } = await import('${INDEX}');
    await pool({ threads: 1 }).run(0, new URL('task.mjs', import.meta.url));`;
  expect(await linesOf(main, (folder) => writeFileSync(join(folder, 'task.mjs'), task))).toEqual(['depth 1', 'late']);
});
