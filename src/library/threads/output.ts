import { writeSync } from 'node:fs';
import type { WriteStream } from 'node:tty';

export const STDOUT = 1;
export const STDERR = 2;

/** By file descriptor. Undefined: the file is no console. */
const consoles = new Map<number, WriteStream | undefined>();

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
  const windowsConsole = process.platform === 'win32' && consoleAt(file);
  if (windowsConsole) {
    windowsConsole.write(bytes);
    return;
  }
  for (let written = 0; written < bytes.length; )
    try {
      written += writeSync(file, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return; // nowhere to report it
    }
}

/** A Windows console reads the bytes of `writeSync` in its code page. A terminal's stream converts UTF-8, and blocks too. */
function consoleAt(file: number): WriteStream | undefined {
  if (!consoles.has(file)) {
    const tty = process.getBuiltinModule('node:tty'); // A static import would slow down the start of every thread.
    consoles.set(file, tty.isatty(file) ? new tty.WriteStream(file).unref().on('error', () => {}) : undefined);
  }
  return consoles.get(file);
}
