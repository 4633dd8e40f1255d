/**
 * The operating system's part of a simulated machine: which thread runs on each CPU.
 *
 * Threads are pinned. Threads of one CPU take turns of a time slice, and the one that has run least runs next, as in
 * Linux; a thread that wakes takes over from one that has run more, and a thread that sleeps leaves its CPU at once.
 */
import type { Random } from '../stats/random.ts';
import type { System } from './profile.ts';
import type { Timeline } from './timeline.ts';

const NONE = -1;
/** Turns are short until all threads of a CPU have begun: a trial counts only from then on. */
const FIRST_TURN_NS = 20_000;

/** Of a thread: time on its CPU and in the queue, and how often it left. */
export interface Counts {
  ranNs: number;
  waitedNs: number;
  slept: number;
  preempted: number;
}

export class RunQueues {
  /** Is called after a thread has taken or left a CPU. */
  onSwitch: ((cpu: number) => void) | undefined;
  readonly #counts: Counts[];
  readonly #cpuOf: readonly number[];
  readonly #timeline: Timeline;
  readonly #system: System;
  /** By CPU: the running thread, since when, and until when it may run if others wait. */
  readonly #running: Int32Array;
  readonly #since: Float64Array;
  readonly #until: Float64Array;
  readonly #queues: readonly number[][];
  readonly #readySince: Float64Array;
  /** Threads that have not run in this trial. */
  readonly #new = new Set<number>();
  /** Who has run least runs next. By thread: how long it has run; by CPU: the least of a thread there. */
  readonly #due: Float64Array;
  readonly #least: Float64Array;
  readonly #random: Random;

  constructor(cpuOf: readonly number[], timeline: Timeline, system: System, random: Random) {
    this.#random = random;
    this.#due = new Float64Array(cpuOf.length);
    const cpus = Math.max(...cpuOf) + 1;
    this.#least = new Float64Array(cpus);
    this.#cpuOf = cpuOf;
    this.#timeline = timeline;
    this.#system = system;
    this.#running = new Int32Array(cpus).fill(NONE);
    this.#since = new Float64Array(cpus);
    this.#until = new Float64Array(cpus);
    this.#queues = Array.from({ length: cpus }, () => []);
    this.#readySince = new Float64Array(cpuOf.length);
    this.#counts = cpuOf.map(() => ({ ranNs: 0, waitedNs: 0, slept: 0, preempted: 0 }));
  }

  /** Up to each thread's last switch. */
  counts(): readonly Readonly<Counts>[] {
    return this.#counts.map((counts) => ({ ...counts }));
  }

  /** With the thread's current turn, or its current wait in the queue. */
  countsAt(thread: number, at: number): Readonly<Counts> {
    const cpu = this.#cpuOf[thread];
    const counts = this.#counts[thread];
    const ranNs = this.#running[cpu] === thread ? Math.max(0, at - this.#since[cpu]) : 0;
    const waitedNs = this.#queues[cpu].includes(thread) ? Math.max(0, at - this.#readySince[thread]) : 0;
    return { ...counts, ranNs: counts.ranNs + ranNs, waitedNs: counts.waitedNs + waitedNs };
  }

  /** A trial begins. Returns the counts. */
  begin(): readonly Readonly<Counts>[] {
    for (const thread of this.#cpuOf.keys()) this.#new.add(thread);
    return this.counts();
  }

  /** The thread can run from `at` on. */
  ready(thread: number, at: number): void {
    const cpu = this.#cpuOf[thread];
    const queue = this.#queues[cpu];
    this.#readySince[thread] = at;
    this.#due[thread] = Math.max(this.#due[thread], this.#least[cpu]);
    if (this.#running[cpu] === NONE) {
      this.#run(cpu, thread, at);
      return;
    }
    this.#timeline.remove(thread);
    const ranNs = this.#due[this.#running[cpu]] + at - this.#since[cpu];
    if (!this.#new.has(thread) && this.#due[thread] < ranNs) this.#until[cpu] = at;
    else if (queue.length === 0)
      this.#until[cpu] = Math.max(at, this.#since[cpu] + (this.#new.has(thread) ? FIRST_TURN_NS : this.#system.slice));
    // Threads begin in an order of the system's own, not in the one in which they ask for a lock.
    queue.splice(this.#new.has(thread) ? this.#random.below(queue.length + 1) : queue.length, 0, thread);
  }

  isBusy(cpu: number): boolean {
    return this.#running[cpu] !== NONE;
  }

  /** When the running thread must stop because others wait; Infinity: none does. */
  until(thread: number): number {
    const cpu = this.#cpuOf[thread];
    return this.#queues[cpu].length === 0 ? Number.POSITIVE_INFINITY : this.#until[cpu];
  }

  /** The running thread goes to the end of the queue. */
  preempt(thread: number, at: number): void {
    this.#counts[thread].preempted++;
    this.#readySince[thread] = at;
    this.#queues[this.#cpuOf[thread]].push(thread);
    this.leave(thread, at);
  }

  sleep(thread: number, at: number): void {
    this.#counts[thread].slept++;
    this.leave(thread, at);
  }

  /** The running thread gives up its CPU. */
  leave(thread: number, at: number): void {
    const cpu = this.#cpuOf[thread];
    this.#counts[thread].ranNs += at - this.#since[cpu];
    this.#due[thread] += at - this.#since[cpu];
    this.#running[cpu] = NONE;
    this.onSwitch?.(cpu);
    const queue = this.#queues[cpu];
    if (queue.length === 0) return;
    let first = 0;
    for (let i = 1; i < queue.length; i++) if (this.#due[queue[i]] < this.#due[queue[first]]) first = i;
    const [next] = queue.splice(first, 1);
    this.#least[cpu] = Math.max(this.#least[cpu], this.#due[next]);
    this.#run(cpu, next, at + this.#system.contextSwitch);
  }

  #run(cpu: number, thread: number, at: number): void {
    this.#running[cpu] = thread;
    this.onSwitch?.(cpu);
    this.#since[cpu] = at;
    this.#new.delete(thread);
    const isAwaited = this.#queues[cpu].some((other) => this.#new.has(other));
    this.#until[cpu] = at + (isAwaited ? FIRST_TURN_NS : this.#system.slice);
    this.#counts[thread].waitedNs += Math.max(0, at - this.#readySince[thread]); // a CPU that is awake takes it over sooner
    this.#timeline.set(thread, at);
  }
}
