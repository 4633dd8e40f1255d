/**
 * How long something outside this process kept a trial's threads from their CPUs. Only the kernel's counters decide, never the
 * trial's result. A wait that the case may have caused itself does not count, so the time is a lower bound.
 */
import { type CpuTime, TICKS_PER_SECOND, timeSinceStart } from '../../machine/doctor/cpu-time.ts';
import { liveRead, type Read } from '../../machine/read.ts';
import type { Times } from './task.ts';

/** What one thread reports about a trial. */
export interface ThreadAccount {
  readonly times: Times;
  /** Its CPU time, including the harness's work around the timed part; 0 without an exact clock. */
  readonly spentNs: number;
  /** How often it slept at the start line. */
  readonly startSleeps: number;
}

export interface Loss {
  /** The time that other programs, the hypervisor or a quota took from the thread. */
  readonly lostNs: number;
  /** The CPU time of this process's threads that may have run on the thread's CPU. So much of a loss can go unnoticed. */
  readonly rivalNs: number;
}

/** What the counter of a busy thread's CPU and the thread's own clock say about the same time. */
export interface StealSample {
  readonly cpu: number;
  /** The time between the two readings of the counter. */
  readonly elapsedNs: number;
  readonly stolenNs: number;
  /** The time in which the thread, by its own clock, did not run. That includes run-queue delay, which can be steal time. */
  readonly absentNs: number;
}

export interface ThreadLoss extends Loss {
  readonly steal?: StealSample | undefined;
}

/** The counter of steal time advances in steps of this length. */
export const STEAL_STEP_NS = 1e9 / TICKS_PER_SECOND;
/** A thread that has slept still counts as busy if it ran for this share of the trial. */
const MIN_BUSY_SHARE = 0.95;
/** A trial gives no sample of steal time if the harness or the run queue took more than these shares of the time. */
const MAX_UNTIMED_SHARE = 1 / 3;
const MAX_DELAY_SHARE = 0.1;
/** An idle CPU needs at most so long to run a woken thread. */
const MAX_WAKE_UP_NS = 100_000;
/** A usual wake-up takes at most this many times as long as in a visit's best trial. */
const WAKE_UP_MARGIN = 1.5;
/** Waking a halted virtual CPU counts as steal time, even on an idle host. */
const STEAL_PER_WAKE_UP_NS = 5000;
/** The cost of reading /proc/stat grows with the CPUs, so of shorter trials only some get it. */
const MIN_TRIAL_MS_PER_CPU = 0.25;

/** Call `prepare`, `start` and `stop` around each trial of a visit. */
export class LossMeter {
  readonly #read: Read;
  readonly #processCpuNs: () => number;
  readonly #nowNs: () => number;
  #cpus = 0;
  /** The planned time of the trials since /proc/stat was last read. */
  #unreadMs = 0;
  #preparedNs = 0;
  #plannedNs = 0;
  #ticks: ReadonlyMap<number, CpuTime> | null = null;
  #startCpuNs = 0;
  /** The run-queue delay that each sleep causes by itself. */
  #wakeUpNs = MAX_WAKE_UP_NS;

  constructor(read: Read = liveRead, processCpuNs: () => number = readProcessCpuNs, nowNs: () => number = readClockNs) {
    this.#nowNs = nowNs;
    this.#read = read;
    this.#processCpuNs = processCpuNs;
  }

  /** Call it while the threads sleep. */
  prepare(durationMs: number): void {
    this.#plannedNs = 1e6 * durationMs;
    this.#unreadMs += durationMs;
    this.#ticks = this.#unreadMs >= MIN_TRIAL_MS_PER_CPU * this.#cpus ? timeSinceStart(this.#read) : null;
    this.#cpus = this.#ticks?.size ?? this.#cpus;
    if (this.#ticks) this.#unreadMs = 0;
    this.#preparedNs = this.#nowNs();
  }

  /** Call it after waking the threads, which takes the main thread long if there are many. */
  start(): void {
    this.#startCpuNs = this.#processCpuNs();
  }

  /** Returns each thread's loss, or `null` if the system lacks the counters. */
  stop(threads: readonly ThreadAccount[]): ThreadLoss[] | null {
    const elapsedNs = this.#nowNs() - this.#preparedNs;
    if (threads.some(({ times, spentNs }) => spentNs === 0 || times.runDelayNs < 0n)) return null;
    // V8's collector and compilers, the case's own workers and the main thread
    const helperNs = Math.max(0, this.#processCpuNs() - this.#startCpuNs - totalSpentNs(threads));
    const ticks = this.#ticks && timeSinceStart(this.#read);
    this.#learnWakeUp(threads);
    const firstStartNs = threads.map(({ times }) => times.startNs).reduce((a, b) => (a < b ? a : b));
    const siblingNs = siblingTimes(threads);
    return threads.map((thread, rank) => {
      const cpu = Number(thread.times.cpu);
      const stolenTicks = (ticks?.get(cpu)?.steal ?? 0) - (this.#ticks?.get(cpu)?.steal ?? 0);
      const rivalNs = helperNs + siblingNs[rank];
      const stolenNs = stolenTicks * STEAL_STEP_NS;
      // Both may describe the same steal time, so they must not be added.
      const lostNs = Math.max(
        this.#lostNs(thread, firstStartNs, rivalNs, stolenNs),
        minStolenNs(thread, stolenNs, elapsedNs),
      );
      const absentNs = elapsedNs - thread.spentNs;
      const isSample = ticks?.has(cpu) && wasBusy(thread, elapsedNs);
      return {
        lostNs: Math.round(lostNs),
        rivalNs,
        ...(isSample && { steal: { cpu, elapsedNs, stolenNs, absentNs } }),
      };
    });
  }

  #lostNs({ times, startSleeps }: ThreadAccount, firstStartNs: bigint, rivalNs: number, stolenNs: number): number {
    const sleeps = Number(times.voluntarySwitches);
    const delayNs = Number(times.runDelayNs);
    const ownDelayNs = Math.min(delayNs, rivalNs + sleeps * this.#wakeUpNs);
    const countedNs = delayNs - ownDelayNs + Math.max(0, stolenNs - sleeps * STEAL_PER_WAKE_UP_NS);
    // Some scenarios count only from the last thread's start, so a delayed thread can leave a mere fragment of a trial.
    const windowNs = Math.max(Number(times.endNs - firstStartNs), this.#plannedNs / 2);
    // The counters also cover the time around the trial, and steal time comes in steps of 10 ms.
    const maxNs = windowNs - Number(times.cpuNs) - Math.min(delayNs, rivalNs);
    // A thread that never slept wanted its CPU all the time, so a clock that omits steal time shows it exactly.
    const missingNs = sleeps <= startSleeps ? Number(times.endNs - times.startNs - times.cpuNs) - ownDelayNs : 0;
    return Math.max(0, Math.min(countedNs, maxNs), missingNs);
  }

  /** The threads of a case can wake in different ways, so the one that sleeps most often decides. */
  #learnWakeUp(threads: readonly ThreadAccount[]): void {
    const { times } = threads.reduce((a, b) => (b.times.voluntarySwitches > a.times.voluntarySwitches ? b : a));
    if (times.voluntarySwitches <= 0n || times.runDelayNs === 0n) return;
    const meanNs = Number(times.runDelayNs / times.voluntarySwitches);
    this.#wakeUpNs = Math.min(this.#wakeUpNs, WAKE_UP_MARGIN * meanNs);
  }
}

/** Returns the steal time that must have fallen into the time that the thread's clock counted. Some kernels let that clock run on. */
function minStolenNs({ times }: ThreadAccount, stolenNs: number, elapsedNs: number): number {
  if (times.migrations > 0n) return 0;
  const cpuNs = Number(times.cpuNs);
  return Math.min(cpuNs, stolenNs - STEAL_STEP_NS - (elapsedNs - cpuNs));
}

function wasBusy({ times, startSleeps }: ThreadAccount, elapsedNs: number): boolean {
  const timedNs = Number(times.endNs - times.startNs);
  if (times.migrations > 0n || times.runDelayNs > MAX_DELAY_SHARE * elapsedNs) return false;
  if (elapsedNs - timedNs > MAX_UNTIMED_SHARE * elapsedNs) return false;
  return times.voluntarySwitches <= startSleeps || times.cpuNs >= MIN_BUSY_SHARE * timedNs;
}

/** Returns, for each thread, the CPU time of the other threads on its CPU. After a migration, any of them may have been there. */
function siblingTimes(threads: readonly ThreadAccount[]): number[] {
  const hasMigration = threads.some(({ times }) => times.migrations > 0n);
  const placeOf = ({ times }: ThreadAccount): bigint | null => (hasMigration ? null : times.cpu);
  const totals = new Map([...Map.groupBy(threads, placeOf)].map(([place, group]) => [place, totalSpentNs(group)]));
  return threads.map((thread) => (totals.get(placeOf(thread)) ?? 0) - thread.spentNs);
}

function totalSpentNs(threads: readonly ThreadAccount[]): number {
  return threads.reduce((sum, { spentNs }) => sum + spentNs, 0);
}

function readProcessCpuNs(): number {
  const { user, system } = process.cpuUsage();
  return 1000 * (user + system);
}

function readClockNs(): number {
  return 1e6 * performance.now();
}
