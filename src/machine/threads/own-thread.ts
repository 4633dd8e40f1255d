/** The calling thread's files under /proc. Measured threads read several around every slice of a trial. */
import { closeSync, openSync, readSync } from 'node:fs';

/** Reused: `readFileSync` allocates 8 KiB or more for each file of unknown size, which causes garbage collections. */
let buffer = Buffer.allocUnsafeSlow(8192);

/** `undefined` if it cannot be read. thread-self is the reading thread, also in a worker. */
export function readOwnFile(name: string): string | undefined {
  let file: number | undefined;
  try {
    file = openSync(`/proc/thread-self/${name}`, 'r');
    // The kernel returns such a file in one read if it fits.
    for (;;) {
      const bytes = readSync(file, buffer, 0, buffer.length, 0);
      if (bytes < buffer.length) return buffer.toString('latin1', 0, bytes);
      buffer = Buffer.allocUnsafeSlow(2 * buffer.length);
    }
  } catch {
    return undefined;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
