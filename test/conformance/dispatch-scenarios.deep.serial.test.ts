/** Every scenario of dispatch with every subject: jobs give the results of one thread, and those that do not are noticed. */
import { beforeAll, expect, test } from 'vitest';
import type { Backend, Params } from '../../src/contract.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import { discover, type FoundSubject } from '../../src/kernel/registry.ts';
import { bugsOf, plant } from '../seeded-bugs/planted.ts';
import { trialsOf } from './scenario-trials.ts';

const registry = await discover([await plant(['dispatch'])]);
const subjects = registry.ofKind('dispatch');
const broken = (await bugsOf('dispatch')).map(({ name }) => name);

const PARAMS: Readonly<Record<string, Params>> = {
  mandelbrot: { threads: 3, rows: 50 },
  units: { threads: 3, units: 100, unitNs: 1000, exponential: 1 },
  'sha-256': { threads: 3, blocks: 10 },
  histogram: { threads: 3, chunks: 10 },
  'merge-sort': { threads: 3, runs: 10 },
  'matrix-product': { threads: 3, blocks: 10 },
  takes: { threads: 3, units: 5000 },
};

const cells = registry.scenarios
  .filter(({ spec }) => spec.kind === 'dispatch')
  .flatMap((scenario) =>
    subjects
      .filter(
        ({ spec }) => !broken.includes(spec.name) && scenario.spec.refuses(spec, PARAMS[scenario.spec.name]) === null,
      )
      .map((subject) => ({ scenario, subject, name: scenario.spec.name, of: subject.spec.name })),
  );
const backendsOf = ({ spec }: FoundSubject): readonly Backend[] => spec.backends ?? ['js', 'wasm'];
beforeAll(() =>
  buildKernels(
    cells
      .filter(({ subject }) => backendsOf(subject).includes('wasm'))
      .map(({ scenario, subject }) => ({ entry: scenario.path, subject: subject.path })),
  ),
);

test.for(cells)('$name: $of gives the results of one thread', async ({ scenario, subject }) => {
  const params = PARAMS[scenario.spec.name];
  for (const backend of backendsOf(subject)) {
    const { operations, violations } = await trialsOf(scenario, subject, backend, params);
    expect(violations, backend).toEqual([]);
    expect(operations, backend).toBeGreaterThan(0);
  }
});

test.for(Object.entries(PARAMS))('%s notices a unit that is left out', async ([name, params]) => {
  const subject = subjects.find(({ spec }) => spec.name === 'shared-index-misses-the-last') as FoundSubject;
  const { violations } = await trialsOf(registry.scenario('dispatch', name), subject, 'js', params);
  expect(violations.join()).toMatch(/jobs had another result than in one thread/);
});
