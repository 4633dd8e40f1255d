import type { Times } from '../lab/harness/task.ts';
import type { Counts, RunQueues } from './run-queues.ts';
import type { WindowObserver } from './steady-state.ts';

/** What a trial took, as the system counts it. */
export type ThreadTimes = Omit<Times, 'cpu'>;

/** Times the threads of one trial. A thread's lead-in, such as calibration or waiting for the others, does not count. */
export class TrialTimer implements WindowObserver {
  readonly #queues: RunQueues;
  #before: Readonly<Counts>[];
  /** The counts when the measurement window closed. */
  #after: Readonly<Counts>[] | null = null;
  readonly #began: Float64Array;
  readonly #ended: Float64Array;
  readonly #leadInNs: Int32Array;

  constructor(queues: RunQueues) {
    this.#queues = queues;
    this.#before = [...queues.begin()];
    this.#began = new Float64Array(this.#before.length);
    this.#ended = new Float64Array(this.#before.length);
    this.#leadInNs = new Int32Array(this.#before.length);
  }

  begin(thread: number, at: number): void {
    this.#began[thread] = at;
  }

  end(thread: number, at: number): void {
    if (this.#after === null) this.#ended[thread] = at;
  }

  open(now: number): void {
    this.#began.fill(now);
    this.#before = this.#countsAt(now);
  }

  close(now: number): void {
    this.#ended.fill(now);
    this.#after = this.#countsAt(now);
  }

  #countsAt(now: number): Readonly<Counts>[] {
    return this.#before.map((_, thread) => this.#queues.countsAt(thread, now));
  }

  isInLeadIn(thread: number): boolean {
    return this.#leadInNs[thread] === 0;
  }

  /** A thread may notice the end of its lead-in late. Its times so far are then divided in proportion. */
  endLeadIn(thread: number, leadInNs: number, now: number): void {
    const elapsedNs = Math.max(leadInNs, now - this.#began[thread]);
    const share = leadInNs / elapsedNs;
    const before = this.#before[thread];
    const { ranNs, waitedNs } = this.#queues.countsAt(thread, this.#began[thread] + elapsedNs);
    this.#leadInNs[thread] = leadInNs;
    this.#before[thread] = {
      ...before,
      ranNs: before.ranNs + share * (ranNs - before.ranNs),
      waitedNs: before.waitedNs + share * (waitedNs - before.waitedNs),
    };
  }

  times(): ThreadTimes[] {
    return (this.#after ?? this.#queues.counts()).map(({ ranNs, waitedNs, slept, preempted }, thread) => {
      const before = this.#before[thread];
      return {
        startNs: BigInt(Math.round(this.#began[thread]) + this.#leadInNs[thread]),
        endNs: BigInt(Math.round(this.#ended[thread])),
        cpuNs: BigInt(Math.round(ranNs - before.ranNs)),
        runDelayNs: BigInt(Math.round(waitedNs - before.waitedNs)),
        voluntarySwitches: BigInt(slept - before.slept),
        involuntarySwitches: BigInt(preempted - before.preempted),
        migrations: 0n,
      };
    });
  }
}
