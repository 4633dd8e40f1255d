/** Piscina with its fastest options: a worker finds the next requests already posted, and no times are recorded. */
import type { ProgramSettings, RequestWay } from '../../../src/contract.ts';
import { UNBOUNDED, WAY_FIELDS } from './_common.ts';

/** An async reply may mostly wait, so a worker must be able to start all that are in flight. */
const TASKS_PER_WORKER = 1024;

function mainSource({ workers, isAsync, replyFile, packageNamed }: ProgramSettings): string {
  // In Atomics.wait, an idle worker would not serve the timers and connections that an async reply keeps.
  const atomics = isAsync ? 'disabled' : 'sync';
  return `import { Piscina } from ${packageNamed('piscina')};
const workers = new Piscina({
  filename: new URL(${replyFile}, import.meta.url).href,
  name: 'reply',
  minThreads: ${workers},
  maxThreads: ${workers},
  concurrentTasksPerWorker: ${TASKS_PER_WORKER},
  atomics: '${atomics}',
  recordTiming: false,
});
workers.on('error', console.error); // a worker has crashed between two requests
export const request = (message) => workers.run(message);`;
}

export default {
  ...WAY_FIELDS,
  name: 'Piscina',
  title: 'The thread pool Piscina, with tuned options',
  useWhen: 'requests need priorities, or must be interrupted',
  mainSource,
  limits: ({ isAsync }) => [UNBOUNDED, ...(isAsync ? [] : ['An idle worker runs no timers.'])],
} satisfies RequestWay;
