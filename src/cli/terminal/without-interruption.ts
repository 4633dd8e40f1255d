import { setImmediate } from 'node:timers/promises';
import { EXIT } from './failure.ts';
import { INTERRUPTS } from './output.ts';

/**
 * Lets synchronous writes finish before an interrupt ends the process. Otherwise a temporary file would stay behind, and only
 * some files of a set would be replaced.
 */
export async function withoutInterruption(write: () => void): Promise<void> {
  const exit = (): void => process.exit(EXIT.interrupted);
  for (const signal of INTERRUPTS) process.on(signal, exit);
  try {
    write();
    // Signals are delivered in the event loop's poll phase, which surely lies between two immediates.
    await setImmediate();
    await setImmediate();
  } finally {
    for (const signal of INTERRUPTS) process.off(signal, exit);
  }
}
