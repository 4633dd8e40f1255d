/** What a thread of piscina-task runs: as many steps of work as the first of the caller's words says, and the addition. */
import { workerData as words } from 'node:worker_threads';
import { work } from '../../../src/atomics/work.ts';

export { stepsForUnit } from '../../../src/atomics/unit-steps.ts';

let worked = 0; // kept, so that no compiler removes the work

export default (value) => {
  worked = work(words[0], worked); // plain: the caller writes it while it has no request
  return (value + 1) | 0;
};
