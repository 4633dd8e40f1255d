/** All threads do `batch` units of work each, meet at the barrier, and go on with the next phase. */

import type { BarrierSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { OPS, PARAM } from '../../src/lab/harness/protocol.ts';
import { passUntilStop, THREADS } from './_phases.ts';

const BATCH: i32 = PARAM + 1;
const UNIT_STEPS: i32 = PARAM + 2;

export function pass(words: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  const phases = passUntilStop(words, control, mine, self, batch, mine[UNIT_STEPS]);
  mine[OPS] = self === 0 ? Math.imul(phases, batch) : 0; // plain: own words, published by the worker's add to FINISHED
}

export default {
  name: 'units',
  kind: 'barrier',
  title: 'Units of work between barriers',
  question: 'What does a unit of work cost when k of them share one barrier episode?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'units',
  value: 'operations-over-time',
  rareChecks: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that synchronize', word: THREADS },
    batch: { default: 1, what: 'units of each thread per episode', word: BATCH },
    unitSteps: { default: 8, what: 'the number of multiplications in each unit of work', word: UNIT_STEPS },
  },
  roles: ({ threads }) => Array<string>(threads).fill('pass'),
  selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
  refuses: (_barrier, { batch }) => (batch >= 1 ? null : 'a phase must have at least one unit'),
  sizeWords: (barrier, { threads }) => barrier.sizeWords(threads),
  init: (barrier, words, { threads }) => barrier.init(words, threads),
  violations: (threads) => {
    const ahead = threads.reduce((sum, one) => sum + one.errors, 0);
    const isTogether = threads.every(({ items }) => items === threads[0].items);
    return [
      ...(ahead > 0 ? [`${ahead} times a thread passed before all had arrived, or a thread was ahead`] : []),
      ...(isTogether ? [] : ['the threads passed different numbers of episodes']),
    ];
  },
} satisfies ScenarioSpec<BarrierSpec>;
