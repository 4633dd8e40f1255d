/** Calls a function of _scenarios.ts in a bare loop. The environment variable SCENARIO names its export. */
import { types } from 'node:util';
import * as scenarios from './_scenarios.ts';
import { type Thread, twoThreads } from './_two-threads.ts';

const CALLS = 8192;

const { setup, threads } = { ...scenarios }[process.env.SCENARIO as keyof typeof scenarios];
const [run] = threads;

function repeat(shared: Int32Array, thread: number): void {
  for (let i = 0; i < CALLS; i++) run(shared, thread);
}

async function repeatAsync(shared: Int32Array, thread: number): Promise<void> {
  for (let i = 0; i < CALLS; i++) await run(shared, thread);
}

async function loop({ shared, count }: Thread<Int32Array>, thread: number): Promise<never> {
  const batch = types.isAsyncFunction(run) ? repeatAsync : repeat;
  for (;;) {
    await batch(shared, thread);
    count(CALLS);
  }
}

await twoThreads(
  setup,
  (thread) => loop(thread, 0),
  (thread) => loop(thread, 1),
);
