/** Has no `if (isMainThread)`: each of its threads would start others. */
import { pool } from '../../../src/library/pool/pool.ts';

export default (item) => item;
await pool({ threads: 1 }).map([1], import.meta.url);
