/** Worker entry point. */
import { workerData } from 'node:worker_threads';
import { useSources } from '../../kernel/loader/hooks.mjs';

useSources(workerData.sources);
if (workerData.loadsUserFile) await import('../../user-modules/real-globals.ts');
export default (await import('./worker.ts')).default;
