/**
 * Jobs whose units are tasks of a thread pool: all are submitted at once, and a job ends with its last reply. As in
 * bench/dispatch/units.ts, operations are microseconds of work, whose length is calibrated in every trial.
 */
import { request } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import type { CallSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, LATE_NS, OPS, PARAM, STOP } from '../../src/lab/harness/protocol.ts';
import { stepsOnFastestThread } from './_calibration.ts';

const UNITS: i32 = PARAM;
const UNIT_NS: i32 = PARAM + 1;

export async function submitJobs(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  const units = Array.from({ length: mine[UNITS] }, (_, unit) => unit);
  words[0] = await stepsOnFastestThread(words, mine[UNIT_NS]); // plain: published by the pool's messages
  await request(words, self, 0); // a pool may start with its first request
  mine[LATE_NS] = nowNs() - beganNs; // plain: own words, as below
  // At least one job: a trial may be shorter. Ends with the job during which STOP was set.
  do {
    const replies = await Promise.all(units.map((unit) => request(words, self, unit)));
    if (replies.some((reply, unit) => reply !== unit + 1)) mine[ERRORS]++;
    mine[ITEMS]++;
  } while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  mine[OPS] = Math.round((mine[ITEMS] * units.length * mine[UNIT_NS]) / 1000);
}

export default {
  name: 'jobs',
  kind: 'call',
  title: 'Units as tasks of a thread pool',
  question: 'How much work per second do the threads of a pool finish together?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'microseconds of work',
  value: 'operations-over-time',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads of the pool' },
    units: { default: 200, what: 'units of a job', word: UNITS },
    unitNs: { default: 10_000, isWork: true, what: 'length of a unit in nanoseconds', word: UNIT_NS },
  },
  roles: () => ['submitJobs'],
  ends: () => ['producer'],
  selves: () => [0],
  refuses: ({ peer }, { units, unitNs }) => {
    if (peer?.wraps !== 'thread-pool') return 'only a thread pool has several threads';
    if (!(units >= 1 && units <= 2 ** 16)) return 'a job must have from 1 to 65,536 units';
    return unitNs >= 1 && unitNs <= 2_000_000 ? null : 'a unit must take from 1 ns to 2 ms';
  },
  sizeWords: (subject) => subject.sizeWords(),
  init: () => {},
  limits: () => ({ workNs: 1000, hasOtherThreads: true }),
  violations: ([{ errors, items }]) => (errors > 0 ? [`${errors} of ${items} jobs had a wrong reply`] : []),
} satisfies ScenarioSpec<CallSpec>;
