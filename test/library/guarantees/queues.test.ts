/** What docs/reference/api.md promises for rings and channels, as far as one thread can show it. */
import { once } from 'node:events';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { CLOSED, READY } from '../../../src/library/control.ts';
import * as library from '../../../src/library/index.ts';
import { beginPush, clearMark, lineOf } from '../../../src/library/queues/in-flight.ts';
import { TAIL } from '../../../src/library/rings/slot-kernel.ts';
import { signal } from '../../../src/library/waiting/spin.ts';
import { takeTurn } from '../../../src/library/waiting/turns.ts';
import batched from '../../../src/ringbuf/spsc-batched.ts';
import { tryPush } from '../../../src/ringbuf/spsc-cached.ts';
import { RING_ALGORITHMS } from '../ring-algorithms.ts';
import { isPending } from './pending.ts';

const { Closed, channel, ring } = library;

afterEach(() => void vi.restoreAllMocks());

/** Calls `act` in place of the next sleep of a blocking call, as another thread would. */
function duringNextSleep(act: () => void): void {
  vi.spyOn(Atomics, 'wait').mockImplementationOnce(() => {
    act();
    return 'ok';
  });
}

describe('a ring', () => {
  test('holds 1024 items by default, and at least as many as were asked for', () => {
    const rings = [ring(), ring({ capacity: 5 }), ring({ type: Int8Array, capacity: 5 })];
    expect(rings.map(({ capacity }) => capacity)).toEqual([1024, 8, 8]);
  });

  test.for([
    ...RING_ALGORITHMS.map(({ name }) => ({ algorithm: name })),
    { type: Int8Array },
    { type: Float64Array, producers: 2, consumers: 2 },
  ])('rounds its capacity up to a power of two and to at least 2, and holds that many items: %o', (options) => {
    const rings = [1, 2, 3, 100].map((capacity) => ring({ ...options, capacity }));
    expect(rings.map(({ capacity }) => capacity)).toEqual([2, 2, 4, 128]);
    const accepted = rings.map((numbers) => Array.from({ length: 200 }, () => numbers.tryPush(1)).indexOf(false));
    expect(accepted).toEqual([2, 2, 4, 128]);
  });

  test('with ms-queue has a capacity of at most 2¹⁵', () => {
    expect(ring({ algorithm: 'ms-queue', capacity: 2 ** 15 }).capacity).toBe(2 ** 15);
    expect(() => ring({ algorithm: 'ms-queue', capacity: 2 ** 15 + 1 })).toThrow('from 2 to 32768');
  });

  test('says how much of a waiting batch it has accepted before it was closed', () => {
    const numbers = ring({ capacity: 4 });
    duringNextSleep(() => numbers.close());
    expect(() => numbers.pushMany(new Int32Array(6))).toThrow(expect.objectContaining({ name: 'Closed', pushed: 4 }));
  });

  test('reports the items of a batch that are pushed so far', async () => {
    const numbers = ring({ capacity: 4 });
    const onProgress = vi.fn();
    const pushed = numbers.pushManyAsync(new Int32Array(6), { onProgress });
    numbers.popMany(new Int32Array(4));
    await pushed;
    expect(onProgress.mock.calls.join(' ')).toBe('4,6 6,6');
  });

  test('yields batches that later ones do not overwrite', async () => {
    const numbers = ring();
    numbers.pushMany(Int32Array.of(1, 2, 3));
    numbers.close();
    expect((await Array.fromAsync(numbers.batches(2))).join(' ')).toBe('1,2 3');
  });

  test('lets the event loop go on while `for await` always finds an item', async () => {
    const numbers = ring();
    numbers.pushMany(new Int32Array(40));
    numbers.close();
    let seconds = process.uptime();
    vi.spyOn(process, 'uptime').mockImplementation(() => seconds);
    let turns = 0;
    for await (const _ of numbers) {
      seconds += 0.001;
      setImmediate(() => turns++);
    }
    expect(turns).toBeGreaterThan(20);
    vi.restoreAllMocks();
    await takeTurn();
  });

  test('delivers an item that arrives between a failed pop and its check for the end', () => {
    const numbers = ring();
    const { load } = Atomics;
    const spy = vi.spyOn(Atomics, 'load').mockImplementation((words, at) => {
      if ((words as unknown) === numbers.control && at === CLOSED) {
        spy.mockRestore();
        numbers.push(7);
        numbers.close();
      }
      return load(words, at);
    });
    expect(numbers.pop(0)).toBe(7);
  });

  test('does not end while a push that has found it open is in flight', async () => {
    const numbers = ring({ algorithm: 'spsc-batched' });
    beginPush(numbers.control, lineOf(0));
    numbers.close();
    const popped = numbers.popAsync();
    expect(await isPending(popped)).toBe(true);
    batched.tryPush(numbers.words, 0, 7);
    batched.flush(numbers.words, 0);
    clearMark(numbers.control, lineOf(0));
    signal(numbers.control, READY);
    expect(await popped).toBe(7);
  });

  // The interleavings run the same steps, but not in WebAssembly.
  test.for<[string, library.RingOptions, (words: Int32Array) => unknown]>([
    ['ring', {}, (words) => tryPush(words, 0, 7)],
    ['typed ring', { type: Int32Array } as never, (words) => Atomics.add(words, TAIL, 1)],
  ])('a %s hides what a late push publishes after the end', ([, options, publish]) => {
    const numbers = ring(options);
    numbers.close();
    expect(numbers.pop()).toBeUndefined();
    publish(numbers.words);
    expect([numbers.size, numbers.tryPop(), numbers.popMany(new Int32Array(4))]).toEqual([0, undefined, 0]);
  });
});

describe('a ring that withholds items', () => {
  test.for<[string, (numbers: library.Ring) => unknown]>([
    ['flush()', (numbers) => numbers.flush()],
    ['the close() of another queue', () => ring().close()],
    ['a send', () => channel({ capacity: 64 }).send(1)],
    ['a release', () => library.semaphore(0).release()],
    ['notifyAll()', () => library.condition(library.mutex()).notifyAll()],
    ['a barrier', () => library.barrier(1).wait()],
  ])('publishes them at %s', ([, act]) => {
    const numbers = ring({ algorithm: 'spsc-batched' });
    numbers.push(1); // The first item of an empty ring is published at once.
    numbers.push(2);
    expect(numbers.size).toBe(1);
    act(numbers);
    expect(numbers.size).toBe(2);
  });

  test('frees the slots that it has withheld at flush()', () => {
    const numbers = ring({ algorithm: 'spsc-batched' });
    numbers.pushMany(Int32Array.of(1, 2));
    numbers.flush();
    numbers.pop();
    expect(numbers.size).toBe(2);
    numbers.flush();
    expect(numbers.size).toBe(1);
  });
});

describe('a channel', () => {
  const arrays = (count: number): Uint8Array[] => Array.from({ length: count }, () => new Uint8Array(100));

  test('takes messages of up to 128 KiB by default, and returns up to 1024 at once', () => {
    const messages = channel();
    expect(() => messages.send(new Uint8Array(2 ** 17 + 1))).toThrow(RangeError);
    messages.send(new Uint8Array(2 ** 17));
    messages.sendMany(new Array(1100).fill('text'));
    expect(messages.receiveMany()).toHaveLength(1024);
  });

  test('sends nothing of a batch in which a message is too long or would change', () => {
    const messages = channel({ capacity: 1024 });
    expect(() => messages.sendMany([...arrays(2), new Uint8Array(200)])).toThrow(RangeError);
    expect(() => messages.sendMany(['text', { when() {} }])).toThrow(TypeError);
    expect(messages.size).toBe(0);
  });

  test('says how much of a waiting batch it has accepted before it was closed', () => {
    const messages = channel({ capacity: 1024 });
    duringNextSleep(() => messages.close());
    let accepted: unknown;
    try {
      messages.sendMany(arrays(20));
    } catch (error) {
      accepted = (error as library.Closed).pushed;
    }
    expect(accepted).toBe([...messages].length);
  });

  test('times a batch out as a whole, although it makes progress', () => {
    const messages = channel({ capacity: 1024 });
    let sleeps = 0;
    vi.spyOn(process, 'uptime').mockImplementation(() => 0.03 * sleeps);
    vi.spyOn(Atomics, 'wait').mockImplementation(() => {
      sleeps++;
      messages.receiveMany();
      return 'ok';
    });
    expect(messages.sendMany(arrays(100), 100)).toBeLessThan(100);
    expect(sleeps).toBe(4);
  });

  test('reports the messages of a batch that are sent so far', async () => {
    const onProgress = vi.fn();
    await channel({ capacity: 1024 }).sendManyAsync(arrays(3), { onProgress });
    expect(onProgress.mock.calls.join(' ')).toBe('1,3 2,3 3,3');
  });

  test.for(['createReadStream', 'createWriteStream'] as const)(
    'has the stream of %s end at its signal',
    async (name) => {
      const abort = new AbortController();
      const stream = channel({ capacity: 64 })[name]({ signal: abort.signal });
      const failed = once(stream, 'error');
      abort.abort();
      expect(stream.destroyed).toBe(true);
      await failed;
    },
  );
});

test('the class Closed recognizes the errors of another copy of the package', async () => {
  const other = await import(`${new URL('../../../src/library/queues/closed.ts', import.meta.url)}?copy`);
  expect(other.Closed).not.toBe(Closed);
  expect(new other.Closed() instanceof Closed).toBe(true);
  expect(new Error() instanceof Closed).toBe(false);
});
