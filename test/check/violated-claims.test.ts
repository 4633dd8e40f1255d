import { expect, test } from 'vitest';
import type { Planned } from '../../src/check/plan.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import { examineClaims } from '../../src/check/violated-claims.ts';
import { discover } from '../../src/kernel/registry.ts';

const { subjects } = await discover();

/** Returns the first complaint about an algorithm whose descriptor has these fields. */
async function complaintWith(name: string, fields: object): Promise<string | undefined> {
  const found = subjects.find(({ spec }) => spec.name === name)!;
  const subject = { ...found, spec: { ...found.spec, ...fields } };
  for (const planned of (await programsFor(subject)) as Planned[]) {
    if (planned.tier !== 'quick') continue;
    const { complaint, exploration } = await examineClaims(subject, planned, { seed: 1 });
    // The screen shows the failure's sentence if there is one.
    if (complaint !== null) return exploration.failure?.sentence ?? complaint;
  }
}

test.for([
  ['spsc-lamport', { producers: 'many' }, "producers: 'many'"],
  ['spsc-lamport', { consumers: 'many' }, "consumers: 'many'"],
  ['spsc-lamport', { overflow: 'overwrite' }, "overflow: 'overwrite'"],
  ['mpmc-mutex', { delivery: 'all' }, "delivery: 'all'"],
  ['mpmc-vyukov', { refusals: 'exact' }, "refusals: 'exact'"],
  ['tas', { detects: 'owner' }, "detects: 'owner'"],
  ['striped', { reads: 'linearizable' }, "reads: 'linearizable'"],
] as const)('%s with %o is told which field it violates, and no other', async ([name, fields, entry]) => {
  expect(await complaintWith(name, fields)).toContain(`This violates ${entry} in the descriptor.`);
});

test.for([
  ['updates', 'lossy', 'exact'],
  ['values', 'torn', 'whole'],
  ['sharedBy', 1, 'many'],
])('a control that hides its %s is told so', async ([field, declared, claimed]) => {
  const { spec } = subjects.find(({ spec }) => Reflect.get(spec, field) === declared)!;
  expect(await complaintWith(spec.name, { [field]: claimed })).toContain(`violates ${field}: '${claimed}' in`);
});

test('the programs in which threads must fall asleep name the field that promises it', async () => {
  const latch = subjects.find(({ spec }) => spec.kind === 'latch')!;
  const plans = (await programsFor(latch)) as Planned[];
  expect(plans.find(({ expects }) => expects.includes('deadlock'))?.claim).toMatch(/^waiting: '/);
});

test('a failure that no field explains names none', async () => {
  const { init } = subjects.find(({ spec }) => spec.name === 'spsc-lamport')!.spec as {
    init(...args: unknown[]): void;
  };
  const tooSmall = (words: Int32Array) => init(words, 1, 1);
  const complaint = await complaintWith('spsc-lamport', { init: tooSmall });
  expect(complaint).toBeDefined();
  expect(complaint).not.toContain('descriptor');
});
