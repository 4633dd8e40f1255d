import { writeSync } from 'node:fs';

const STDERR = 2;

/**
 * Writes a worker's stdout and stderr to the process's stderr, synchronously. Node.js would hold them back until the
 * worker's event loop turns, and stdout is reserved for results.
 */
export function logToStderr(): void {
  for (const stream of [process.stdout, process.stderr])
    stream._writev = (chunks, done) => {
      for (const { chunk, encoding } of chunks) writeAll(Buffer.from(chunk, encoding));
      done();
    };
}

function writeAll(bytes: Buffer): void {
  for (let written = 0; written < bytes.length; )
    try {
      written += writeSync(STDERR, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return; // nowhere to report it
    }
}
