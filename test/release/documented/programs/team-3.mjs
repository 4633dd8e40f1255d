/** What 0.8.0 promises of a team's failing loops. It has added no export. */
import assert from 'node:assert/strict';
import { team } from 'crosscore';

const source = `export function overwrite(from, to, { table }) {
    table[5000] = 2;
  }
  export const total = (from, to, { table }) => table.slice(from, to).reduce((sum, value) => sum + value, 0);`;
const steps = new URL(`data:text/javascript,${encodeURIComponent(source)}`);
const ones = () => ({ table: Array(10_000).fill(1) });
const threads = await team(steps, { data: ones(), threads: 2 });

for (let loop = 0; loop < 20; loop++) assert.equal(threads.sum('total', 10_000), 10_000);
assert.throws(() => threads.for('overwrite', 1), TypeError);
threads.setData(ones());
assert.equal(threads.sum('total', 10_000), 10_000);
await threads.close();
