import { Worker, type WorkerOptions } from 'node:worker_threads';
import { moduleUrl } from '../io/paths.mjs';

const START = new URL('./entry-worker.ts', import.meta.url);

/** Starts one of crosscore's modules in a worker, where it keeps the original globals whatever a user's file replaces. */
export function startThread(entry: URL, options: WorkerOptions): Worker {
  const workerData = { ...options.workerData, entry: moduleUrl(entry).href };
  return new Worker(moduleUrl(START), { ...options, workerData });
}
