/** A team's `collect`, data for one loop, `setData` beside pending loops, and pins within a quota. */
import assert from 'node:assert/strict';
import { availableParallelism } from 'node:os';
import { team } from 'crosscore';
import { chooseCpus } from 'crosscore/machine';

const source = `export const shout = (from, to, { words }, times = 1) => words.slice(from, to).map((word) => word + '!'.repeat(times));
  export const letters = (from, to, { words }) => words.slice(from, to).join('').length;
  export function overwrite(from, to, { words }) {
    words[from] = 'other';
  }`;
const steps = new URL(`data:text/javascript,${encodeURIComponent(source)}`);
const threads = await team(steps, { data: { words: ['a', 'bb', 'ccc'] }, threads: 2 });

assert.deepEqual(threads.collect('shout', { to: 3, grain: 2 }), [['a!', 'bb!'], ['ccc!']]);
assert.deepEqual((await threads.collectAsync('shout', 3, 2)).flat(), ['a!!', 'bb!!', 'ccc!!']);

/** @type {import('crosscore').LoopOptions<{ words: string[] }>} */
const own = { to: 1, data: { words: ['seven'] } };
assert.equal(threads.sum('letters', own), 5);
assert.equal(threads.sum('letters', 3), 6);

const pending = [threads.sumAsync('letters', 3), threads.sumAsync('letters', own)];
threads.setData({ words: ['x', 'y', 'z'] });
assert.deepEqual(await Promise.all([...pending, threads.sumAsync('letters', 3)]), [6, 5, 3]);

const aborted = { ...own, signal: AbortSignal.abort() };
await assert.rejects(threads.collectAsync('shout', aborted), { name: 'AbortError' });
assert.throws(() => threads.for('overwrite', own), TypeError);
await threads.close();

const { cpus, reason } = chooseCpus('cores', 'quota');
assert.equal(cpus.length > 0, reason === null);
assert.ok(cpus.length <= availableParallelism() + 1); // a quota may be rounded up
