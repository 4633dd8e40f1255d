/** Scenarios for pool-memories.slow.test.ts (see in-process.ts), and the functions that their pools call. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Channel, channel, open, pool } from '../../../src/library/index.ts';
import type { SharedData } from '../../../src/library/shared.ts';

const CALLS = 10;

/** The memory of each object that has arrived in this thread. */
const arrived: WeakRef<WebAssembly.Memory>[] = [];

function noteArrival({ memory }: SharedData): void {
  arrived.push(new WeakRef(memory!.memory!));
}

export function echo(output: Channel): Channel {
  noteArrival(output);
  const opened = open(output);
  opened.send('done');
  return opened;
}

export function exit(): void {
  process.exit(1);
}

export async function countLive(): Promise<number> {
  await sleep(1); // a WeakRef keeps its target until the end of the job
  gc!();
  return arrived.filter((memory) => memory.deref()).length;
}

const workers = pool({ threads: 1 }).module<{ echo: typeof echo; exit: typeof exit; countLive: typeof countLive }>(
  import.meta.url,
);

async function useOften(output: Channel): Promise<void> {
  for (let call = 0; call < CALLS; call++) {
    const returned = await workers.run('echo', output);
    noteArrival(returned);
    assert.equal(open(returned).receive(), 'done');
  }
}

export async function droppedObjectIsFreed(): Promise<void> {
  await useOften(channel());
  for (let round = 0; round < 20; round++) if ((await countLive()) + (await workers.run('countLive')) === 0) return;
  assert.fail('a thread keeps the memory of a dropped channel');
}

export async function liveObjectKeepsItsMemory(): Promise<void> {
  const output = channel();
  await useOften(output);
  await workers.run('countLive');
  await countLive();
  await useOften(output);

  // The queued calls move to a new thread, which has borrowed nothing.
  const controller = new AbortController();
  const crash = assert.rejects(workers.run('exit'), /exit code 1/);
  const aborted = assert.rejects(workers.run('echo', output, { signal: controller.signal }), { name: 'AbortError' });
  controller.abort();
  await Promise.all([crash, aborted, useOften(output), useOften(output)]);
}
