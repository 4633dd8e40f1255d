/** The CPU time of a pipeline whose two workers only forward and count the items of a slow source. */
import { once } from 'node:events';
import { isMainThread, MessageChannel, type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import { open, type Ring, ring } from '../../../src/library/index.ts';
import type { Random } from '../../../src/stats/random.ts';
import { interleave } from '../interleave.ts';

export const ITEMS_PER_SECOND: readonly number[] = [1000, 14_000, 40_000];

/** V8 optimizes the async path only after tens of thousands of items, and its compiler's CPU time would count. */
const WARM_UP_MS = 2000;
const TRIAL_MS = 150;
const TRIALS = 7;
/** Follows a trial's items, each of which is 1. */
const END = 0;

type End = { readonly queue: Ring } | { readonly port: MessagePort };
type Link = readonly [sender: End, receiver: End];

/** How a worker reads a ring. With `postMessage`, it always listens for events. */
export const READINGS = ['for … of', 'for await'] as const;
type Reading = (typeof READINGS)[number];

interface Stage {
  readonly input: End;
  /** The last stage has none, and reports its count instead. */
  readonly output?: End;
  readonly reading: Reading;
}

function ringLink(): Link {
  const queue = ring();
  return [{ queue }, { queue }];
}

function portLink(): Link {
  const { port1, port2 } = new MessageChannel();
  return [{ port: port1 }, { port: port2 }];
}

function createSender(end: End): (item: number) => void {
  if ('port' in end) return (item) => end.port.postMessage(item);
  const queue = open(end.queue);
  return (item) => queue.push(item);
}

function startStage(stage: Stage): Worker {
  const transferList = [stage.input, stage.output].flatMap((end) => (end && 'port' in end ? [end.port] : []));
  return new Worker(new URL(import.meta.url), { workerData: stage, transferList });
}

/** The source is left out, because it spins between two items. */
function otherThreadsCpuMs(): number {
  const [all, own] = [process.cpuUsage(), process.threadCpuUsage()];
  return (all.user + all.system - own.user - own.system) / 1000;
}

class Pipeline implements AsyncDisposable {
  readonly #send: (item: number) => void;
  readonly #middle: Worker;
  readonly #last: Worker;

  constructor(createLink: () => Link, reading: Reading) {
    const [source, input] = createLink();
    const [output, sink] = createLink();
    this.#send = createSender(source);
    this.#middle = startStage({ input, output, reading });
    this.#last = startStage({ input: sink, reading });
  }

  /** Returns how many CPUs the workers have used. */
  async run(itemsPerSecond: number, durationMs: number): Promise<number> {
    const items = Math.round((itemsPerSecond * durationMs) / 1000);
    const startCpuMs = otherThreadsCpuMs();
    const startMs = performance.now();
    for (let item = 1; item <= items; item++) {
      while (performance.now() < startMs + (1000 * item) / itemsPerSecond);
      this.#send(1);
    }
    this.#send(END);
    const [count] = await once(this.#last, 'message');
    if (count !== items) throw new Error(`${count} of ${items} items have arrived: fix the pipeline.`);
    return (otherThreadsCpuMs() - startCpuMs) / (performance.now() - startMs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#middle.terminate(), this.#last.terminate()]);
  }
}

/** Returns the CPUs used in each trial, with `ring()` and with `postMessage`. */
export async function measurePipelines(itemsPerSecond: number, reading: Reading, random: Random): Promise<number[][]> {
  await using withRings = new Pipeline(ringLink, reading);
  await using withPorts = new Pipeline(portLink, reading);
  const pipelines = [withRings, withPorts];
  for (const pipeline of pipelines) await pipeline.run(Math.max(...ITEMS_PER_SECOND), WARM_UP_MS);
  return await interleave(pipelines, TRIALS, random, (pipeline) => pipeline.run(itemsPerSecond, TRIAL_MS));
}

async function runStage({ input, output, reading }: Stage): Promise<void> {
  let count = 0;
  const countItem = (item: number): void => {
    count += item;
    if (item !== END) return;
    parentPort?.postMessage(count);
    count = 0;
  };
  const handle = output ? createSender(output) : countItem;
  if ('port' in input) input.port.on('message', handle);
  else if (reading === 'for await') for await (const item of open(input.queue)) handle(item);
  else for (const item of open(input.queue)) handle(item);
}

if (!isMainThread) await runStage(workerData);
