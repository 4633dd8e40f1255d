/** A new thread repeats the newest set-up, a task may be a promise of its function, and a team can be closed with force. */
import assert from 'node:assert/strict';
import { pool, team } from 'crosscore';

const source = `let factor = 1;
  export const configure = (value) => void (factor *= value);
  export const exit = () => process.exit();
  export default Promise.resolve((value) => factor * value);`;
const url = `data:text/javascript,${encodeURIComponent(source)}`;
const workers = pool({ threads: 1 });
const tasks = workers.module(url);
for (const factor of [2, 3]) await tasks.broadcast('configure', factor, { replay: 'latest' });
await assert.rejects(tasks.run('exit', null));
assert.equal(await workers.run(5, url), 15);
await workers.close();

const threads = await team('data:text/javascript,export const count = (from, to) => to - from', {
  closeTimeoutMs: 1000,
});
assert.equal(threads.sum('count', 10), 10);
await threads.close({ force: true });
