import { join } from 'node:path';
import { sourcePath } from '../../io/paths.mjs';

/** The path of a file in `drivers`. */
export function driver(name: string): string {
  return join(sourcePath(import.meta.dirname), 'drivers', `${name}.ts`);
}
