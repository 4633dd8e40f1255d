/** Measured threads load this, so it imports built-in modules only. */
import { createRequire } from 'node:module';

let bytes: number | null | undefined;

/** The system's page size, from the C library's getpagesize: 4,096 to 65,536 bytes. `null`: it cannot be called. */
export function systemPageBytes(): number | null {
  if (bytes === undefined) bytes = getPageSize();
  return bytes;
}

function getPageSize(): number | null {
  try {
    const koffi = createRequire(import.meta.url)('koffi') as typeof import('koffi');
    return koffi.load(null).func('int getpagesize()')();
  } catch {
    return null;
  }
}
