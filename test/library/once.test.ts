import { once as event } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { once } from '../../src/library/index.ts';
import { inWorker, start } from './in-worker.ts';

test('one thread or async call initializes, and the others wait for it', async () => {
  const filled = once();
  const table = new Int32Array(new SharedArrayBuffer(4));
  const initialize = async (): Promise<void> => {
    await turn();
    table[0]++; // plain: one thread runs it
  };
  const worker = inWorker({ filled, table }, ({ filled, table }, { open }) => {
    const isMine = open(filled).run(() => void table[0]++);
    return [isMine, table[0]];
  });
  const calls = await Promise.all([1, 2, 3].map(() => filled.runAsync(initialize)));
  const [isWorkers, seen] = await worker;
  expect([...calls, isWorkers].filter(Boolean)).toHaveLength(1);
  expect([seen, table[0]]).toEqual([1, 1]);
  expect(filled.run(() => expect.fail('it is done'))).toBe(false);
});

test('if it throws, or its thread ends, another one runs it', async () => {
  const filled = once();
  const fail = (): never => {
    throw new Error('mine');
  };
  expect(() => filled.run(fail)).toThrow('mine');
  await expect(filled.runAsync(fail)).rejects.toThrow('mine');
  await inWorker(filled, (filled, { open }) => void open(filled).run(() => process.exit()));
});

test('misuse is an error', async () => {
  const filled = once();
  expect(() => filled.run((async () => {}) as () => never)).toThrow('runAsync()');
  expect(() => filled.run(() => void filled.run(() => {}))).toThrow('already running the initialization');
  const call = filled.runAsync(() => turn());
  expect(() => filled.run(() => {})).toThrow('await runAsync()');
  const aborted = filled.runAsync(() => {}, { signal: AbortSignal.abort(new Error('mine')) });
  await expect(aborted).rejects.toThrow('mine');
  expect(await call).toBe(true);
});

test('an initialization whose handle is collected keeps its turn until its thread ends', async () => {
  const filled = once();
  const worker = start(filled, async (filled, { open }) => {
    (() => void open(filled).runAsync(() => new Promise(() => {})))();
    (await import('node:v8')).setFlagsFromString('--expose-gc');
    const gc = (await import('node:vm')).runInNewContext('gc');
    for (let i = 0; i < 4; i++, await new Promise(setImmediate)) gc();
    setInterval(() => {}, 1000);
  });
  await event(worker, 'message');
  expect(() => filled.run(() => {}, 0)).toThrow(expect.objectContaining({ name: 'TimeoutError' }));
  const waits = filled.runAsync(() => {});
  await worker.terminate();
  expect(await waits).toBe(true);
});
