/** Dates reach a pool's thread and return as dates, in small values and in the rows of calls that wait. */
import assert from 'node:assert/strict';
import { pool } from 'crosscore';

const echo = 'data:text/javascript,export default (value) => value';
const rowsOf = (length) => Array.from({ length }, (_, id) => ({ id, at: new Date(id * 1000) }));
const values = [new Date(0), ...[1, 50, 500].map(rowsOf)];

const workers = pool({ threads: 1 });
assert.deepEqual(await Promise.all(values.map((value) => workers.run(value, echo))), values);
await workers.close();
