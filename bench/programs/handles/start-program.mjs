/** Prints milliseconds: see start.ts. In JavaScript, so that no thread starts the type stripper. */
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const [library, what] = workerData ?? process.argv.slice(2);
const TASK = new URL('./start-task.mjs', import.meta.url).href;

if (!isMainThread) {
  const since = process.threadCpuUsage();
  await import(library);
  const { user, system } = process.threadCpuUsage(since);
  process.stdout.write(`${(user + system) / 1000}\n`);
} else if (what === 'import') {
  new Worker(new URL(import.meta.url), { workerData: [library] });
} else {
  const since = performance.now();
  const { pool, Piscina } = await import(library);
  const workers = pool ? pool({ threads: 2 }) : new Piscina({ filename: TASK, minThreads: 2, maxThreads: 2 });
  const arrivals = new Int32Array(new SharedArrayBuffer(4));
  await Promise.all([0, 1].map(() => (pool ? workers.run(arrivals, TASK) : workers.run(arrivals))));
  const elapsedMs = performance.now() - since;
  process.stdout.write(`${elapsedMs}\n`);
  await workers.close();
}
