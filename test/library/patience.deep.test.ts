/** A main thread that blocks: it hears of no error in a worker, so it gives up after 10 s, which these tests wait for. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { TIMEOUT_MS } from '../timeout.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url).href;

/** What a program prints whose main thread meets a worker at a barrier, in which `code` runs first. */
async function meet(code: string): Promise<string> {
  const worker = `import('${INDEX}').then(({ open }) => {
    const step = open(process.getBuiltinModule('worker_threads').workerData);
    ${code};
    step.wait();
  })`;
  const program = `
    import { Worker } from 'node:worker_threads';
    import { barrier } from '${INDEX}';
    const step = barrier(2);
    new Worker(${JSON.stringify(worker)}, { eval: true, workerData: step }).on('error', () => {});
    try {
      step.wait();
      console.log('passed');
    } catch ({ message }) {
      console.log(message);
    }`;
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', program], { timeout: TIMEOUT_MS });
  return stdout.trim();
}

test('a main thread waits at a barrier as long as all threads are there', async () => {
  const computes = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 11_000)';
  const [late, ended, failed] = await Promise.all([computes, 'return', "throw new Error('mine')"].map(meet));
  expect(late).toBe('passed');
  expect(ended).toContain('1 of 2 threads have the barrier');
  expect(failed).toContain('no other has taken its place');
});
