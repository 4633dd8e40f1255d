/** A worker thread of the stress rounds of a user's module. It does one task after another until it is terminated. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { pause } from '../../../atomics/pause.ts';
import { pinThisThread } from '../../../machine/affinity.ts';
import { createRandom } from '../../../stats/random.ts';
import { adapterIn, type CreateOptions, type Methods } from '../../../user-modules/adapter.ts';
import { load } from '../../../user-modules/load.ts';
import { withOpenedObjects } from '../../../user-modules/opener.ts';
import type { Prepared } from '../../../user-modules/prepare.ts';
import { BURSTS, type Player, Violated } from './bursts.ts';
import { ARRIVED, busyAt, LAST_MEETING, MAX_BURST, MEETINGS, STOP } from './control.ts';
import { errorReply, type Reply } from './reply.ts';

export interface Part extends Omit<Player, 'object' | 'random'> {
  readonly shared: unknown;
  readonly cpu: number | null;
  readonly seed: number;
}

export type Task = { readonly create: CreateOptions } | { readonly part: Part };

const SPINS = 300;

// A port of its own, because the user's packages may listen to `parentPort`.
const { prepared, port } = workerData as { readonly prepared: Prepared; readonly port: MessagePort };
const adapter = await withOpenedObjects(adapterIn((await load(prepared)).exports), prepared);

port.on('message', async (task: Task) => {
  try {
    port.postMessage('create' in task ? { shared: adapter.create(task.create) } : await play(task.part));
  } catch (error) {
    const who = 'create' in task ? 'create()' : `Thread ${task.part.options.thread}`;
    port.postMessage(error instanceof Violated ? { wrong: error.message } : errorReply(who, error));
  }
});

async function play({ shared, cpu, seed, ...part }: Part): Promise<Reply> {
  const { control, options, shape } = part;
  const unpinned = cpu === null ? null : pinThisThread(cpu).reason;
  const object = adapter.open(shared, options) as Methods;
  const player: Player = { ...part, object, random: createRandom(64 * seed + options.thread + 1) };
  const sizes = createRandom(64 * seed);
  for (let burst = 1; meet(control, options.threads, burst); burst++) {
    // [relaxed] both: the main thread reads it after a hang
    Atomics.store(control, busyAt(options.thread), 1);
    await BURSTS[shape.kind](player, 1 + sizes.below(1 + sizes.below(MAX_BURST)), burst);
    Atomics.store(control, busyAt(options.thread), 0);
  }
  return { unpinned };
}

/** Waits for all threads. Returns whether there is another burst; there always is a first one. */
function meet(control: Int32Array, threads: number, meeting: number): boolean {
  // [acq-rel] pairs with the others' add
  if (Atomics.add(control, ARRIVED, 1) === meeting * threads - 1) {
    // [acquire] pairs with the main thread's store of STOP; [release] both stores pair with the loads below
    if (meeting > 1 && Atomics.load(control, STOP) === 1) Atomics.store(control, LAST_MEETING, meeting);
    Atomics.store(control, MEETINGS, meeting);
    Atomics.notify(control, MEETINGS);
  }
  // [acquire] pairs with the last thread's store
  for (let spins = 0; Atomics.load(control, MEETINGS) < meeting; spins++)
    if (spins < SPINS) pause();
    else Atomics.wait(control, MEETINGS, meeting - 1);
  return Atomics.load(control, LAST_MEETING) !== meeting; // [acquire] likewise
}
