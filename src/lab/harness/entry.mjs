/** Worker entry point. */
import { workerData } from 'node:worker_threads';
import { useSources } from '../../kernel/loader/hooks.mjs';

useSources(workerData);
export default (await import('./worker.ts')).default;
