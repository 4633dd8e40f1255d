/** Both sides of a pool's port in one thread: which memories travel, and that every object arrives with its own. */
import { MessageChannel } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { channel, mutex } from '../../src/library/index.ts';
import { ValuePort } from '../../src/library/pool/pool-port.ts';
import { Posted } from '../../src/library/pool/pool-values.ts';
import type { SharedData } from '../../src/library/shared.ts';

/** Returns a function that posts a value and returns what arrives. */
function connect(): <T>(value: T) => T {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  const [sender, receiver] = [port1, port2].map((port) => new ValuePort(port, () => {}));
  return <T>(value: T): T => {
    let arrival: unknown;
    try {
      sender.post(new Posted(value));
    } finally {
      expect(receiver.hasArrival).toBe(true);
      arrival = receiver.take();
    }
    return (arrival as { value: T }).value;
  };
}

/** Returns the object's memory, after checking that its words lie there. */
function memoryOf({ memory: shared, words }: SharedData): WebAssembly.Memory {
  const memory = shared!.memory!;
  const view = new Int32Array(memory.buffer, words.byteOffset, 1);
  // plain: no other thread has the object
  view[0] ^= 1;
  expect(words[0]).toBe(view[0]);
  view[0] ^= 1;
  return memory;
}

/** Each arrival of a memory creates another object. */
function arrivalsIn20(send: () => SharedData): number {
  return new Set(Array.from({ length: 20 }, () => memoryOf(send()))).size;
}

test('a memory stops travelling with its object, wherever that is in the value', () => {
  const value = { lock: mutex(), nested: new Map([['queues', [channel(), channel()]]]) };
  const [first, second] = [connect(), connect()];
  expect(arrivalsIn20(() => first(value).lock)).toBe(5);
  expect(arrivalsIn20(() => second(value).nested.get('queues')![1])).toBe(5);
});

test('an object that was never opened can be forwarded, to a pool or by any other clone', () => {
  const [lock, first, second] = [mutex(), connect(), connect()];
  expect(arrivalsIn20(() => second(first(lock)))).toBe(5);
  expect(arrivalsIn20(() => structuredClone(first(lock)))).toBe(20);
  expect(arrivalsIn20(() => first(structuredClone(lock)))).toBe(20);
});

test('the argument of a queued call shares the memories of the original', () => {
  const [queues, send] = [[channel(), channel()], connect()];
  const snapshot = () => new Posted(queues).snapshot().value as SharedData[];
  for (const [at, copy] of snapshot().entries()) expect(memoryOf(copy)).toBe(memoryOf(queues[at]));
  expect(arrivalsIn20(() => send(snapshot())[1])).toBe(5);
});

test('a value that cannot be cloned lends nothing, and affects no later clone', () => {
  const [lock, send] = [mutex(), connect()];
  const sendAfterFailure = () => {
    expect(() => send([lock, () => {}])).toThrow('could not be cloned');
    memoryOf(structuredClone(lock));
    return send(lock);
  };
  expect(arrivalsIn20(sendAfterFailure)).toBe(5);
});

test('a getter of the value may create an object, or post one to another pool', () => {
  const [lock, send, sendElsewhere] = [mutex(), connect(), connect()];
  const value = {
    get created() {
      return channel();
    },
    get forwarded() {
      return sendElsewhere(lock);
    },
    lock,
  };
  expect(arrivalsIn20(() => send(value).forwarded)).toBeLessThanOrEqual(5);
  expect(arrivalsIn20(() => send(value).created)).toBe(20);
});
