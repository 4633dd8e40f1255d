/** Sends what write streams still hold when their thread exits. It blocks, because the event loop will not turn again. */
import { isExiting } from '../threads/exit.ts';
import { nowMs, perThread } from '../threads/host.ts';
import { STDERR, writeAll } from '../threads/output.ts';
import { hookProcessEvent } from '../threads/process-events.ts';
import type { Batch, Sink } from './channel-sink.ts';

/** How long stuck receivers may delay a thread's exit in all. */
const MAX_STALL_MS = 3000;
/** One stall may take this share of the time left. The rest is for what `exit` listeners write to other streams. */
const STALL_SHARE = 2 / 3;
const FIRST_SLICE_MS = 1;
/** Once slices are this long, a receiver is either slow or stuck. */
const SLOW_SLICE_MS = 64;

const state = /* @__PURE__ */ perThread('exit-flush', () => ({
  /** Only streams that hold chunks are here, so all others can be collected. */
  holders: new Set<() => Backlog>(),
  stallLeftMs: MAX_STALL_MS,
}));

/** @param lossCause - why records are left: a sentence or an error. Undefined if all were sent. */
type OnEnd = (lossCause: unknown) => void;

/** The unsent records of one stream. */
export class Backlog {
  isOver = false;
  readonly #sink: Sink;
  readonly #batch: Batch;
  readonly #onEnd: OnEnd;
  /** The lowest fill of the channel while the current record has waited. */
  #minFill = Number.POSITIVE_INFINITY;

  constructor(sink: Sink, batch: Batch, onEnd: OnEnd) {
    this.#sink = sink;
    this.#batch = batch;
    this.#onEnd = onEnd;
  }

  /** Sends until a record has waited for `timeoutMs`. Returns whether it sent any. */
  send(timeoutMs: number): boolean {
    const batch = this.#batch;
    const first = batch.sent;
    let lossCause: unknown;
    try {
      for (; batch.sent < batch.records.length; batch.sent++) {
        const outcome = this.#sink.sendBlocking(batch.records[batch.sent], timeoutMs);
        if (outcome === 'timed-out') return batch.sent > first;
        if (outcome === 'abandoned') {
          lossCause = 'The channel is full, and no other thread receives from it.';
          break;
        }
        this.#minFill = Number.POSITIVE_INFINITY;
      }
    } catch (error) {
      lossCause = error; // The channel is closed, for example. Throwing would skip the program's listeners.
    }
    this.end(lossCause);
    return batch.sent > first;
  }

  /** Returns whether the receiver has taken more messages. A slow one may need long to make room for a large record. */
  checkProgress(): boolean {
    const previous = this.#minFill;
    this.#minFill = Math.min(previous, this.#sink.fill());
    return Number.isFinite(previous) && this.#minFill < previous;
  }

  end(lossCause: unknown): void {
    this.isOver = true;
    this.#onEnd(lossCause);
  }
}

/** It stands in for the stream's `error` event, which an exiting thread cannot emit. */
export function reportLoss(cause: string): void {
  writeAll(STDERR, Buffer.from(`crosscore: A channel's write stream has lost chunks at the exit. ${cause}\n`));
  if (!Number(process.exitCode)) process.exitCode = 1;
}

export function flushAtExit(takeBacklog: () => Backlog): void {
  state.holders.add(takeBacklog);
  // The listener moves ahead of those that the program has prepended since.
  process.removeListener('exit', flushIfExiting);
  process.prependListener('exit', flushIfExiting);
  // The hook also precedes a listener that is prepended later, and the end of the threads that may still receive.
  hookProcessEvent('exit', flushIfExiting, 'first');
}

export function cancelFlushAtExit(takeBacklog: () => Backlog): void {
  state.holders.delete(takeBacklog);
}

/** Writing and closing call it too, because one of the program's `exit` listeners may still come first. */
export function flushIfExiting(): void {
  if (state.holders.size === 0 || !isExiting()) return;
  const holders = [...state.holders];
  state.holders.clear();
  flush(holders.map((takeBacklog) => takeBacklog()));
}

/** The backlogs take turns, so that stuck receivers share one timeout and cost the others no record. */
export function flush(backlogs: readonly Backlog[]): void {
  const timeoutMs = STALL_SHARE * state.stallLeftMs;
  let deadline = nowMs() + timeoutMs;
  let sliceMs = 0;
  let waiting = backlogs;
  do {
    const waitMs = Math.min(sliceMs, Math.max(0, deadline - nowMs()) / waiting.length);
    // Slices grow, because only a long wait reserves room against other senders.
    sliceMs = Math.max(FIRST_SLICE_MS, 2 * sliceMs);
    for (const backlog of waiting) {
      const hasSent = backlog.send(waitMs);
      if (hasSent) sliceMs = FIRST_SLICE_MS;
      if (hasSent || (sliceMs >= SLOW_SLICE_MS && backlog.checkProgress())) deadline = nowMs() + timeoutMs;
    }
    waiting = waiting.filter(({ isOver }) => !isOver);
    if (waiting.length === 0) return;
  } while (nowMs() < deadline);
  state.stallLeftMs -= timeoutMs;
  for (const backlog of waiting) backlog.end('The channel is full, and its receiver has stalled.');
}
