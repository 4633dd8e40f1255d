/** Programs that need flags of V8: typed-ring-flags.slow.test.ts. */
import assert from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import { GCProfiler, getHeapSpaceStatistics } from 'node:v8';
import { open, ring } from '../../src/library/index.ts';

const ALL = {
  on: 'boolean',
  a: 'i8',
  '"]; throw 1; //': 'u16',
  b: 'u64',
  c: 'f32',
  d: 'u8',
  e: 'i16',
  f: 'f64',
  g: 'i32',
  h: 'u32',
  i: 'i64',
} as const;

export function allFieldTypes(): void {
  const records = ring({ type: ALL, capacity: 4 });
  const sent = [1, 2, 3].map((n) => ({
    on: n === 2,
    a: -n,
    '"]; throw 1; //': 2 ** 16 - n,
    b: 2n ** 64n - BigInt(n),
    c: n / 4,
    d: 256 - n,
    e: -300 * n,
    f: n / 7,
    g: -70_000 * n,
    h: 2 ** 32 - n,
    i: -BigInt(n),
  }));
  records.pushMany(sent.slice(0, 2));
  Object.assign(records.reserve(), sent[2]);
  records.commit();
  assert.throws(() => records.push({ ...sent[0], d: 256 }), RangeError);
  assert.deepEqual({ ...records.peek() }, sent[0]);
  records.release(0);
  records.close();
  assert.deepEqual([...records], sent);
}

export async function withoutGeneratedCode(): Promise<void> {
  assert.throws(() => new Function(''), EvalError);
  allFieldTypes();
  const points = ring({ type: { x: 'u8', y: 'u8' }, capacity: 2 });
  for (const point = { y: 9, x: 0 }; point.x < 4; point.x++) void points.pushAsync(point);
  for (let x = 0; x < 4; x++) assert.deepEqual(await points.popAsync(), { x, y: 9 });
}

export async function droppedHandle(): Promise<void> {
  const sent = structuredClone(ring({ type: { x: 'f64' } }));
  const isAlive = async (): Promise<boolean> => {
    const handle = new WeakRef(open(sent));
    await turn();
    globalThis.gc!();
    return handle.deref() !== undefined;
  };
  open(sent).reserve().x = 1;
  assert.ok(await isAlive());
  open(sent).commit();
  assert.equal(open(sent).peek()?.x, 1);
  assert.ok(await isAlive());
  open(sent).release();
  assert.ok(!(await isAlive()));
}

const CALLS = 10_000;

const youngBytes = () => getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')!.space_used_size;

/** The fewest bytes that a call allocates in any round: the first rounds run before V8 has optimized it. */
function bytesPerCall(call: (i: number) => void): number {
  let fewest = Number.POSITIVE_INFINITY;
  for (let round = 0; round < 100 && fewest >= 1; round++) {
    const profiler = new GCProfiler();
    profiler.start();
    const before = youngBytes();
    for (let i = 0; i < CALLS; i++) call(i);
    const bytes = youngBytes() - before;
    // A garbage collection can free just as much as the round has allocated.
    if (profiler.stop().statistics.length === 0) fewest = Math.min(fewest, bytes / CALLS);
  }
  return fewest;
}

export function steadyState(): void {
  const sum = new Float64Array(1);
  const blocks = ring({ type: Float32Array, blockLength: 128, capacity: 8 });
  const samples = ring({ type: Float32Array, capacity: 256 });
  const records = ring({ type: { id: 'u32', x: 'f64', y: 'f32', kind: 'u8', port: 'i16', on: 'boolean' } });
  const [block, odd] = [new Float32Array(128), new Float32Array(99)];
  const record = { id: 1, x: 0.1, y: 0.5, kind: 2, port: 3, on: true };
  const calls: Record<string, (i: number) => void> = {
    'blocks in place'(i) {
      blocks.reserve()[0] = i / 7;
      blocks.commit();
      sum[0] += blocks.peek()![0];
      blocks.release();
    },
    'copied blocks'() {
      blocks.push(block);
      blocks.popMany(block);
    },
    'batches of elements'() {
      samples.pushMany(odd);
      samples.popMany(block);
    },
    'records in place'(i) {
      const slot = records.reserve();
      slot.id = i;
      slot.x = i / 7;
      records.commit();
      sum[0] += records.peek()!.x;
      records.release();
    },
    'slots of two rings at once'() {
      records.push(record);
      records.peek();
      blocks.reserve();
      records.release();
      blocks.commit(0);
    },
    'pushed records'() {
      records.push(record);
      sum[0] += records.peek()!.y;
      records.release();
    },
  };
  for (const [name, call] of Object.entries(calls)) {
    const bytes = bytesPerCall(call);
    assert.ok(bytes < 1, `${name}: ${bytes} bytes per call`);
  }
  const copies = bytesPerCall(() => void (blocks.push(block) && blocks.pop()));
  assert.ok(copies > 16, 'the measurement misses allocations');
}
