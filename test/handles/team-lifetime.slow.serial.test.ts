import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { pool, ring, team } from '../../src/handles/index.ts';
import { chooseCpus, nodeOf, pinThread, placeMemory, topology } from '../../src/machine.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const LOOPS = new URL('./team/loops.ts', import.meta.url);
const INDEX = new URL('../../src/handles/index.ts', import.meta.url);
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
  expect((await workers.broadcast(0, module)).sort()).toEqual(pin.cpus.toSorted());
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
