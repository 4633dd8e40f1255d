/** A pool's thread serves the streams that its tasks have returned. program-end.test.ts has those of a program that ends. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { type PoolOptions, pool } from '../../src/library/index.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url);
const STREAMS = `data:text/javascript,${encodeURIComponent(`import { setTimeout as sleep } from 'node:timers/promises';
  import { transfer } from '${INDEX}';
  const moved = (stream) => transfer({ stream }, [stream]);
  export const exit = () => process.exit(1);
  export function rows(ended) {
    process.on('exit', () => Atomics.notify(ended.fill(1), 0));
    let row = 0;
    const pull = (controller) => sleep(10).then(() => (row < 10 ? controller.enqueue(row++) : controller.close()));
    return moved(new ReadableStream({ pull }));
  }
  export function sink(total) {
    const write = (amount) => sleep(60).then(() => void (total[1] += amount));
    return moved(new WritableStream({ write, close: () => void Atomics.notify(total.fill(1, 0, 1), 0) }));
  }`)}`;

async function streamOf<Stream = ReadableStream<number>>(name: string, options: PoolOptions = {}) {
  const workers = pool({ threads: 1, ...options });
  onTestFinished(() => workers.close({ force: true }));
  const words = new Int32Array(new SharedArrayBuffer(8));
  const { stream } = (await workers.module(STREAMS).run(name, words)) as { stream: Stream };
  // pairs with the notifies in STREAMS
  return { workers, stream, words, done: () => Atomics.waitAsync(words, 0, 0).value };
}

async function countOf(stream: ReadableStream<number>): Promise<number> {
  let count = 0;
  for await (const _ of stream) count++;
  return count;
}

test.for(['close', 'idle'])('a returned stream outlasts %s, and its thread ends after it', async (ending) => {
  const { workers, stream, done } = await streamOf('rows', ending === 'idle' ? { idleTimeoutMs: 1 } : {});
  if (ending === 'close') await workers.close();
  await sleep(50);
  expect(await countOf(stream)).toBe(10);
  await done();
});

test('cancelling a returned stream lets its thread end', async () => {
  const { workers, stream, done, words } = await streamOf('rows');
  await stream.cancel();
  await workers.close();
  await done();
  expect(words[0]).toBe(1);
});

test('a returned writable stream gets its last chunks after close()', async () => {
  const { workers, stream, words, done } = await streamOf<WritableStream<number>>('sink');
  await workers.close();
  const writer = stream.getWriter();
  for (const amount of [1, 2, 3]) await writer.write(amount);
  await writer.close();
  await done();
  expect(words[1]).toBe(6);
});

test.for([
  ['force', 'ERR_CROSSCORE_CLOSED'],
  ['exit', 'ERR_CROSSCORE_THREAD_ENDED'],
])('the reader of a stream that %s cuts gets an error', async ([ending, code]) => {
  const { workers, stream } = await streamOf('rows');
  if (ending === 'force') await workers.close({ force: true });
  else await expect(workers.module(STREAMS).run('exit')).rejects.toThrow();
  await expect(countOf(stream)).rejects.toMatchObject({ cause: { code } });
});
