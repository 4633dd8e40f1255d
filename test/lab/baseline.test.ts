import { expect, test } from 'vitest';
import ringbuf from '../../labs/ringbuf/lab.ts';
import { discover } from '../../src/kernel/registry.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';

const registry = await discover();

test.for([
  [['spsc-padded', 'post-message'], 'post-message'],
  [['spsc-padded', 'spsc-lamport'], 'spsc-padded'],
  [['spsc-lamport', 'spsc-padded'], 'spsc-lamport'],
  [['spsc-padded'], undefined],
] as const)('with --subjects %s, the baseline is %s', ([subjects, expected]) => {
  const { sections } = planRun(ringbuf, registry, syntheticTopology({ coresPerL3: 2 }), {
    effort: 'quick',
    subjects,
    backends: ['js', 'wasm'],
    threads: null,
    pin: 'cores',
    capacitySlots: 1024,
  });
  const [{ baseline, cells }] = sections;
  expect(baseline?.subject.spec.name).toBe(expected);
  expect(baseline?.backend ?? 'js').toBe('js');
  expect(new Set(cells.map(({ subject }) => subject.spec.name))).toEqual(new Set(subjects));
});
