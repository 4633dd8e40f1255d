/** Run with --expose-gc. Drops an idle pool and a busy one, and ends when the threads of both have. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { pool } from '../../../src/library/pool/pool.ts';

const HELD = new URL('held.mjs', import.meta.url);
const word = () => new Int32Array(new SharedArrayBuffer(4));
/** From an empty stack: V8 may take a stale word on the stack for a reference. */
const collect = () => globalThis.gc({ type: 'major', execution: 'async' });

let exited = 0;
process.on('worker', (worker) => worker.on('exit', () => exited++));

/** As a server does that keeps a request's pool in the request's store. */
async function request() {
  const workers = pool({ threads: 1 });
  await new AsyncLocalStorage().run({ workers }, () => workers.map([1], HELD));
}

const item = { begun: word(), gate: word(), finished: word() };
const busy = pool({ threads: 1 }).map([item, 2, 3], HELD);
await request();
while (exited < 1) await sleep(10).then(collect);
Atomics.store(item.gate, 0, 1); // [relaxed] pairs with the wait in held.mjs
Atomics.notify(item.gate, 0);
console.log(String(await busy));
while (exited < 2) await sleep(10).then(collect);
