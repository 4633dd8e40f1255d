/** `crosscore/machine`, and the option `pin` of teams and pools. Where the system cannot pin, each call has a reason. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { pool, ring, team } from 'crosscore';
import { chooseCpus, nodeOf, pinThread, placeMemory, topology } from 'crosscore/machine';

/** @type {import('crosscore/machine').Topology} */
const { cpus, numa } = topology();
/** @type {import('crosscore/machine').Cpu} */
const cpu = cpus.find(({ allowed }) => allowed);
assert.ok(Number.isInteger(cpu.id) && Number.isInteger(cpu.core));
assert.ok([cpu.l3, cpu.package, cpu.kind, cpu.numa].every((id) => id === undefined || Number.isInteger(id)));

/** @type {import('crosscore/machine').Pinning} */
const pin = chooseCpus('cores', 2);
assert.equal(pin.cpus.length, pin.reason === null ? 2 : 0);
assert.deepEqual(chooseCpus('none').cpus, []);
assert.throws(() => chooseCpus('nowhere'));

const source = `import { availableParallelism } from 'node:os'; export default () => availableParallelism();`;
const countCpus = `data:text/javascript,${encodeURIComponent(source)}`;
const before = availableParallelism();
const showsPins = process.platform === 'linux' && pin.reason === null;

/** @type {import('crosscore/machine').PinnedThread} */
const { pinned, reason, unpin } = pinThread(chooseCpus().cpus[0] ?? 0);
assert.equal(pinned, reason === null);
if (showsPins) {
  const program = "require('node:worker_threads').parentPort.postMessage(require('node:os').availableParallelism())";
  assert.deepEqual(await once(new Worker(program, { eval: true }), 'message'), [1]);
  const inheriting = pool({ threads: 1 });
  assert.equal(await inheriting.run(0, countCpus), 1);
  await inheriting.close();
}
unpin();
assert.equal(availableParallelism(), before);

const threads = await team(countCpus, { pin, threads: 2 });
if (showsPins) assert.equal(threads.sum('default', { to: 2, schedule: 'static' }), 2);
await threads.close();
assert.equal(availableParallelism(), before);

const workers = pool({ pin });
if (showsPins) assert.deepEqual(await workers.broadcast(0, countCpus, { replay: false }), [1, 1]);
await workers.close();

/** @type {import('crosscore/machine').NumaNode | undefined} */
const node = numa.find(({ memAllowed, memMB }) => memAllowed && memMB !== 0);
const numbers = ring();
numbers.push(7);
/** @type {import('crosscore/machine').MemoryPlacement} */
const placement = placeMemory(numbers, node?.id ?? 0);
if (placement.placed) assert.equal(nodeOf(numbers), node?.id ?? 0);
else assert.equal(typeof placement.reason, 'string');
assert.equal(numbers.pop(), 7);
assert.equal(typeof placeMemory(new SharedArrayBuffer(2 ** 16), 'interleave').placed, 'boolean');
