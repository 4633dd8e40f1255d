/**
 * An open loop without a queue: each thread polls the clock, and records how late it notices each tick of a schedule. Only
 * the machine can delay it. The idea is that of JLBH's OS jitter probe.
 */
import { nowNs } from '../../atomics/clock.ts';
import type { ScenarioSpec, Words } from '../../contract.ts';
import { DURATION_US, SAMPLES, SAMPLES_CAPACITY, SAMPLES_TAKEN } from '../harness/protocol.ts';

const PERIOD_US = 10;

export function poll(_unused: Words, control: Words, mine: Words): void {
  // plain: constant during a trial; the others are own words, published by the worker's add to FINISHED
  const ticks = Math.min(SAMPLES_CAPACITY, Math.ceil(control[DURATION_US] / PERIOD_US));
  mine.fill(0, SAMPLES, SAMPLES + ticks); // no page fault may count as jitter
  mine[SAMPLES_TAKEN] = ticks;
  const startNs = nowNs();
  for (let tick = 0; tick < ticks; tick++) mine[SAMPLES + tick] = lateness((startNs + 1000 * PERIOD_US * tick) | 0);
}

function lateness(dueNs: number): number {
  for (;;) {
    const lateNs = (nowNs() - dueNs) | 0;
    if (lateNs >= 0) return lateNs;
  }
}

export default {
  name: 'jitter',
  kind: 'ring',
  title: 'The machine’s jitter',
  question: 'How late is a thread that only polls the clock?',
  metric: { name: 'latency', unit: 'ns', better: 'lower' },
  operations: 'ticks',
  value: 'median-sample',
  endsItself: true,
  instances: 1,
  params: {},
  roles: ({ threads }) => Array<string>(threads).fill('poll'),
  selves: ({ threads }) => Array<number>(threads).fill(0),
  refuses: () => null,
  sizeWords: () => 1,
  init() {},
  violations: () => [],
} satisfies ScenarioSpec;
