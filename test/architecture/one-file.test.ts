/** A ring is one file: dropped into a folder of the user's own, it is everywhere that the project's rings are. */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { renderCatalogue } from '../../scripts/sync/catalogue.ts';
import { examine } from '../../src/check/examine.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import { discover, subjectAt } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { subjectsUnderTest } from '../conformance/subjects.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';

test('the registry finds it, the catalogue describes it and the lab plans it in both backends', async () => {
  const folder = temporaryFolder({ 'my-ring.ts': tinyRing() });
  const registry = await discover([folder]);
  expect(registry.ofKind('ring').map(({ spec }) => spec.name)).toContain('my-ring');

  const catalogue = renderCatalogue(registry.subjects);
  expect(catalogue).toContain('my-ring');
  expect(catalogue).toContain('A ring of my own');
  expect(renderCatalogue((await discover()).subjects)).not.toContain('my-ring');

  const lab = (await findLabs()).get('ringbuf');
  if (!lab) throw new Error('Expected a lab ringbuf, found none.');
  const choice = {
    effort: 'default',
    subjects: null,
    backends: ['js', 'wasm'],
    threads: null,
    pin: 'none',
    capacitySlots: 64,
  } as const;
  const plan = planRun(lab, registry, readTopology(), choice);
  const cells = plan.cells.filter(({ subject }) => subject.spec.name === 'my-ring');
  expect(cells.map(({ scenario, backend }) => `${scenario.spec.name} ${backend}`)).toEqual([
    'throughput js',
    'throughput wasm',
  ]);
});

test('the conformance suites find it', async () => {
  vi.stubEnv('ALSO', temporaryFolder({ 'my-ring.ts': tinyRing() }));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await subjectsUnderTest('ring')).map(({ spec }) => spec.name)).toContain('my-ring');
});

test('the explorer has programs for it, and it is right in all their interleavings', async () => {
  const folder = temporaryFolder({ 'my-ring.ts': tinyRing() });
  const plans = await programsFor(await subjectAt(join(folder, 'my-ring.ts')));
  const quick = typeof plans === 'string' ? [] : plans.filter(({ tier }) => tier === 'quick');
  expect(quick.map(({ program }) => program.name)).toContain('2 pushes, 2 pops');
  for (const plan of quick) expect(examine(plan, { seed: 1 }).complaint, plan.program.name).toBe(null);
});
