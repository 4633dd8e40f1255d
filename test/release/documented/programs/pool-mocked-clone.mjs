/** A pool passes dates although a test has replaced the global `structuredClone`. */
import assert from 'node:assert/strict';
import { pool } from 'crosscore';

globalThis.structuredClone = (value) => JSON.parse(JSON.stringify(value));

const echo = 'data:text/javascript,export default (value) => value';
const values = [new Date(0), { id: 1, at: new Date(1000) }];

const workers = pool({ threads: 1 });
for (const value of values) assert.deepEqual(await workers.run(value, echo), value);
await workers.close();
