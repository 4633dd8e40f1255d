import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { TIMEOUT_MS } from '../timeout.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url).href;

test('a wait that no thread can end any more is an error, and all others keep the process alive', () => {
  const program = `
    import { Worker } from 'node:worker_threads';
    import { setTimeout } from 'node:timers/promises';
    import { mutex, ring } from '${INDEX}';
    const numbers = ring();
    const push = "import('${INDEX}').then(({ open }) => open(process.getBuiltinModule('worker_threads').workerData).push(7))";
    new Worker(push, { eval: true, workerData: numbers });
    console.log(await numbers.popAsync());
    new Worker('setTimeout(() => ' + push + ', 100)', { eval: true, workerData: numbers }).unref();
    console.log(await numbers.popAsync());
    for (let i = 0; i < 2; i++) {
      const worker = new Worker(push + '; setInterval(() => {}, 1000)', { eval: true, workerData: numbers });
      console.log(await numbers.popAsync());
      await worker.terminate(); // makes room for the next producer, and is not waited for
    }
    console.log(await numbers.popAsync().catch(({ message }) => message.includes('close()')));
    console.log(await numbers.popAsync({ signal: AbortSignal.timeout(20) }).catch(({ name }) => name));
    const lock = mutex();
    lock.runAsync(() => setTimeout(20));
    await lock.lockAsync();
    console.log('locked');`;
  const output = execFileSync(process.execPath, ['-e', program], { encoding: 'utf8', timeout: TIMEOUT_MS });
  expect(output.trim().split('\n')).toEqual(['7', '7', '7', '7', 'true', 'TimeoutError', 'locked']);
});
