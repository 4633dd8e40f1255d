/** The web streams that tasks return. Their chunks pass through the task's thread, which must outlive them. */
import type { Transferable } from 'node:worker_threads';
import { typeName } from '../memory/quoted.ts';

type End = ReadableStream | WritableStream;

/** It goes by the name, because the first use of the global classes loads them. */
export function isStream(entry: Transferable): boolean {
  return typeName(entry).endsWith('Stream');
}

function endsOf(stream: Transferable): End[] {
  return 'readable' in stream ? [stream.readable as End, stream.writable as End] : [stream as End];
}

/** Tells the other thread that nobody will use the stream. */
export function discard(stream: Transferable): void {
  for (const end of endsOf(stream)) ('cancel' in end ? end.cancel() : end.abort()).catch(() => {});
}

/** The pool's ends of one thread's streams, until they are closed, cancelled or have failed. */
export class OpenStreams {
  readonly #open = new Set<AbortController>();
  readonly #onFinished: () => void;

  constructor(onFinished: () => void) {
    this.#onFinished = onFinished;
  }

  get isEmpty(): boolean {
    return this.#open.size === 0;
  }

  add(stream: Transferable): void {
    // A static import would slow down the start of every thread.
    const { addAbortSignal, finished } = process.getBuiltinModule('node:stream');
    for (const end of endsOf(stream)) {
      const failure = new AbortController();
      this.#open.add(failure);
      addAbortSignal(failure.signal, end as never);
      finished(end as never, () => {
        if (this.#open.delete(failure)) this.#onFinished();
      });
    }
  }

  /** Their readers and writers would otherwise wait forever. They get an AbortError with this cause. */
  fail(cause: unknown): void {
    for (const failure of this.#open) failure.abort(cause);
    this.#open.clear();
  }
}
