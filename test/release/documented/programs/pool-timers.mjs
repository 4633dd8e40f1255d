/** `close()` lets a thread finish its timers. */
import assert from 'node:assert/strict';
import { pool } from 'crosscore';

const source = 'export default (flag) => void setTimeout(() => Atomics.store(flag, 0, 1), 50);';
const flag = new Int32Array(new SharedArrayBuffer(4));
const workers = pool({ threads: 1 });
await workers.run(flag, `data:text/javascript,${encodeURIComponent(source)}`);
/** @type {import('crosscore').CloseOptions} */
const options = { force: false };
await workers.close(options);
assert.equal(Atomics.load(flag, 0), 1);
