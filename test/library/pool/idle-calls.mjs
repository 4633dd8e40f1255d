/** Leaves its pool open: the process must end after its calls, and not before. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pool } from '../../../src/library/pool/pool.ts';

let worker;
process.on('worker', (started) => {
  worker = started;
});
const calls = pool({ threads: 1 }).module(`data:text/javascript,
  export const print = async (text) => console.log(await new Promise((resolve) => setTimeout(resolve, 20, text)));
  export const echo = (value) => value;`);
for (let i = 0; i < 1000; i++) await calls.run('echo', i);
await calls.run('print', 'printed');

// A thread that polls or ticks is active in each interval.
for (let before, active = -1; active !== before; ) {
  before = active;
  await sleep(150);
  active = Math.round(100 * worker.performance.eventLoopUtilization().active);
}
console.log(await calls.run('echo', true));
