/** Finds out which methods of an adapter's object return promises or other thenables, by calling each once where it need not wait. */
import { isThenable } from '../library/thenable.ts';
import { type Adapter, guardOf, type MethodName, type Methods, type Shape } from './adapter.ts';

export async function asyncMethods(adapter: Adapter, { kind, methods }: Shape): Promise<MethodName[]> {
  const options = { threads: kind === 'queue' ? 2 : 1, capacity: 16, permits: 1 };
  const shared = structuredClone(adapter.create(options));
  const found: MethodName[] = [];
  const call = async (object: Partial<Methods>, method: MethodName, argument?: unknown): Promise<unknown> => {
    if (!methods.includes(method)) return undefined;
    const result = Reflect.apply(object[method]!, object, argument === undefined ? [] : [argument]);
    if (isThenable(result)) found.push(method);
    return result;
  };
  if (kind !== 'queue') {
    const object = adapter.open(shared, { ...options, thread: 0 });
    await call(object, 'wait');
    await call(object, 'unlock', guardOf(await call(object, 'lock')));
    await call(object, 'release', guardOf(await call(object, 'acquire')));
    await call(object, 'readUnlock', guardOf(await call(object, 'readLock')));
    await call(object, 'writeUnlock', guardOf(await call(object, 'writeLock')));
    await call(object, 'add', 1);
    await call(object, 'read');
    return found;
  }
  const producer = adapter.open(shared, { ...options, thread: 0, role: 'producer' });
  const consumer = adapter.open(shared, { ...options, thread: 1, role: 'consumer' });
  for (const pop of ['pop', 'tryPop', 'popMany'] as const) {
    for (const push of ['push', 'tryPush'] as const) await call(producer, push, 1);
    await call(producer, 'pushMany', Int32Array.of(1));
    await call(producer, 'flush');
    await call(consumer, pop, pop === 'popMany' ? new Int32Array(1) : undefined);
  }
  return [...new Set(found)];
}
