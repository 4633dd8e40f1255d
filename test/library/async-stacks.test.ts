/** The stack of an error from an async call names the function that awaits it. */
import { setImmediate as turn } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { channel, ring } from '../../src/library/index.ts';

const { stackTraceLimit } = Error;
beforeAll(() => {
  Error.stackTraceLimit = 30;
});
afterAll(() => {
  Error.stackTraceLimit = stackTraceLimit;
});

function obstructedQueues() {
  const points = ring({ type: { x: 'u8' }, capacity: 2 });
  const full = channel({ capacity: 64 });
  while (points.tryPush({ x: 1 }));
  while (full.trySend(1));
  return { points, full, empty: channel() };
}

const CALLS: Record<string, (queues: ReturnType<typeof obstructedQueues>) => Promise<unknown>> = {
  pushAsync: ({ points }) => points.pushAsync({ x: 1 }),
  'pushAsync of an invalid record': ({ points }) => points.pushAsync({ x: 256 }),
  pushManyAsync: ({ points }) => points.pushManyAsync([{ x: 1 }]),
  reserveAsync: ({ points }) => points.reserveAsync(),
  sendAsync: ({ full }) => full.sendAsync(1),
  sendManyAsync: ({ full }) => full.sendManyAsync([1]),
  receiveAsync: ({ empty }) => empty.receiveAsync(),
  'an iterator': ({ empty }) => empty.values().next(),
};

test.for(Object.entries(CALLS))('%s, first in line or queued', async ([, call]) => {
  const queues = obstructedQueues();
  async function handleRequest(): Promise<void> {
    await call(queues);
  }
  const stacks = [handleRequest(), handleRequest()].map((request) => request.catch((error) => error.stack));
  await turn();
  queues.points.close();
  queues.full.close();
  queues.empty.abort();
  for (const stack of await Promise.all(stacks)) expect(stack).toContain(handleRequest.name);
});
