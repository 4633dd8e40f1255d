import { readdirSync } from 'node:fs';
import { loadavg } from 'node:os';
import { Worker } from 'node:worker_threads';
import { moduleUrl } from '../../io/paths.mjs';
import { sampleOtherLoad } from '../environment/other-load.ts';
import { measureTimer } from '../environment/timer.ts';
import { readHypervisor } from '../environment/virtual.ts';
import { liveRead } from '../read.ts';
import { requestFullSpeed } from '../threads/full-speed.ts';
import { usableBytes } from '../threads/worker-memory.ts';
import { readTopology } from '../topology.ts';
import { allowedCpus, type Examination, onlineCpus } from './examination.ts';
import { takeMoment } from './moment.ts';

/** Long enough for a program that uses a tenth of a CPU to accumulate ten ticks. */
const WINDOW_MS = 1_000;

/** Pinning is tried on at most this many CPUs. */
const MOST_PINS = 4;

/** Examines this machine for about a second. Changes nothing; one short-lived thread is pinned. */
export async function lookAtMachine(pinnedNode: string | null, needs: Examination['needs']): Promise<Examination> {
  const topology = readTopology();
  const cpus = onlineCpus({ topology });
  const pins = await tryPinning(allowedCpus({ topology }).slice(0, MOST_PINS));
  const timer = measureTimer();
  const before = takeMoment(liveRead, cpus, livePids);
  const startNs = process.hrtime.bigint();
  const otherLoad = await sampleOtherLoad(allowedCpus({ topology }), WINDOW_MS);
  const seconds = Number(process.hrtime.bigint() - startNs) / 1e9;
  const after = takeMoment(liveRead, cpus, livePids);
  return {
    platform: process.platform,
    read: liveRead,
    topology,
    hypervisor: readHypervisor(liveRead),
    window: { seconds, before, after },
    otherLoad,
    load1: process.platform === 'win32' || process.platform === 'linux' ? null : Math.round(100 * loadavg()[0]) / 100,
    speedFailure: requestFullSpeed(),
    pid: process.pid,
    pins,
    timer,
    node: { running: process.versions.node, pinned: pinnedNode },
    needs,
    memoryLimitMB: Math.round(usableBytes() / 2 ** 20),
    env: process.env,
  };
}

/** In a thread of its own, so that the main thread and the threads that it creates later keep their masks. */
function tryPinning(cpus: readonly number[]): Promise<Examination['pins']> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(moduleUrl(new URL('./pin-worker.ts', import.meta.url)), { workerData: cpus });
    worker.once('message', resolve);
    worker.once('error', reject);
  });
}

function livePids(): number[] {
  if (process.platform !== 'linux') return [];
  try {
    return readdirSync('/proc').map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}
