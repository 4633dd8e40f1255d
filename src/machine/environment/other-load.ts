/**
 * How much of the CPUs other programs use. The load average cannot tell: it covers the
 * last minute, and so includes our own previous run.
 */
import { cpus as logicalCpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { type CpuTime, sumOf, TICKS_PER_SECOND, timeSinceStart } from '../doctor/cpu-time.ts';
import { liveRead } from '../read.ts';

/** Five ticks of each CPU: 10 ms each, or 15.6 ms on Windows. */
const WINDOW_MS = process.platform === 'win32' ? 80 : 50;

/**
 * From 0 to 1; `null`: the system does not tell. Call it while none of our threads works.
 *
 * @param cpus - absent: all.
 */
export async function sampleOtherLoad(cpus?: readonly number[], windowMs: number = WINDOW_MS): Promise<number | null> {
  const before = readCpus();
  await sleep(windowMs);
  return loadOn(cpus, before, readCpus());
}

/** The counters of each CPU and of this process at one moment. */
export interface CpuReading {
  readonly times: ReadonlyMap<number, CpuTime>;
  readonly ownTicks: number;
}

export function readCpus(): CpuReading {
  const { user, system } = process.cpuUsage();
  return { times: cpuTimes(), ownTicks: ticksOf((user + system) / 1000) };
}

/** Sleeps long enough for a sample. */
export function sleepForSample(): Promise<void> {
  return sleep(WINDOW_MS);
}

/** Returns the share of these CPUs, or of all, that other programs used between two readings. */
export function loadOn(cpus: readonly number[] | undefined, before: CpuReading, after: CpuReading): number | null {
  const chosen = cpus ?? [...after.times.keys()];
  return loadBetween(sumOf(before.times, chosen), sumOf(after.times, chosen), after.ownTicks - before.ownTicks);
}

/** @param ownTicks - what this process used meanwhile. */
export function loadBetween(before: CpuTime, after: CpuTime, ownTicks: number): number | null {
  const total = after.total - before.total;
  return total > 0 ? Math.min(1, Math.max(0, (after.busy - before.busy - ownTicks) / total)) : null;
}

/**
 * On Linux `os.cpus()` also reads each CPU's frequency, which is slow on a large machine. On Windows it covers only one
 * processor group.
 */
function cpuTimes(): Map<number, CpuTime> {
  if (process.platform === 'linux') return timeSinceStart(liveRead);
  // Parked cores of Apple silicon count no idle ticks, so the total is the elapsed time.
  const total = ticksOf(performance.now());
  return new Map(
    logicalCpus().map(({ times: { user, nice, sys } }, cpu) => [
      cpu,
      { busy: ticksOf(user + nice + sys), steal: 0, total },
    ]),
  );
}

function ticksOf(ms: number): number {
  return (ms / 1000) * TICKS_PER_SECOND;
}
