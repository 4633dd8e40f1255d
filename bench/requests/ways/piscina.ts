/**
 * Piscina with its fastest options: a worker finds the next requests already posted, and no times are recorded. With many requests
 * in flight, `atomics: 'async'` is a little faster than the default, and an idle worker still runs its timers.
 */
import type { ProgramSettings, RequestWay } from '../../../src/contract.ts';
import { UNBOUNDED, WAY_FIELDS } from './_common.ts';

/** An async reply may mostly wait, so a worker must be able to start all that are in flight. */
const TASKS_PER_WORKER = 1024;

function mainSource({ workers, replyFile, packageNamed }: ProgramSettings): string {
  return `import { Piscina } from ${packageNamed('piscina')};
const workers = new Piscina({
  filename: new URL(${replyFile}, import.meta.url).href,
  name: 'reply',
  minThreads: ${workers},
  maxThreads: ${workers},
  concurrentTasksPerWorker: ${TASKS_PER_WORKER},
  atomics: 'async',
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
  limits: () => [UNBOUNDED],
} satisfies RequestWay;
