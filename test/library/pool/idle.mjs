/** Leaves its pool open: the process must end all the same. */
import { pool } from '../../../src/library/pool/pool.ts';

console.log(await pool({ threads: 2 }).map([1, 2, 3], new URL('work.ts', import.meta.url)));
