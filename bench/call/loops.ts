/**
 * One parallel loop after the other, as in a simulation. A request runs a loop of as many steps of work as its value says.
 * Operations are microseconds of work, whose length is calibrated in every trial.
 */
import { request } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import type { CallSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, LATE_NS, OPS, PARAM, STOP } from '../../src/lab/harness/protocol.ts';
import { stepsOnFastestThread } from './_calibration.ts';

const LOOP_NS: i32 = PARAM;
const PROBE_NS = 100_000;

export async function runLoops(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const beganNs = nowNs();
  const probeSteps = await stepsOnFastestThread(words, PROBE_NS);
  const steps = Math.round((probeSteps * mine[LOOP_NS]) / PROBE_NS); // plain: own words, as below
  await request(words, self, 0); // the threads may start with the first request
  mine[LATE_NS] = nowNs() - beganNs;
  do {
    if ((await request(words, self, steps)) !== steps + 1) mine[ERRORS]++;
    mine[ITEMS]++;
  } while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  mine[OPS] = Math.round((mine[ITEMS] * mine[LOOP_NS]) / 1000);
}

export default {
  name: 'loops',
  kind: 'call',
  title: 'Parallel loops',
  question: 'How much work per second do parallel loops of a given length finish?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'microseconds of work',
  value: 'operations-over-time',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that work on a loop' },
    loopNs: {
      default: 100_000,
      isWork: true,
      what: 'length of the loop on one thread in nanoseconds',
      word: LOOP_NS,
      min: 1000,
      max: 100_000_000,
    },
  },
  roles: () => ['runLoops'],
  ends: () => ['producer'],
  selves: () => [0],
  refuses: ({ runsLoops }) => (runsLoops ? null : 'it runs no loops'),
  sizeWords: (subject) => subject.sizeWords(),
  init: () => {},
  limits: () => ({ workNs: 1000, hasOtherThreads: true }),
  violations: ([{ errors, items }]) => (errors > 0 ? [`${errors} of ${items} loops had a wrong result`] : []),
} satisfies ScenarioSpec<CallSpec>;
