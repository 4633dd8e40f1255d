/** Callers from JavaScript may pass any number as a timeout, not only an i32. */
import { once } from 'node:events';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { createShared } from '../../src/arena.ts';
import { discover } from '../../src/kernel/registry.ts';

const timed = (await discover()).ofKind('lock').filter(({ spec }) => spec.lockFor);
const cases = timed.flatMap(({ spec, path }) =>
  [3_600_000_000, Number.POSITIVE_INFINITY].map((timeoutUs) => [spec.name, timeoutUs, spec, path] as const),
);

test.for(cases)('%s keeps waiting for %d µs after an early wake-up', async ([, timeoutUs, spec, path]) => {
  const words = createShared(spec, 2);
  spec.lock(words, 0);
  const code = `const { parentPort, workerData } = require('node:worker_threads');
    import(workerData.url).then(({ lockFor }) => parentPort.postMessage(lockFor(workerData.words, 1, workerData.timeoutUs)));`;
  const workerData = { url: pathToFileURL(path).href, words, timeoutUs };
  const worker = new Worker(code, { eval: true, workerData, execArgv: ['--no-warnings'] });
  onTestFinished(async () => void (await worker.terminate()));
  const answer = once(worker, 'message');
  // Woken twice: it went back to sleep after the first time. A thread that has given up has answered.
  let woken = 0;
  for (let answered = false; woken < 2 && !answered; ) {
    for (const index of words.keys()) woken += Atomics.notify(words, index, 1);
    answered = await Promise.race([answer.then(() => true), new Promise<false>((no) => setTimeout(no, 2, false))]);
  }
  spec.unlock(words, 0);
  expect({ woken, answer: await answer }).toEqual({ woken: 2, answer: [true] });
});
