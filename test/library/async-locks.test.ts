/** Every async way to take a lock keeps the same promises, whether it has to wait or finds the lock free. */
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { type Guard, mutex, rwlock, semaphore } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

/** A call takes its fast path only if the event loop has had a turn lately, which the first calls bring about. */
const CALLS = 20;

type Options = { signal?: AbortSignal };
type Run = (section: () => unknown, options?: Options) => Promise<unknown>;

function guarded(acquire: (options?: Options) => Promise<Guard>): Run {
  return async (section, options) => {
    const guard = await acquire(options);
    try {
      return await section();
    } finally {
      guard.release();
    }
  };
}

const [lock, shared, permit] = [mutex(), rwlock(), semaphore(1)];

describe.for<[name: string, run: Run, exclude: () => Guard]>([
  ['mutex.runAsync', lock.runAsync.bind(lock), () => lock.guard(0)],
  ['mutex.lockAsync', guarded((options) => lock.lockAsync(options)), () => lock.guard(0)],
  ['rwlock.readAsync', shared.readAsync.bind(shared), () => shared.writeGuard(0)],
  ['rwlock.readGuardAsync', guarded((options) => shared.readGuardAsync(options)), () => shared.writeGuard(0)],
  ['rwlock.writeAsync', shared.writeAsync.bind(shared), () => shared.readGuard(0)],
  ['rwlock.writeGuardAsync', guarded((options) => shared.writeGuardAsync(options)), () => shared.readGuard(0)],
  ['semaphore.runAsync', permit.runAsync.bind(permit), () => permit.guard(0)],
  ['semaphore.acquireAsync', guarded((options) => permit.acquireAsync(options)), () => permit.guard(0)],
])('%s', ([, run, exclude]) => {
  test('holds the lock across an await, and releases it after an error', async () => {
    const error = new Error('The section failed.');
    const section = async (): Promise<never> => {
      await turn();
      expect(exclude).toThrow();
      throw error;
    };
    for (let call = 0; call < CALLS; call++) await expect(run(section)).rejects.toBe(error);
    exclude().release();
  });

  test('waits for the holder, and acquires nothing once it is aborted', async () => {
    const holder = exclude();
    const stop = new AbortController();
    const entered: string[] = [];
    const abortable = (): Promise<unknown> => run(() => entered.push('aborted'), { signal: stop.signal });
    const [aborted, patient] = [abortable(), run(() => entered.push('patient'))];
    await turn();
    stop.abort();
    await expect(aborted).rejects.toThrow();
    expect(entered).toEqual([]);
    holder.release();
    await patient;
    for (let call = 0; call < CALLS; call++) await expect(abortable()).rejects.toThrow();
    expect(entered).toEqual(['patient']);
  });
});

test('no async call gets a lock whose holder has ended, until it is repaired', async () => {
  const locks = { recoverable: mutex({ algorithm: 'recoverable' }), written: rwlock() };
  await inWorker(locks, ({ recoverable, written }, { open }) => {
    open(recoverable).lock();
    open(written).write(() => process.exit());
  });
  const { recoverable, written } = locks;
  for (const acquire of [
    () => recoverable.lockAsync(),
    () => recoverable.runAsync(() => {}),
    () => written.readGuardAsync(),
    () => written.writeGuardAsync(),
  ]) {
    const codes = new Set<unknown>();
    for (let call = 0; call < CALLS && !recoverable.isHeld; call++)
      codes.add(await acquire().catch(({ code }) => code));
    expect([...codes]).toEqual(['ERR_CROSSCORE_THREAD_ENDED']);
  }
  recoverable.repair(() => {});
  expect(await recoverable.runAsync(() => 7)).toBe(7);
});
