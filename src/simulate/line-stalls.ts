import type { WindowObserver } from './steady-state.ts';

/** For each cache line: how often threads received it in the measured part of a trial, and how long they stalled. */
export class LineStalls implements WindowObserver {
  readonly transfers: Int32Array;
  readonly stalledNs: Float64Array;
  /** By thread. */
  readonly #requestedAt: Float64Array;
  #closedAt = Number.POSITIVE_INFINITY;

  constructor(lines: number, threads: number) {
    this.transfers = new Int32Array(lines);
    this.stalledNs = new Float64Array(lines);
    this.#requestedAt = new Float64Array(threads);
  }

  open(now: number): void {
    this.transfers.fill(0);
    this.stalledNs.fill(0);
    this.#requestedAt.fill(now);
    this.#closedAt = Number.POSITIVE_INFINITY;
  }

  close(now: number): void {
    this.#closedAt = now;
  }

  request(thread: number, now: number): void {
    this.#requestedAt[thread] = now;
  }

  receive(thread: number, line: number, at: number): void {
    if (at <= this.#closedAt) this.transfers[line]++;
    this.stalledNs[line] += Math.max(0, Math.min(at, this.#closedAt) - this.#requestedAt[thread]);
  }
}
