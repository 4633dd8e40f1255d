/** Isolated: after the objects of other tests, two new ones may lie in different memories. */
import { readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { beforeAll, expect, test, vi } from 'vitest';
import { inputHash } from '../../scripts/sync/compiled.ts';
import type { CounterSpec, LockSpec, RingSpec, Words } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { compiled } from '../../src/library/algorithm.ts';
import { ALGORITHMS, CHANNEL_KERNEL } from '../../src/library/compiled.ts';
import { barrier, channel, counter, mutex, ring, rwlock, semaphore } from '../../src/library/index.ts';
import spscLamport from '../../src/ringbuf/spsc-lamport.ts';
import { inWorker } from './in-worker.ts';

const registry = await discover();

// With a stale file, a worker fails or runs another algorithm, and this thread would wait for it forever.
beforeAll(async () => {
  const text = readFileSync(new URL('../../src/library/compiled.ts', import.meta.url), 'utf8');
  if (!text.includes(await inputHash(registry.subjects)))
    throw new Error('src/library/compiled.ts is stale: an algorithm or kernel has changed. Run `npm run sync`.');
});

test('an algorithm runs in JavaScript in one thread, as an own one does, and as WebAssembly in another', async () => {
  const [rings, locks, counters] = (['ring', 'lock', 'counter'] as const).map((kind) =>
    registry.ofKind(kind).filter(({ path, spec }) => path.includes(`${sep}src${sep}`) && spec.name !== 'plain'),
  );
  const shared = {
    rings: rings.map(({ spec }) => {
      const algorithm = { ...spec } as RingSpec;
      return { there: ring({ algorithm }), back: ring({ algorithm }) };
    }),
    locks: locks.map(({ spec }) => ({ lock: mutex({ algorithm: { ...spec } as LockSpec }), name: spec.name })),
    counters: counters.map(({ spec }) => counter({ algorithm: { ...spec } as CounterSpec })),
    sums: new Int32Array(new SharedArrayBuffer(4 * locks.length)),
  };
  const items = Int32Array.from({ length: 600 }, (_, i) => i);
  const worker = inWorker(shared, ({ rings, locks, counters, sums }, { open }) => {
    for (const { there, back } of rings) {
      const [from, to] = [open(there), open(back)];
      const batch = new Int32Array(300);
      for (let left = 600; left > 0; ) {
        const count = left > 300 ? from.popMany(batch) : 1;
        if (left <= 300) batch[0] = from.pop() as number;
        to.pushMany(batch.subarray(0, count));
        left -= count;
      }
    }
    for (const [at, { lock }] of locks.entries()) for (let i = 0; i < 300; i++) open(lock).run(() => sums[at]++);
    for (const each of counters) for (let i = 0; i < 300; i++) open(each).add(2);
  });
  for (const { there, back } of shared.rings) {
    there.pushMany(items.subarray(0, 400));
    for (const item of items.subarray(400)) there.push(item);
    for (const item of items) expect(back.pop()).toBe(item);
  }
  for (const [at, { lock }] of shared.locks.entries()) for (let i = 0; i < 300; i++) lock.run(() => shared.sums[at]++);
  for (const each of shared.counters) for (let i = 0; i < 300; i++) each.add(-1);
  await worker;
  for (const [at, { name }] of shared.locks.entries()) expect([name, shared.sums[at]]).toEqual([name, 600]);
  for (const { algorithm, value } of shared.counters) expect([algorithm, value]).toEqual([algorithm, 300]);
});

test('uncontended calls of synchronizers make no atomic operation in JavaScript', () => {
  const [step, hits, lock, permits] = [barrier(1), counter(), rwlock(), semaphore(1)];
  const useAll = () => [step.wait(), hits.value, lock.read(() => 1), lock.write(() => 2), permits.run(() => 3)];
  useAll(); // takes the seats
  const spies = (['load', 'store', 'add', 'sub', 'compareExchange'] as const).map((name) => vi.spyOn(Atomics, name));
  const results = useAll();
  const calls = spies.flatMap(({ mock }) => mock.calls).length;
  vi.restoreAllMocks();
  expect([results, calls]).toEqual([[true, 0, 1, 2, 3], 0]);
});

test('synchronizers are compiled in one thread and run in JavaScript in another', async () => {
  const shared = { step: barrier(2), lock: rwlock(), permit: semaphore(1) };
  const sums = new Int32Array(new SharedArrayBuffer(8));
  const work = ({ step, lock, permit }: typeof shared, sums: Int32Array): boolean => {
    let isExact = true;
    for (let round = 1; round <= 200; round++) {
      lock.write(() => sums[0]++);
      permit.run(() => sums[1]++);
      step.wait();
      isExact = lock.read(() => sums.every((sum) => sum === 2 * round)) && isExact;
      step.wait();
    }
    return isExact;
  };
  const worker = inWorker({ shared, sums, source: String(work) }, ({ shared, sums, source }, { open }) => {
    for (const data of Object.values(shared)) Reflect.set(data, 'memory', undefined);
    return new Function(`return ${source}`)()(open(shared), sums);
  });
  expect([work(shared, sums), await worker]).toEqual([true, true]);
});

test('a read in an exit listener does not use the seat that its thread has given up', async () => {
  const lock = rwlock();
  const holdsAtExit = new Int32Array(new SharedArrayBuffer(4)).fill(-1);
  await inWorker({ lock, holdsAtExit }, (data, { open }) => {
    const { lock, holdsAtExit } = open(data);
    const secondSeatReaders = 5;
    process.on('exit', () => lock.read(() => holdsAtExit.fill(lock.seats[0][secondSeatReaders])));
  });
  expect([holdsAtExit[0], lock.write(() => 'free', 0)]).toEqual([0, 'free']);
});

test('every kernel belongs to an algorithm and exports only what handles call', () => {
  for (const { spec, kernel } of ALGORITHMS) {
    if (!kernel) {
      expect(spec).not.toHaveProperty('tryLock');
      continue;
    }
    const calls = Object.keys(compiled({ spec, kernel }, ring().memory)!);
    expect(calls.length).toBeGreaterThan(0);
    const wrapped = {
      ring: ['pop', 'popBatch', 'push', 'pushBatch'],
      lock: ['acquire', 'release'],
      semaphore: ['acquire', 'release'],
      'record-ring': ['claimRecord', 'commitRecord', 'peekRecord', 'releaseRecord'],
    }[spec.kind as string];
    if (wrapped) expect(calls.sort()).toEqual(wrapped);
    else for (const name of calls) expect(spec).toHaveProperty(name);
  }
});

test('an own algorithm may inherit its functions, and gets no more words than it asks for', () => {
  let length = 0;
  const algorithm: RingSpec = Object.assign(Object.create(spscLamport), {
    init(words: Words, slots: number) {
      length = words.length;
      spscLamport.init(words, slots, 1);
    },
  });
  const jobs = ring({ algorithm, capacity: 8 });
  jobs.pushMany(Int32Array.of(1, 2, 3));
  expect([jobs.pop(), jobs.pop(), jobs.pop(), jobs.tryPop()]).toEqual([1, 2, 3, undefined]);
  expect(length).toBe(spscLamport.sizeWords(8));
});

test('a thread may have two copies of the package, whose handles do not mix', async () => {
  const copy = new URL('../../src/library/index.ts?copy', import.meta.url).href;
  const items = await inWorker(copy, async (copy, { ring }) => {
    const other: typeof import('../../src/library/index.ts') = await import(copy);
    const [first, second] = [ring(), other.ring()];
    first.push(1);
    second.push(2);
    return [other.open({ ...first } as typeof first).tryPop(), second.tryPop()]; // as if it had arrived in a message
  });
  expect(items).toEqual([1, 2]);
});

test('handles that arrive in several messages use one memory, and so the same functions', async () => {
  const [first, second] = [ring(), ring()];
  expect(first.memory?.memory).toBeInstanceOf(WebAssembly.Memory);
  expect(second.memory).toBe(first.memory);
  const isSame = await inWorker(first, async (data, { open, ring }) => {
    const { MessageChannel, receiveMessageOnPort } = await import('node:worker_threads');
    const { port1, port2 } = new MessageChannel();
    port1.postMessage({ ...data, id: data.id + 0.5 }); // as another ring of that memory would arrive
    const { message } = receiveMessageOnPort(port2) as { message: typeof data };
    return (
      message.memory !== data.memory && open(message).memory === open(data).memory && ring().memory !== data.memory
    );
  });
  expect(isSame).toBe(true);
});

test('the functions of a kernel have one hidden class in all memories', () => {
  setFlagsFromString('--allow-natives-syntax');
  const haveSameClass = new Function('a', 'b', 'return %HaveSameMap(a, b)');
  const [first, second] = [channel(), channel()].map(({ memory }) => compiled(CHANNEL_KERNEL, memory));
  expect(first).not.toBe(second);
  expect(haveSameClass(first, second)).toBe(true);
});
