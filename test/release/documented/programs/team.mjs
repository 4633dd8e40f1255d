/** A team's loops, reductions, data and errors. */
import assert from 'node:assert/strict';
import { channel, mutex, team } from 'crosscore';

const source = `import { open } from ${JSON.stringify(import.meta.resolve('crosscore'))};
  export function scale(from, to, { values, weights }, factor = 1) {
    for (let i = from; i < to; i++) values[i] = factor * weights[i % weights.length];
  }
  export const total = (from, to, { values }) => values.subarray(from, to).reduce((a, b) => a + b, 0);
  export const largest = (from, to, { values }) => Math.max(...values.subarray(from, to));
  export const lookUp = (from, to, { prices }) => (to - from) * prices.get('tea');
  export function fail() {
    throw Object.assign(new RangeError('too hot'), { code: 'HOT' });
  }
  export function report(from, to, data) {
    const { found, lock, values } = open(data);
    for (let i = from; i < to; i++) {
      lock.run(() => values[0]++);
      found.send(i);
    }
  }`;
const steps = new URL(`data:text/javascript,${encodeURIComponent(source)}`);
const values = new Float64Array(new SharedArrayBuffer(8 * 100));
const weights = [1, 2];

/** @type {import('crosscore').TeamOptions} */
const options = { data: { values, weights }, threads: 2, resourceLimits: { maxOldGenerationSizeMb: 128 } };
/** @type {import('crosscore').Team} */
const threads = await team(steps, options);
assert.equal(threads.threads, 2);

weights[0] = 100; // the team has a copy
threads.for('scale', 100);
assert.equal(threads.sum('total', 100), 150);
/** @type {import('crosscore').LoopOptions} */
const half = { from: 50, to: 100, grain: 10, schedule: 'static' };
threads.for('scale', half, 3);
assert.equal(threads.reduce('largest', half, Math.max, -Infinity), 6);

/** @type {import('crosscore').AsyncLoopOptions} */
const all = { to: 100, signal: new AbortController().signal };
const pending = [
  threads.forAsync('scale', all, 2),
  threads.sumAsync('total', all),
  threads.reduceAsync('largest', 100, Math.max, 0),
];
assert.throws(() => threads.for('scale', 1), { code: 'ERR_CROSSCORE_INVALID_STATE' });
assert.deepEqual(await Promise.all(pending), [undefined, 300, 4]);
await assert.rejects(threads.forAsync('scale', { to: 1, signal: AbortSignal.abort() }), { name: 'AbortError' });

assert.throws(() => threads.for('fail', 10), { name: 'RangeError', code: 'HOT' });
assert.throws(() => threads.setData({ values: new Float64Array(1) }), TypeError);
threads.setData({ prices: new Map([['tea', 3]]) });
assert.equal(threads.sum('lookUp', 10), 30);

// An async loop may send more than the channel holds while the caller receives.
const found = channel({ producers: 2, capacity: 256 });
threads.setData({ found, lock: mutex(), values: values.fill(0) });
const reporting = threads.forAsync('report', 1000).then(() => found.close());
let sum = 0;
for await (const index of found) sum += Number(index);
await reporting;
assert.deepEqual([sum, values[0]], [499_500, 1000]);

await threads.close();
await threads[Symbol.asyncDispose]();
assert.throws(() => threads.for('scale', 1), { code: 'ERR_CROSSCORE_CLOSED' });
