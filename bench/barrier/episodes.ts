/** All threads pass one barrier repeatedly, as fast as they can or with work of known length between episodes. */

import { stepsFor } from '../../src/atomics/steps-for.ts';
import type { BarrierSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { OPS, PARAM } from '../../src/lab/harness/protocol.ts';
import { passUntilStop, THREADS } from './_phases.ts';

const WORK_NS: i32 = PARAM + 1;

export function pass(words: Words, control: Words, mine: Words, self: i32): void {
  const episodes = passUntilStop(words, control, mine, self, 1, stepsFor(mine[WORK_NS])); // plain: own words
  mine[OPS] = self === 0 ? episodes : 0; // plain: own words, published by the worker's add to FINISHED
}

export default {
  name: 'episodes',
  kind: 'barrier',
  title: 'Repeated barrier episodes',
  question: 'How long does a barrier episode take?',
  metric: { name: 'episode', unit: 'ns', better: 'lower' },
  operations: 'episodes',
  value: 'operations-over-time',
  rareChecks: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that synchronize', word: THREADS },
    workNs: { default: 0, isWork: true, what: 'nanoseconds of work between episodes', word: WORK_NS },
  },
  roles: ({ threads }) => Array<string>(threads).fill('pass'),
  selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
  refuses: (_barrier, { workNs }) => (workNs > 250_000 ? 'work must take at most 250 µs' : null),
  sizeWords: (barrier, { threads }) => barrier.sizeWords(threads),
  init: (barrier, words, { threads }) => barrier.init(words, threads),
  limits: ({ threads, workNs }) => ({ workNs: threads * workNs, serialNs: workNs }),
  violations: (threads) => {
    const ahead = threads.reduce((sum, one) => sum + one.errors, 0);
    const passed = threads.map((one) => one.items);
    return [
      ...(ahead > 0 ? [`${ahead} times a thread passed before all had arrived, or a thread was ahead`] : []),
      ...(passed.some((count) => count !== passed[0])
        ? [
            `threads passed between ${Math.min(...passed)} and ${Math.max(...passed)} episodes, but all must pass the same number`,
          ]
        : []),
    ];
  },
} satisfies ScenarioSpec<BarrierSpec>;
