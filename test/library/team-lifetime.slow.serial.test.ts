import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { pool, ring, team } from '../../src/library/index.ts';
import { chooseCpus, nodeOf, pinThread, placeMemory, topology } from '../../src/machine.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const LOOPS = new URL('./team/loops.ts', import.meta.url);
const INDEX = new URL('../../src/library/index.ts', import.meta.url);
const MACHINE = new URL('../../src/machine.ts', import.meta.url);
const EACH = { to: 2, schedule: 'static' } as const;
const moduleOf = (source: string) => `data:text/javascript,${encodeURIComponent(source)}`;

test.each([
  ['exit', 'exited with code 3'],
  ['fillHeap', 'memory limit'],
])('a thread that ends in %s() fails the blocking call, and later ones', async (name, reason) => {
  await using threads = await team(LOOPS, {
    threads: 2,
    resourceLimits: { maxOldGenerationSizeMb: 48, maxYoungGenerationSizeMb: 2 },
  });
  const error = { code: 'ERR_CROSSCORE_THREAD_ENDED', message: expect.stringContaining(reason) };
  expect(() => threads.for(name, EACH)).toThrow(expect.objectContaining(error));
  await expect(threads.sumAsync('first', 2)).rejects.toMatchObject(error);
});

test.each([
  ["throw new Error('no config')", 'no config'],
  ['await new Promise(() => {})', 'exited with code'],
  [`import { team } from '${INDEX}'; await team(import.meta.url)`, 'cannot start a team'],
])('a module that does not load rejects team(): %s', async (source, reason) => {
  await expect(team(moduleOf(source), { threads: 1 })).rejects.toThrow(reason);
});

test('close() lets pending loops finish', async () => {
  const threads = await team(LOOPS, { threads: 2 });
  const sums = [3, 4].map((to) => threads.sumAsync('first', to));
  await threads.close();
  expect(await Promise.all(sums)).toEqual([3, 6]);
  expect(() => threads.for('first', 1)).toThrow('closed');
});

test('a program gets all log lines and its async loop, and then exits without close()', () => {
  const input = `import { team } from '${INDEX}';
    const threads = await team('${LOOPS}', { threads: 2 });
    threads.forAsync('print', ${JSON.stringify(EACH)}).then(() => console.log('done'));`;
  const output = execFileSync(process.execPath, ['--input-type=module'], {
    input,
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
  });
  expect(output.trim().split('\n').sort()).toEqual(['0a', '0b', '1a', '1b', 'done']);
});

test('a team and a pool pin their threads, and close() unpins the caller', async ({ skip }) => {
  skip(process.platform !== 'linux', 'it reads /proc');
  const pin = chooseCpus('cores', 2);
  skip(pin.reason !== null, pin.reason ?? '');
  const module = moduleOf(`import { readFileSync } from 'node:fs';
    export default () => Number(/Cpus_allowed_list:(.*)/.exec(readFileSync('/proc/thread-self/status', 'utf8'))[1]);`);
  const before = availableParallelism();
  const found: number[] = [];
  {
    await using threads = await team(module, { pin });
    threads.reduce('default', EACH, (_, cpu) => found.push(cpu), 0);
    expect(chooseCpus('cores', 2)).toEqual(pin);
  }
  expect([found, availableParallelism()]).toEqual([pin.cpus, before]);
  await using workers = pool({ pin });
  expect((await workers.broadcast(0, module, { replay: false })).sort()).toEqual(pin.cpus.toSorted());
});

test("threads that start beside a pinned team get their creator's other CPUs", async ({ skip }) => {
  const pin = chooseCpus('cores', 2);
  skip(process.platform !== 'linux' || availableParallelism() < 2, 'it needs two CPUs and inherited masks');
  skip(pin.reason !== null, pin.reason ?? '');
  const module = moduleOf("import os from 'node:os'; export default () => os.availableParallelism();");
  const all = availableParallelism();
  await using earlier = pool({ threads: 1 });
  await using _pinned = await team(module, { pin });
  await using later = pool();
  await using other = await team(module);
  expect([later.threads, other.threads]).toEqual([all, all]);
  expect([await earlier.run(0, module), await later.run(0, module)]).toEqual([all, all]);
  expect([await other.sumAsync('default', 1), availableParallelism()]).toEqual([all, 1]);

  const { unpin } = pinThread(pin.cpus[1]);
  await using inheriting = pool({ threads: 1 });
  expect(await inheriting.run(0, module).finally(unpin)).toBe(1);
});

const outputOf = (input: string, ...flags: string[]): string =>
  execFileSync(process.execPath, [...flags, '--input-type=module'], { input, encoding: 'utf8', timeout: TIMEOUT_MS });

test('a team that is collected unpins its caller', () => {
  const program = `import { availableParallelism } from 'node:os';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { team } from '${INDEX}';
    import { chooseCpus } from '${MACHINE}';
    const all = availableParallelism();
    await team('${LOOPS}', { pin: chooseCpus('cores', 1) }).then(() => {});
    while (availableParallelism() < all) await sleep(10).then(() => gc());
    console.log('unpinned');`;
  expect(outputOf(program, '--expose-gc', '--no-warnings')).toBe('unpinned\n');
});

test('pinThread() and unpin() work where /proc may not be read', ({ skip }) => {
  const { cpus, reason } = chooseCpus('cores');
  skip(reason !== null, reason ?? '');
  const program = `import { availableParallelism } from 'node:os';
    import { pinThread } from '${MACHINE}';
    const { pinned, unpin } = pinThread(${cpus[0]});
    unpin();
    console.log(pinned + ' ' + availableParallelism());`;
  const readable = [PROJECT, realpathSync(join(PROJECT, 'node_modules'))].map((path) => `--allow-fs-read=${path}`);
  const output = outputOf(program, '--permission', ...readable, '--allow-addons', '--no-warnings');
  expect(output).toBe(`true ${availableParallelism()}\n`);
});

test.each([
  ['setData', "threads.setData({ cells }); threads.sum('total', 1);"],
  ["a loop's own data", "await threads.sumAsync('total', { to: 1, data: { cells } });"],
])('arrays that %s has replaced are freed', (_, use) => {
  const program = `import { team } from '${INDEX}';
    const threads = await team('${LOOPS}', { threads: 2 });
    const before = process.memoryUsage.rss();
    let most = 0;
    for (let frame = 0; frame < 250; frame++) {
      const cells = new Int32Array(new SharedArrayBuffer(2 ** 22)).fill(1);
      ${use}
      most = Math.max(most, process.memoryUsage.rss() - before);
    }
    console.log('%j', most / 2 ** 20);`;
  expect(Number(outputOf(program))).toBeLessThan(500); // of 1,000 MiB
});

test('setData before each loop needs constant memory', () => {
  const program = `import { team } from '${INDEX}';
    const threads = await team('${LOOPS}', { threads: 1 });
    function heapAfter(steps) {
      for (let step = 0; step < steps; step++) {
        threads.setData({ step });
        threads.sum('first', 1);
      }
      gc();
      return process.memoryUsage().heapUsed;
    }
    const before = heapAfter(500);
    console.log('%j', (heapAfter(4000) - before) / 4000);`;
  expect(Number(outputOf(program, '--expose-gc'))).toBeLessThan(500); // bytes per step
});

test('numbers in plain arrays are stored as in literals, which V8 reads fastest', () => {
  const kinds = moduleOf(`export const kinds = (from, to, { weights, rows }) =>
    [%HasDoubleElements(weights), %HasSmiElements(rows[0]), %HasHoleyElements(weights), Object.isFrozen(rows)];`);
  const program = `import { team } from '${INDEX}';
    const threads = await team(${JSON.stringify(kinds)}, { threads: 2, data: { weights: [0.5, 1], rows: [[1, 2]] } });
    const found = new Set();
    for (let loop = 0; loop < 20_000; loop++)
      for (const kinds of threads.collect('kinds', ${JSON.stringify(EACH)})) found.add(String(kinds));
    console.log(...found);`;
  expect(outputOf(program, '--allow-natives-syntax')).toBe('true,true,false,false\n');
});

test('what cannot be pinned or placed has a reason, and a wrong argument throws', async () => {
  expect(pinThread(60_000)).toMatchObject({ pinned: false, reason: expect.any(String) });
  expect(() => chooseCpus('coers')).toThrow('did you mean cores?');
  expect(() => pool({ pin: 'cores' as never })).toThrow("chooseCpus('cores')");
  expect(() => placeMemory(new Int32Array(4), 0)).toThrow('no shared memory');
  const warned = new Promise((resolve) => process.once('warning', resolve));
  await pool({ pin: { ...chooseCpus('none'), reason: 'No affinity.' } }).close();
  expect(await warned).toMatchObject({ code: 'CROSSCORE_NOT_PINNED' });

  const numbers = ring();
  numbers.push(7);
  const node = topology().numa.find(({ memAllowed, memMB }) => memAllowed && memMB !== 0)?.id ?? 0;
  const { placed, reason } = placeMemory(numbers, node);
  expect(placed ? nodeOf(numbers) : reason).toEqual(placed ? node : expect.any(String));
  expect(numbers.pop()).toBe(7);
});
