/** Entry point of a node's thread. */
import { workerData } from 'node:worker_threads';
import { useSources } from '../../kernel/loader/hooks.mjs';

useSources(workerData.sources);
await (await import('./node.ts')).default(workerData.task);
