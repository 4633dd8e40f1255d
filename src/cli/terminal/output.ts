import { once } from 'node:events';
import { survivesHangUp } from './hang-up.ts';
import { Progress } from './progress.ts';

/** Two signals within this time are one Ctrl-C, which arrives from the terminal and through npm. */
export const SAME_INTERRUPT_MS = 1000;

/** Ctrl-C, a supervisor, and a terminal that is closed, unless the output goes to a file. */
export const INTERRUPTS: readonly NodeJS.Signals[] = survivesHangUp()
  ? ['SIGINT', 'SIGTERM']
  : ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * A command's output. With `--json`, events go to stdout as NDJSON and all text goes to stderr. An interrupt and a failed
 * write to stdout end the run early through `stop`; finished results are kept. A failed write to stderr is ignored.
 */
export class Output {
  readonly progress: Progress;
  readonly #json: boolean;
  readonly #text: NodeJS.WriteStream;
  readonly #stop: AbortController;
  readonly #closed = new Set<NodeJS.WriteStream>();

  constructor(json: boolean, stop: AbortController) {
    this.#json = json;
    this.#stop = stop;
    this.#text = json ? process.stderr : process.stdout;
    this.progress = new Progress(process.stderr, json ? undefined : process.stdout);
    for (const stream of [process.stdout, process.stderr]) {
      stream.setMaxListeners(0); // each open worker pipes its output here, and listens for errors
      stream.on('error', () => this.#closed.add(stream));
    }
    process.stdout.on('error', () => stop.abort()); // runCommand reports the error, unless the pipe was closed
  }

  /** It is aborted when the run is to end early. */
  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  /** The width in characters. Some terminals report 0. */
  get columns(): number {
    return Math.max(40, this.#text.columns || 80);
  }

  /** False if the text goes to a pipe or a file. */
  get isTerminal(): boolean {
    return this.#text.isTTY === true;
  }

  get colour(): boolean {
    return this.isTerminal && !process.env.NO_COLOR && process.env.TERM !== 'dumb';
  }

  line(text = ''): void {
    if (!this.#closed.has(this.#text)) this.#text.write(`${text}\n`);
  }

  event(type: string, data: Record<string, unknown>): void {
    if (this.#json && !this.#closed.has(process.stdout)) process.stdout.write(`${JSON.stringify({ type, ...data })}\n`);
  }

  /** Runs `body` after `handleInterrupts`. */
  async interruptible<T>(body: () => Promise<T>, kept?: string): Promise<T> {
    this.handleInterrupts(kept);
    return body();
  }

  /**
   * From now on, the first interrupt stops the command gracefully and the second exits at once, also while the command
   * writes its results. `kept`: the results that are kept.
   */
  handleInterrupts(kept = 'finished cases'): void {
    let firstAt = 0;
    // A run of a series is told to stop by the series and, from a terminal, by the same Ctrl-C.
    this.#stop.signal.addEventListener('abort', () => {
      firstAt = performance.now();
    });
    const onInterrupt = () => {
      if (this.#stop.signal.aborted && performance.now() - firstAt > SAME_INTERRUPT_MS) process.exit(130);
      if (this.#stop.signal.aborted) return;
      this.progress.end();
      process.stderr.write(`Stopping; ${kept} are kept. Press Ctrl-C again to quit immediately.\n`);
      this.#stop.abort();
    };
    for (const signal of INTERRUPTS) process.on(signal, onInterrupt);
  }

  /** Waits until all output has been written. */
  async flush(): Promise<void> {
    for (const stream of [process.stdout, process.stderr])
      if (stream.writableNeedDrain && !this.#closed.has(stream)) await once(stream, 'drain').catch(() => {}); // the pipe was closed
  }
}
