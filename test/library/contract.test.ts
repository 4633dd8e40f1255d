/** Cancellation, timeouts and errors are the same in every method that waits. */
import { once as event, getEventListeners } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as crosscore from '../../src/library/index.ts';
import { start } from './in-worker.ts';
import { SITUATIONS, type Situation } from './waiting-methods.ts';

const { channel, condition, mutex, once, ring, rwlock, semaphore } = crosscore;

let other: Worker;

beforeAll(async () => {
  other = start(undefined, (_, { open }) => {
    const port = process.getBuiltinModule('worker_threads').parentPort!;
    let unblock: () => unknown;
    port.on('message', async ({ obstruct, handle, afterMs }) => {
      if (obstruct) unblock = new Function(`const { obstruct } = { ${obstruct} }; return obstruct`)()(open(handle));
      else await (afterMs ? new Promise((resolve) => setTimeout(resolve, afterMs)).then(unblock) : unblock());
      port.postMessage('done');
    });
  });
  await event(other, 'message');
});
afterAll(() => other.terminate());

async function ask(message: object): Promise<void> {
  other.postMessage(message);
  await event(other, 'message');
}

/** An object on which calls wait, until `unblock` lets one proceed. */
async function obstructed({ create, obstruct }: Situation) {
  const handle = create();
  const source = String(obstruct);
  await ask({ handle, obstruct: source.startsWith('obstruct') ? source : `obstruct: ${source}` });
  let unblocked: Promise<void> | undefined;
  const unblock = (afterMs = 0) => (unblocked ??= ask({ afterMs }));
  onTestFinished(() => unblock());
  return { handle, unblock };
}

const REASON = new Error('aborted by the test');
const listenersOf = (signal: AbortSignal) => getEventListeners(signal, 'abort');
const outcomeOf = (call: Promise<unknown>) => call.catch((error) => error);

/** Each is awaited between a call and its abort. */
const MOMENTS = { 'in the same tick': undefined, 'a microtask later': async () => {}, asleep: () => sleep(2) };

describe.for(Object.entries(SITUATIONS))('%s', ([name, situation]) => {
  const { isUntouched, blocking, iterators = {} } = situation;

  describe.for(Object.entries(blocking))('%s', ([, call]) => {
    const proceeds = (handle: object, timeoutMs: number): boolean => {
      try {
        return call(handle, timeoutMs);
      } catch (error) {
        if ((error as Error).name === 'TimeoutError') return false;
        throw error;
      }
    };

    test('takes nothing when it times out, or when its timeout is wrong', async () => {
      const { handle, unblock } = await obstructed(situation);
      for (const timeoutMs of [0, 0.5, 2]) expect(proceeds(handle, timeoutMs)).toBe(false);
      for (const wrong of [-1, Number.NaN, '5', null, 5n, { signal: AbortSignal.abort() }]) {
        expect(() => call(handle, wrong as never)).toThrow(RangeError);
        expect(() => call(handle, wrong as never)).toThrow(/^Expected a time-?out in milliseconds/);
      }
      await unblock();
      expect(isUntouched(handle)).toBe(true);
    });

    test('proceeds with a timeout of 0 if it need not wait', async () => {
      const { handle, unblock } = await obstructed(situation);
      await unblock();
      expect(call(handle, 0)).toBe(true);
    });

    test.for([undefined, 2 ** 32 + 1, Number.POSITIVE_INFINITY])('waits with a timeout of %s', async (timeoutMs) => {
      const { handle, unblock } = await obstructed(situation);
      expect(proceeds(handle, 0)).toBe(false);
      unblock(3);
      expect(call(handle, timeoutMs)).toBe(true);
    });
  });

  const firstOfIterators = Object.entries(iterators).map(([method, iterate]): [string, Situation['async'][string]] => [
    method,
    async (handle, options) => Number((await iterate(handle, options).next()).value) === 7,
  ]);

  describe.for([...Object.entries(situation.async), ...firstOfIterators])('%s', ([, call]) => {
    test('rejects an aborted signal and wrong options, although it need not wait', async () => {
      const { handle, unblock } = await obstructed(situation);
      await unblock();
      await expect(call(handle, { signal: AbortSignal.abort(REASON) })).rejects.toBe(REASON);
      await expect(call(handle, null as never)).rejects.toThrow(TypeError);
      const controller = new AbortController();
      for (const wrong of [100, controller.signal, { timeout: 100 }, { signal: controller }, { signal: true }]) {
        const error = await outcomeOf(call(handle, wrong as never));
        expect(String(error)).toMatch(/^TypeError: Expected \{ signal \} as options/);
      }
      expect(isUntouched(handle)).toBe(true);
    });

    test.for(Object.entries(MOMENTS))('takes nothing if it is aborted %s', async ([, moment]) => {
      const { handle, unblock } = await obstructed(situation);
      const controller = new AbortController();
      const outcome = outcomeOf(call(handle, { signal: controller.signal }));
      if (moment) await moment();
      controller.abort(REASON);
      expect(await outcome).toBe(REASON);
      expect(listenersOf(controller.signal)).toEqual([]);
      await unblock();
      await turn();
      expect(isUntouched(handle)).toBe(true);
    });

    test('either proceeds or takes nothing if the abort races with its wake-up', async () => {
      const { handle, unblock } = await obstructed(situation);
      const controller = new AbortController();
      const outcome = outcomeOf(call(handle, { signal: controller.signal }));
      await sleep(1);
      const unblocked = unblock();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3); // the wake-up arrives meanwhile
      controller.abort(REASON);
      await unblocked;
      if ((await outcome) !== true) expect([await outcome, isUntouched(handle)]).toEqual([REASON, true]);
    });

    test('is aborted even if an earlier listener stops the event', async () => {
      const { handle } = await obstructed(situation);
      const controller = new AbortController();
      controller.signal.addEventListener('abort', (abort) => abort.stopImmediatePropagation());
      const outcome = outcomeOf(call(handle, { signal: controller.signal }));
      await sleep(1);
      controller.abort(REASON);
      expect(await outcome).toBe(REASON);
    });

    // A thread has one place at a barrier.
    const queued = name === 'barrier' ? [] : [0, 1];
    test.for(queued)('proceeds if the other of two calls is aborted: call %i', async (aborted) => {
      const { handle, unblock } = await obstructed(situation);
      const controllers = [new AbortController(), new AbortController()];
      const outcomes = controllers.map(({ signal }) => outcomeOf(call(handle, { signal })));
      await sleep(1);
      controllers[aborted].abort(REASON);
      expect(await outcomes[aborted]).toBe(REASON);
      await unblock();
      expect(await outcomes[1 - aborted]).toBe(true);
      expect(controllers.flatMap(({ signal }) => listenersOf(signal))).toEqual([]);
    });

    test('proceeds after an earlier call has timed out, and leaves no listener', async () => {
      const { handle, unblock } = await obstructed(situation);
      await expect(call(handle, { signal: AbortSignal.timeout(1) })).rejects.toMatchObject({ name: 'TimeoutError' });
      const { signal } = new AbortController();
      unblock(2);
      expect(await call(handle, { signal })).toBe(true);
      expect(listenersOf(signal)).toEqual([]);
    });
  });

  const loops = Object.entries(iterators);
  if (loops.length > 0)
    loops.push(['for await', (handle) => (handle as AsyncIterable<unknown>)[Symbol.asyncIterator]()]);

  describe.for(loops)('iterator of %s', ([, iterate]) => {
    test.for(Object.entries(MOMENTS))('swallows nothing after return() %s', async ([, moment]) => {
      const { handle, unblock } = await obstructed(situation);
      const { signal } = new AbortController();
      const iterator = iterate(handle, { signal });
      const pending = [iterator.next(), iterator.next()];
      if (moment) await moment();
      await iterator.return?.();
      await unblock();
      for (const next of [...pending, iterator.next()]) expect(await next).toEqual({ done: true, value: undefined });
      expect([listenersOf(signal), isUntouched(handle)]).toEqual([[], true]);
    });

    test.for([undefined, REASON])('swallows nothing after Readable.from() is destroyed with %s', async (error) => {
      const { handle, unblock } = await obstructed(situation);
      const stream = Readable.from(iterate(handle) as AsyncGenerator).resume();
      await sleep(1);
      expect(await outcomeOf(event(stream.destroy(error), 'close'))).toEqual(error ?? []);
      await unblock();
      await turn();
      expect(isUntouched(handle)).toBe(true);
    });
  });
});

test('the table has every method that is async or takes a timeout or options', () => {
  const handleIn = (made: object) => ('kind' in made ? made : Object.values(made)[0]);
  const listed = Object.values(SITUATIONS).flatMap(({ create, blocking, async, iterators }) =>
    Object.keys({ ...blocking, ...async, ...iterators }).map((method) => `${handleIn(create()).kind}.${method}`),
  );
  // The pool, the team and select have tests of their own.
  const { open, pool, team, select, transfer, Closed, ...makers } = crosscore;
  const argumentOf: Record<string, unknown> = { semaphore: 1, latch: 1, barrier: 1, condition: mutex() };
  const waiting: string[] = [];
  const typed = ['ring', () => ring({ type: Uint8Array })] as const;
  for (const [kind, make] of [...Object.entries<(argument: never) => object>(makers), typed]) {
    let prototype = Object.getPrototypeOf(make(argumentOf[kind] as never));
    for (; prototype !== Object.prototype; prototype = Object.getPrototypeOf(prototype))
      // Streams have tests of their own.
      for (const [method, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
        if (
          !/^constructor$|^blockTo|Stream$/.test(method) &&
          /^async |^[^(]*Async\b|^[^{]*\b(timeoutMs|options)\b/.test(String(value))
        )
          waiting.push(`${kind}.${method}`);
  }
  expect(new Set(listed)).toEqual(new Set(waiting));
});

test.for(['values', 'batches'] as const)(
  'ring.%s() takes no further item once its loop has aborted',
  async (method) => {
    const jobs = ring();
    jobs.pushMany(Int32Array.of(1, 2, 3));
    const controller = new AbortController();
    const options = { signal: controller.signal };
    const loop = async () => {
      for await (const _ of method === 'values' ? jobs.values(options) : jobs.batches(1, options))
        controller.abort(REASON);
    };
    await expect(loop()).rejects.toBe(REASON);
    expect(jobs.size).toBe(2);
  },
);

test('a section that throws, is no function or is async by mistake leaves its object free', async () => {
  type Run = (section: never, timeoutMs?: number) => unknown;
  const [lock, permits, data, filled] = [mutex(), semaphore(1), rwlock(), once()];
  const runs: Run[] = [lock.run.bind(lock), permits.run.bind(permits), data.read.bind(data), data.write.bind(data)];
  const asyncRuns = [lock.runAsync.bind(lock), permits.runAsync.bind(permits), data.readAsync.bind(data)] as Run[];
  runs.push(filled.run.bind(filled));
  asyncRuns.push(data.writeAsync.bind(data) as Run, filled.runAsync.bind(filled) as Run);
  const throws = () => {
    throw REASON;
  };
  for (const run of runs) {
    expect(() => run(throws as never, 0)).toThrow(REASON);
    for (const wrong of [undefined, async () => {}]) expect(() => run(wrong as never, 0)).toThrow(TypeError);
  }
  for (const run of asyncRuns) {
    for (const section of [throws, () => turn().then(throws)]) await expect(run(section as never)).rejects.toBe(REASON);
    await expect(run(undefined as never)).rejects.toThrow(TypeError);
  }
  expect([lock.run(() => 1, 0), permits.available, data.write(() => 1, 0)]).toEqual([1, 1, 1]);
  expect(filled.run(() => {}, 0)).toBe(true);
});

test('a predicate that throws after a notification leaves the mutex free', async () => {
  const changed = condition(mutex());
  let checks = 0;
  const isTrue = () => {
    if (checks++ > 0) throw REASON;
    return false;
  };
  const outcome = outcomeOf(changed.mutex.runAsync(() => changed.waitAsync(isTrue)));
  while (checks === 0) await turn();
  changed.notifyAll();
  expect([await outcome, changed.mutex.isHeld]).toEqual([REASON, false]);
});

test('a call with a wrong argument adds nothing, and does not hold up the calls behind it', async () => {
  const [jobs, texts] = [ring(), channel({ capacity: 64 })];
  const outcomes = await Promise.allSettled([
    jobs.pushAsync(0.5),
    jobs.pushManyAsync([1] as never),
    jobs.pushManyAsync(Int32Array.of(1), { onProgress: 5 as never }),
    jobs.popManyAsync(new Int32Array(0)),
    jobs.batches(0).next(),
    texts.sendAsync('x'.repeat(100)),
    texts.sendAsync(undefined),
    jobs.pushAsync(7),
    texts.sendAsync(7),
  ]);
  const errors = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason.message] : []));
  expect(errors).toEqual(Array(7).fill(expect.stringMatching(/^Expected /)));
  jobs.close();
  texts.close();
  expect([[...jobs], await Array.fromAsync(texts)]).toEqual([[7], [7]]);
});
