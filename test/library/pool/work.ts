/** What the tests of the pool let it do: an item says what happens. */
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, threadId } from 'node:worker_threads';
import { pool } from '../../../src/library/pool/pool.ts';

export type Item =
  | number
  | { readonly throws: string }
  | { readonly exits: number }
  | { readonly posts: unknown }
  | { readonly fills: Int32Array }
  | { readonly returns: 'thread' | 'function' }
  | { readonly sleepsMs: number }
  | { readonly spinsUntil: Int32Array; readonly begun?: Int32Array }
  | { readonly squares: readonly number[] };

export default async function work(item: Item, index: number): Promise<unknown> {
  if (typeof item === 'number') return item * item;
  if ('throws' in item) throw new RangeError(item.throws);
  if ('exits' in item) process.exit(item.exits);
  if ('posts' in item) {
    parentPort?.postMessage(item.posts);
    return index;
  }
  if ('fills' in item) return item.fills.fill(index);
  if ('returns' in item) return item.returns === 'thread' ? threadId : () => index;
  if ('sleepsMs' in item) return sleep(item.sleepsMs, index);
  if ('squares' in item) {
    await using inner = pool({ threads: 2 });
    return inner.map(item.squares, 'data:text/javascript,export default (n) => n * n');
  }
  item.begun?.fill(1);
  while (Atomics.load(item.spinsUntil, 0) === 0); // [relaxed] pairs with the test's store
  return index;
}
