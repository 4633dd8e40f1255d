/** Notices when the whole process stands still: Ctrl-Z, a frozen container, a laptop's sleep. */
import { openThreadClock } from '../../machine/threads/thread-cpu-time.ts';

const HEARTBEAT_MS = 250;
/** Beyond the time for which this thread has computed, or may have blocked in a trial. */
const MIN_PAUSE_MS = 1000;

/** Call `close` at the end. */
export class Pauses {
  readonly #trialMs: number;
  readonly #cpuNs = openThreadClock();
  readonly #heartbeat = setInterval(() => this.count(), HEARTBEAT_MS).unref();
  #last = this.#readClocks();
  #count = 0;
  #pausedMs = 0;
  #resumptions = 0;
  readonly #onResumed = (): number => this.#resumptions++;

  constructor(trialMs: number) {
    this.#trialMs = trialMs;
    process.on('SIGCONT', this.#onResumed);
  }

  /** How often a signal has resumed the process. Tools such as cpulimit stop it too briefly for the clocks to show. */
  get resumptions(): number {
    return this.#resumptions;
  }

  /** Like `performance.now()`, without the pauses. */
  now(): number {
    this.count();
    return this.#last.monotonicMs - this.#pausedMs;
  }

  close(): void {
    clearInterval(this.#heartbeat);
    process.off('SIGCONT', this.#onResumed);
  }

  /** Returns the number of pauses so far. */
  count(): number {
    const [last, now] = [this.#last, this.#readClocks()];
    this.#last = now;
    const elapsedMs = now.monotonicMs - last.monotonicMs;
    // While Linux is suspended, only the wall clock advances.
    const idleMs = Math.max(elapsedMs, now.wallMs - last.wallMs) - (now.cpuMs - last.cpuMs);
    if (idleMs > this.#trialMs + MIN_PAUSE_MS) {
      this.#count++;
      this.#pausedMs += elapsedMs;
    }
    return this.#count;
  }

  #readClocks(): { monotonicMs: number; wallMs: number; cpuMs: number } {
    return { monotonicMs: performance.now(), wallMs: Date.now(), cpuMs: (this.#cpuNs() ?? 0) / 1e6 };
  }
}
