/** The arguments of calls that wait for a thread. */
import { createHook } from 'node:async_hooks';
import { once } from 'node:events';
import { MessageChannel } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { channel, open, pool, transfer } from '../../src/library/index.ts';
import { ValuePort } from '../../src/library/pool/pool-port.ts';
import { SparePolicy } from '../../src/library/pool/pool-spares.ts';
import { Encoded, Parked, Posted, parcelOf, type Unpacked } from '../../src/library/pool/pool-values.ts';
import { copyToWait } from '../../src/library/pool/pool-waiting.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import type * as Calls from './pool/calls.ts';

const rows = (length: number) => Array.from({ length }, (_, id) => ({ id, name: `user ${id}`, tags: ['a', 'b'] }));
const megabyte = () => new Uint8Array(2 ** 20);

/** The pool's only thread has a call, so all calls of this tick wait. */
function busyPool() {
  const workers = pool({ threads: 1 });
  onTestFinished(() => workers.close({ force: true }));
  const calls = workers.module<typeof Calls>(new URL('pool/calls.ts', import.meta.url));
  calls.run('half', 2).catch(() => {});
  return { workers, calls };
}

function formOf(value: unknown, pendingCalls = 1): unknown {
  const target = { keepsBuffers: false };
  const parcel = parcelOf(value, target);
  if (parcel instanceof Encoded) return Encoded;
  const copy = copyToWait(parcel as Unpacked, target, pendingCalls, new SparePolicy(1));
  if (copy instanceof Parked) copy.port.close();
  return copy.constructor;
}

test('the size of an argument decides how it waits, wherever its bulk is', () => {
  const large = [
    rows(1000),
    megabyte(),
    new DataView(megabyte().buffer, 0, 1),
    new Map(rows(1000).entries()),
    new Set(rows(1000)),
    { ...rows(1000) },
  ];
  for (const value of large) expect([formOf(value), formOf({ nested: [1, value] })]).toEqual([Parked, Parked]);
  expect([formOf(rows(20)), formOf({ rows: rows(100) })]).toEqual([Encoded, Encoded]);
  expect(formOf(rows(30).map((row) => ({ ...row, created: new Date() })))).toBe(Encoded);
  const moved = megabyte();
  const cheap = [
    new Map(),
    { id: 1, output: channel() },
    channel(),
    new Uint8Array(new SharedArrayBuffer(2 ** 20)),
    transfer(moved, [moved.buffer]),
  ];
  for (const value of cheap) expect(formOf(value)).toBe(Posted);
  expect(formOf(rows(1000), 100_000)).toBe(Posted);
});

test.for([20, 100, 1000])('%i rows are read at the call, and not deserialized by the caller', async (count) => {
  const { calls } = busyPool();
  using clone = vi.spyOn(Posted.prototype, 'snapshot');
  const argument = rows(count);
  const results = Array.from({ length: 40 }, (_, call) => {
    argument[0].id = call;
    return calls.run('default', argument);
  });
  const text = calls.run('default', 'x'.repeat(65_536));
  expect(clone).not.toHaveBeenCalled();
  for (const [id, result] of results.entries())
    expect(await result).toEqual(rows(count).with(0, { ...argument[0], id }));
  expect(await text).toHaveLength(65_536);
});

test('a large argument keeps its shared objects, Buffers and transfers, and its getters run once', async () => {
  const { calls } = busyPool();
  const queue = channel();
  let reads = 0;
  const results = Array.from({ length: 8 }, () => {
    const moved = Buffer.alloc(3, 7);
    const argument = {
      get read() {
        return reads++;
      },
      queue,
      moved,
      rows: rows(1000),
    };
    const result = calls.run('default', transfer(argument, [moved.buffer]));
    expect(moved).toHaveLength(0);
    return result as Promise<typeof argument>;
  });
  for (const [at, result] of (await Promise.all(results)).entries()) {
    expect([result.read, result.moved]).toStrictEqual([at, Buffer.alloc(3, 7)]);
    expect(result.queue.memory?.memory).toBeInstanceOf(WebAssembly.Memory);
    expect(open(result.queue)).toBe(queue);
  }
});

test('large typed arrays are read at the call, stay usable, and keep their classes and aliases', async () => {
  const { calls } = busyPool();
  const echo = <T>(value: T) => calls.run('default', value) as Promise<T>;
  const floats = new Float64Array(2 ** 17).fill(0.5);
  const results = Promise.all([
    echo(floats),
    echo({ id: 1, parts: [floats, Buffer.alloc(2, 7)] }),
    echo([floats, new Uint8Array(floats.buffer)]),
    echo(floats.subarray(1)),
  ]);
  floats.fill(2);
  const [alone, nested, aliases, part] = await results;
  expect([floats, alone, nested.parts[0], aliases[0], part].map((array) => array.at(-1))).toEqual([
    2, 0.5, 0.5, 0.5, 0.5,
  ]);
  expect([nested.id, nested.parts[1], part.byteOffset]).toStrictEqual([1, Buffer.alloc(2, 7), 8]);
  expect(aliases[0].buffer === aliases[1].buffer).toBe(true);
});

test.for([false, true])('however calls end, they leave no port open (with spares: %s)', async (hasSpares) => {
  using _policy = vi.spyOn(SparePolicy.prototype, 'wantsSpare').mockReturnValue(hasSpares);
  const { workers, calls } = busyPool();
  const ports = new Set<number>();
  const hook = createHook({
    init: (id, type) => type === 'MESSAGEPORT' && ports.add(id),
    destroy: (id) => ports.delete(id),
  }).enable();
  onTestFinished(() => void hook.disable());
  await calls.run('default', megabyte());
  calls.run('half', 2).catch(() => {});
  const stop = new AbortController();
  const aborts = {
    bytes: megabyte(),
    get field() {
      return stop.abort('stopped');
    },
  };
  const results = Promise.allSettled([
    calls.run('default', megabyte(), { signal: stop.signal }),
    calls.run('default', aborts, { signal: stop.signal }),
    calls.run('default', [megabyte(), () => {}]),
    calls.run('default', megabyte()),
  ]);
  expect(ports.size).toBeGreaterThanOrEqual(6);
  await workers.close({ force: true });
  expect(await results).toMatchObject([
    { reason: 'stopped' },
    { reason: 'stopped' },
    { reason: { name: 'DataCloneError' } },
    { status: 'rejected' },
  ]);
  await expect.poll(() => ports.size, { timeout: TIMEOUT_MS / 2 }).toBe(0);
});

test('a large argument moves to another thread if its own ends before starting the call', async () => {
  const { workers, calls } = busyPool();
  using _warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const last = calls.run('exitAfterReply', gate);
  const results = Promise.all([calls.run('default', rows(1000)), calls.run('default', rows(999))]);
  await last;
  Atomics.store(gate, 0, 1); // pairs with the wait in exitAfterReply
  Atomics.notify(gate, 0);
  await workers.close();
  expect(await results).toEqual([rows(1000), rows(999)]);
});

test.for(['received', 'unread', 'posted later'])('an exiting side hands back a value that is %s', async (state) => {
  const { port1, port2 } = new MessageChannel();
  const [sender, receiver] = [port1, port2].map((port) => new ValuePort(port, () => {}));
  const post = (value: string) => sender.post(Parked.from(new Posted(value)));
  post('aborted');
  if (state !== 'posted later') post('wanted');
  if (state === 'received') await new Promise((resolve) => port2.once('message', () => setImmediate(resolve)));
  receiver.handBack();
  if (state === 'posted later') post('wanted');
  const port = sender.takeBackParked()!;
  sender.close();
  expect(await once(port, 'message')).toEqual([['wanted', undefined, []]]);
});
