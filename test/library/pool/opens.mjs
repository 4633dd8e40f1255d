/** Takes its thread for a worker that was started by the user's program. */
import { workerData } from 'node:worker_threads';
import { open } from '../../../src/library/open.ts';

export default (item) => item;
open(workerData).push(1);
