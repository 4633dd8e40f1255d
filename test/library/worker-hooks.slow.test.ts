/** What the package observes of workers, and that programs do not notice it. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { barrier, channel, semaphore } from '../../src/library/index.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const INDEX = JSON.stringify(new URL('../../src/library/index.ts', import.meta.url).href);
const OPENING = `
  import { parentPort, workerData } from 'node:worker_threads';
  import { open } from ${INDEX};
  const shared = open(workerData);`;

const moduleOf = (code: string): URL => new URL(`data:text/javascript,${encodeURIComponent(code)}`);

test("a subclass's postMessage and spies on the prototype work as without the package", async () => {
  channel(); // from now on, postMessage is observed
  class Answering extends Worker {
    override postMessage(question: number): Promise<unknown[]> {
      super.postMessage(question);
      return once(this, 'message');
    }
  }
  const worker = new Answering(
    moduleOf(
      "import { parentPort as port } from 'node:worker_threads'; port.once('message', (n) => port.postMessage(n * n));",
    ),
  );
  const [post, emit] = [vi.spyOn(Worker.prototype, 'postMessage'), vi.spyOn(Answering.prototype, 'emit')];
  onTestFinished(() => void vi.restoreAllMocks());
  expect(await worker.postMessage(3)).toEqual([9]);
  expect(post).toHaveBeenCalledExactlyOnceWith(3);
  expect(emit).toHaveBeenCalledWith('message', 9);
  expect(Object.keys(worker).filter((key) => key === 'emit' || key === 'postMessage')).toEqual([]);
});

test('a worker that runs out of heap has failed, for a barrier and for requireClose', async () => {
  const shared = { step: barrier(2, { replacementTimeoutMs: 0 }), rows: channel({ requireClose: true }) };
  const worker = new Worker(moduleOf(`${OPENING} for (let list; ; ) globalThis.list = list = { list, shared };`), {
    workerData: shared,
    resourceLimits: { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 2 },
  });
  expect(await once(worker, 'error')).toMatchObject([{ code: 'ERR_WORKER_OUT_OF_MEMORY' }]);
  const ended = { code: 'ERR_CROSSCORE_THREAD_ENDED' };
  await expect(shared.rows.receiveAsync()).rejects.toMatchObject(ended);
  await expect(shared.step.waitAsync()).rejects.toMatchObject(ended);
});

test("the messages of node --watch do not keep a crashed worker's permit in use", async () => {
  const permits = semaphore(1);
  const code = `${OPENING}
    for (const key of ['watch:import', 'watch:require']) parentPort.postMessage({ [key]: ['module.js'] });
    shared.acquire();
    process.exit(1);`;
  await once(new Worker(moduleOf(code), { workerData: permits }), 'exit');
  await expect.poll(() => permits.available, { timeout: TIMEOUT_MS }).toBe(1);
});
