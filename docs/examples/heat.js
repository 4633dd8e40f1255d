// Heat diffuses from the hot edge of a plate.
import { team } from 'crosscore';

const size = 256;
const grids = [0, 1].map(() => new Float64Array(new SharedArrayBuffer(8 * size * size)).fill(100, 0, size));
const threads = await team(new URL('./heat-steps.js', import.meta.url), { data: { grids, size } });

for (let step = 0; step < 10_000; step++) threads.for('relax', { from: 1, to: size - 1 }, step);
console.log(`mean temperature ${threads.sum('heat', size * size) / size ** 2}`);
