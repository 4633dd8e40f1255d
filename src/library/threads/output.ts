import { writeSync } from 'node:fs';
import type { Writable } from 'node:stream';
import { setImmediate } from 'node:timers';
import { MessagePort } from 'node:worker_threads';

export const STDOUT = 1;
export const STDERR = 2;

type Write = Parameters<NonNullable<Writable['_writev']>>;

/**
 * Makes a worker's stdout and stderr synchronous. Node.js would hold them back until the event loops of the worker and of
 * its parent turn.
 *
 * @param stdout - the file descriptor that gets its stdout.
 */
export function writeOutputDirectly(stdout: number): void {
  for (const stream of [process.stdout, process.stderr])
    stream._writev = (chunks, done) => {
      for (const { chunk, encoding } of chunks)
        writeAll(stream === process.stdout ? stdout : STDERR, Buffer.from(chunk, encoding));
      done();
    };
}

/**
 * Returns a function to call once this worker's parent has stopped its event loop. That function makes the output
 * synchronous, and repeats the writes that the parent has missed.
 */
export function watchForwardedOutput(): () => void {
  const unconfirmed = new Map<Writable, Write>();
  for (const stream of [process.stdout, process.stderr]) {
    const forward = stream._writev!.bind(stream);
    stream._writev = (chunks, done) => {
      unconfirmed.set(stream, [chunks, done]);
      forward(chunks, (error) => unconfirmed.delete(stream) && done(error));
    };
  }
  function repeatUnconfirmed(): void {
    for (const [stream, write] of unconfirmed) {
      unconfirmed.delete(stream);
      stream._writev!(...write);
      // Node.js keeps the thread alive through the stream's port until the parent confirms the write.
      for (const key of Object.getOwnPropertySymbols(stream)) {
        const member: unknown = Reflect.get(stream, key);
        if (member instanceof MessagePort) member.unref();
      }
    }
  }
  return () => {
    writeOutputDirectly(STDOUT);
    // The parent's last confirmations are already in the port, and arrive within one whole turn of the event loop.
    if (unconfirmed.size > 0) setImmediate(() => setImmediate(repeatUnconfirmed));
  };
}

export function writeAll(file: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length; )
    try {
      written += writeSync(file, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return; // nowhere to report it
    }
}
