/**
 * Runs a plain program: two workers loop without a pause. After a second of warm-up it prints the nanoseconds per operation,
 * and again after each line of input. Its arguments are the two CPUs, to which `taskset` pins the workers.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, MessageChannel, type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';

const WARM_UP_MS = 1000;
const SAMPLE_MS = 150;

export interface Thread<Shared> {
  readonly shared: Shared;
  /** Leads to the other worker. */
  readonly port: MessagePort;
  /** Call it every few thousand operations. */
  count(operations: number): void;
}

export async function twoThreads<Shared>(
  create: () => Shared,
  ...loops: readonly ((thread: Thread<Shared>) => unknown)[]
): Promise<void> {
  if (isMainThread) return measure(create());
  const { rank, cpu, shared, port, counted } = workerData;
  if (cpu !== undefined) execFileSync('taskset', ['-cp', cpu, basename(readlinkSync('/proc/thread-self'))]);
  parentPort?.postMessage('ready');
  await loops[rank]({ shared, port, count: (operations) => Atomics.add(counted, 0, operations) }); // [relaxed] pairs with printSample's store and load
}

async function measure(shared: unknown): Promise<never> {
  const [, program, ...cpus] = process.argv;
  const counted = new Uint32Array(new SharedArrayBuffer(4));
  const { port1, port2 } = new MessageChannel();
  const workers = [port1, port2].map(
    (port, rank) =>
      new Worker(program, { workerData: { rank, cpu: cpus[rank], shared, port, counted }, transferList: [port] }),
  );
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  await sleep(WARM_UP_MS);
  await printSample(counted);
  for await (const _ of createInterface(process.stdin)) await printSample(counted);
  process.exit();
}

async function printSample(counted: Uint32Array): Promise<void> {
  const startMs = performance.now();
  Atomics.store(counted, 0, 0); // [relaxed] pairs with the workers' adds
  await sleep(SAMPLE_MS);
  const ns = (1e6 * (performance.now() - startMs)) / Atomics.load(counted, 0); // [relaxed] pairs with the workers' adds
  await new Promise((written) => process.stdout.write(`${ns}\n`, written));
}
