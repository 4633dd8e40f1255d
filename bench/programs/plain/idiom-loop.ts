/**
 * Times the row of _idioms.ts that the environment variable IDIOM names, in a bare loop and with V8's defaults. It prints the
 * nanoseconds per call when warm, and after each line of input.
 */
import { execFileSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { types } from 'node:util';
import idioms, { type Idiom } from './_idioms.ts';

/** V8 needs about 15,000 for the final tier, and more after a deoptimization. */
const WARM_UP_CALLS = 60_000;
const BATCH_CALLS = 200;
/** A sample spans many garbage collections. */
const SAMPLE_MS = 150;

const { setup, threads } = idioms[process.env.IDIOM as keyof typeof idioms] as Idiom<unknown>;
const [call] = threads;
/** A lab's thread gets a clone too, whose arrays and objects have other hidden classes. */
const data = structuredClone(setup());
const sink: { result?: unknown } = {};

function repeat(): void {
  for (let i = 0; i < BATCH_CALLS; i++) sink.result = call(data);
}

async function repeatAsync(): Promise<void> {
  for (let i = 0; i < BATCH_CALLS; i++) sink.result = await call(data);
}

const batch = types.isAsyncFunction(call) ? repeatAsync : repeat;

async function printSample(minCalls: number): Promise<void> {
  const startMs = performance.now();
  let calls = 0;
  // Maglev would inline a direct call into this lukewarm function, and so take the hot loop out of the final tier.
  for (; calls < minCalls || performance.now() < startMs + SAMPLE_MS; calls += BATCH_CALLS)
    await Promise.resolve().then(batch);
  process.stdout.write(`${(1e6 * (performance.now() - startMs)) / calls}\n`);
}

// Virtual CPUs differ in speed, so this thread takes the lab's. V8's background threads have started, and keep all CPUs.
const [cpu] = process.argv.slice(2);
if (cpu !== undefined) execFileSync('taskset', ['-cp', cpu, String(process.pid)]);
await printSample(WARM_UP_CALLS);
for await (const _ of createInterface(process.stdin)) await printSample(1);
