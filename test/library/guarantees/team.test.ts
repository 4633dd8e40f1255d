/** What docs/reference/api.md promises for a team's options and lifetime. The slow tests cover more cases. */
import { expect, test } from 'vitest';
import { ring, team } from '../../../src/library/index.ts';

const FUNCTIONS = new URL(`data:text/javascript,
  import { isMainThread, resourceLimits } from 'node:worker_threads';
  export const start = (from) => from;
  export const stackSize = () => resourceLimits.stackSizeMb;
  export const exit = () => isMainThread || process.exit(1);
  export const markStart = (from, to, { starts }) => void (starts[from] = 1);`);

const PUSHING = new URL(`data:text/javascript,
  import { open } from '${new URL('../../../src/library/index.ts', import.meta.url)}';
  export const push = (from, to, data) => [from, to].forEach((item) => open(data).push(item));
  export const start = (from) => from;`);

test('a team limits its threads, cuts its ranges as documented, and fails for good once a thread has ended', async () => {
  const starts = new Uint8Array(new SharedArrayBuffer(1000));
  await using loops = await team(FUNCTIONS, { threads: 2, data: { starts }, resourceLimits: { stackSizeMb: 3 } });
  expect(await loops.collectAsync('stackSize', 1)).toEqual([3]);
  expect(loops.collect('start', 6400)).toHaveLength(64);
  loops.for('markStart', { to: starts.length, grain: 7 });
  expect([...starts.keys()].filter((index) => starts[index] === 1 && index % 7 !== 0)).toEqual([]);

  const ended = expect.objectContaining({ code: 'ERR_CROSSCORE_THREAD_ENDED' });
  expect(() => loops.for('exit', { to: 2, schedule: 'static' })).toThrow(ended);
  expect(() => loops.for('start', 1)).toThrow(ended);
});

test('a loop publishes the items that a ring withholds, and close() lets the pending loops finish', async () => {
  const numbers = ring({ algorithm: 'spsc-batched' });
  const loops = await team(PUSHING, { threads: 1, data: numbers });
  await loops.forAsync('push', 1);
  expect(numbers.size).toBe(2);

  const sums = Array.from({ length: 20 }, () => loops.sumAsync('start', { to: 3, grain: 1 }));
  await loops.close();
  expect(await Promise.all(sums)).toEqual(new Array(20).fill(3));
});
