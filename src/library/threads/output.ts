import { writeSync } from 'node:fs';

export const STDOUT = 1;
export const STDERR = 2;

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

export function writeAll(file: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length; )
    try {
      written += writeSync(file, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return; // nowhere to report it
    }
}
