/** A `vm` timeout or Ctrl-C in the REPL ends a call at any point, without running its `finally` blocks. */
import { runInNewContext } from 'node:vm';
import { MessagePort } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { pool, ring, team } from '../../src/library/index.ts';
import { Posted } from '../../src/library/pool/pool-values.ts';
import { cloneValue } from '../../src/library/values/clone.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const FUNCTIONS = new URL(`data:text/javascript,
  export default (names) => [...names][0];
  export const read = (from, to, { name }) => name;`);

/** Runs `call`, and lets a timeout end it right after it has posted this number of messages. */
function interruptAfterPosts(posts: number, call: () => unknown): void {
  const { postMessage } = MessagePort.prototype;
  let postsLeft = posts;
  MessagePort.prototype.postMessage = function (...args): void {
    Reflect.apply(postMessage, this, args);
    if (--postsLeft === 0) for (;;);
  };
  try {
    // On a busy machine, the timeout may come too early, so the call is repeated with a longer one.
    for (let timeout = 20; postsLeft > 0 && timeout < TIMEOUT_MS; timeout *= 2) {
      postsLeft = posts;
      expect(() => runInNewContext('call()', { call }, { timeout })).toThrow('timed out');
    }
  } finally {
    MessagePort.prototype.postMessage = postMessage;
  }
}

test('waiting calls of a pool get their own arguments after interrupted copies', async () => {
  for (const name of ['first stale', 'second stale']) interruptAfterPosts(1, () => cloneValue({ value: [name] }));
  await using workers = pool({ threads: 1 });
  const names = ['Ada', 'Barbara', 'Edsger', 'Leslie', 'Maurice'];
  expect(await Promise.all(names.map((name) => workers.run(new Set([name]), FUNCTIONS)))).toEqual(names);
});

test.for(['before', 'after'])('a pool goes on after a call was interrupted %s its post', async (when) => {
  const workers = pool({ threads: 1 });
  const nameOf = (name: string) => workers.run(new Set([name]), FUNCTIONS);
  const endless = Object.defineProperty(['stale'], 1, { get: () => runInNewContext('for (;;);'), enumerable: true });
  function interrupt(): void {
    const call = () => workers.run(endless, FUNCTIONS);
    if (when === 'after') interruptAfterPosts(1, () => nameOf('stale'));
    else expect(() => runInNewContext('call()', { call }, { timeout: 200 })).toThrow('timed out');
  }
  expect(await nameOf('first')).toBe('first');
  interrupt(); // while it is sent to the idle thread
  expect(await Promise.all([nameOf('Ada'), nameOf('Edsger')])).toEqual(['Ada', 'Edsger']);
  const running = nameOf('Leslie');
  interrupt(); // while it is copied to wait
  expect([await running, await nameOf('Barbara'), workers.pending]).toEqual(['Leslie', 'Barbara', 0]);
  await workers.close();
});

test('all threads of a team have the same data, wherever an update was interrupted', async () => {
  await using loops = await team(FUNCTIONS, { threads: 2, data: { name: 'first' } });
  const range = { to: 2, schedule: 'static' } as const;
  const readAll = async () => [...loops.collect('read', range), ...(await loops.collectAsync('read', range))];
  // The first post is the caller's own copy, and one follows for each thread.
  for (const posts of [1, 2, 3]) {
    interruptAfterPosts(posts, () => loops.setData({ name: 'interrupted' }));
    expect(new Set(await readAll()).size, `after post ${posts}`).toBe(1);

    const name = `update ${posts}`;
    loops.setData({ name });
    expect(await readAll()).toEqual([name, name, name, name]);

    interruptAfterPosts(posts, () => loops.collect('read', { ...range, data: { name: 'of a loop' } }));
    expect(await readAll()).toEqual([name, name, name, name]);
  }
});

test('objects are cloned with their WebAssembly memory after an interrupted copy', async () => {
  const numbers = ring();
  interruptAfterPosts(1, () => new Posted(numbers).snapshot());
  await undefined;
  expect(structuredClone(numbers).memory?.memory).toBeInstanceOf(WebAssembly.Memory);
});
