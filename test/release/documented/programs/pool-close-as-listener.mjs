/** `close` takes no arguments, so it can be a listener. */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { pool } from 'crosscore';

const double = 'data:text/javascript,export default (number) => 2 * number';
const [workers, service] = [pool({ threads: 1 }), new EventEmitter()];
service.once('stop', workers.close.bind(workers));
assert.deepEqual(await workers.map([1], double), [2]);
service.emit('stop', 'SIGTERM');
await assert.rejects(workers.map([1], double), /closed/);
