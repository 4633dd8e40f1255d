/** `ring({ type })` with elements, blocks and records, copied and in place. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { Closed, open, ring } from 'crosscore';

if (isMainThread) {
  await useElements();
  await useBlocks();
  const trades = ring({ type: { id: 'u64', price: 'f64', shares: 'u32', isBuy: 'boolean' }, capacity: 4 });
  assert.throws(() => trades.push({ id: 0n, price: 1, shares: -1, isBuy: true }), RangeError);
  trades.leave();
  new Worker(new URL(import.meta.url), { workerData: trades });
  const received = [];
  for await (const batch of trades.batches()) received.push(...batch);
  assert.deepEqual(
    received,
    Array.from({ length: 20 }, (_, i) => ({ id: BigInt(i), price: i / 2, shares: i, isBuy: i % 2 === 0 })),
  );
} else {
  const trades = open(workerData);
  for (let i = 0; i < 20; i += 2) {
    trades.push({ id: BigInt(i), price: i / 2, shares: i, isBuy: true });
    Object.assign(trades.reserve(), { id: BigInt(i + 1), price: (i + 1) / 2, shares: i + 1 }); // a record starts as zeros
    trades.commit();
  }
  trades.close();
}

async function useElements() {
  /** @type {import('crosscore').TypedRing<number, Float64Array>} */
  const samples = ring({ type: Float64Array, capacity: 6 });
  assert.deepEqual([samples.type, samples.blockLength, samples.capacity], ['Float64Array', undefined, 8]);
  assert.equal(samples.tryPop(), undefined);
  assert.equal(samples.tryPush(0.5), true);
  await samples.pushAsync(1.5);
  assert.equal(samples.pushMany(Float64Array.of(2.5, 3.5)), 2);
  const run = samples.reserve();
  run[0] = 4.5;
  samples.commit(1);
  assert.equal(samples.size, 5);

  assert.equal(samples.peek()[0], 0.5);
  samples.release(0);
  assert.equal(samples.pop(), 0.5);
  assert.equal(await samples.popAsync(), 1.5);
  const into = new Float64Array(2);
  assert.equal(samples.popMany(into), 2);
  assert.deepEqual(into, Float64Array.of(2.5, 3.5));
  samples.close();
  assert.throws(() => samples.push(1), Closed);
  assert.deepEqual([...samples], [4.5]);
}

async function useBlocks() {
  /** @type {import('crosscore').TypedRingOptions<Uint8ArrayConstructor>} */
  const options = { type: Uint8Array, capacity: 2 };
  const blocks = ring({ ...options, blockLength: 4 });
  assert.equal(blocks.blockLength, 4);
  assert.equal(blocks.tryPeek(), undefined);
  assert.equal(blocks.peek(1), undefined);
  blocks.tryReserve().fill(9);
  blocks.commit(0);
  assert.equal(blocks.size, 0);

  (await blocks.reserveAsync()).fill(1);
  blocks.commit();
  assert.equal(blocks.push(Uint8Array.of(2, 2, 2, 2)), true);
  assert.equal(blocks.tryReserve(), undefined);
  assert.equal(blocks.reserve(1), undefined);
  await assert.rejects(blocks.reserveAsync({ signal: AbortSignal.abort() }), { name: 'AbortError' });

  assert.deepEqual([...(await blocks.peekAsync())], [1, 1, 1, 1]);
  blocks.release();
  assert.deepEqual(blocks.pop(), Uint8Array.of(2, 2, 2, 2));
}
