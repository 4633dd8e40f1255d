/** Requests may wait for so long, unless a single one takes half as long. A trial must wait for all of them at its end. */
const MAX_BACKLOG_MS = 50;

/** How many requests may be in flight. It grows while replies are prompt, so that slow ones cannot pile up for minutes. */
export class Window {
  size: number;
  shortestMs = Number.POSITIVE_INFINITY;
  readonly #minSize: number;
  readonly #maxSize: number;

  /** Each worker may always have a request in progress and another waiting. */
  constructor(workers: number, maxSize: number) {
    this.#minSize = Math.min(2 * workers, maxSize);
    this.#maxSize = maxSize;
    this.size = this.#minSize;
  }

  /** It grows only while it is in use. @param inFlight - including the request that has just been answered. */
  onReply(roundTripMs: number, inFlight: number): void {
    this.shortestMs = Math.min(this.shortestMs, roundTripMs);
    const isPrompt = roundTripMs <= Math.max(MAX_BACKLOG_MS, 2 * this.shortestMs);
    if (!isPrompt) this.size = Math.max(this.#minSize, this.size - 1);
    else if (2 * inFlight >= this.size) this.size = Math.min(this.#maxSize, this.size + 1);
  }
}
