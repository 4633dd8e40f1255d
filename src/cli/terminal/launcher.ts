import { join } from 'node:path';
import { PROJECT } from '../../io/paths.mjs';

/** The file that starts a command in a process of its own: `node LAUNCHER lab ringbuf`. */
export const LAUNCHER: string = join(PROJECT, 'src/cli/crosscore.mjs');
