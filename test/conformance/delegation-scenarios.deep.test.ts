/** Every scenario of delegation with every subject that it does not refuse: operations are counted, and what they come to is proved. */
import { beforeAll, expect, test } from 'vitest';
import type { Backend, Params } from '../../src/contract.ts';
import { ADD, NOTHING, WORK } from '../../src/delegation/_object.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import { discover, type FoundSubject } from '../../src/kernel/registry.ts';
import { bugsOf, plant } from '../seeded-bugs/planted.ts';
import { trialsOf } from './scenario-trials.ts';

const registry = await discover([await plant(['delegation'])]);
const scenarios = registry.scenarios.filter(({ spec }) => spec.kind === 'delegation');
const subjects = registry.ofKind('delegation');
const broken = (await bugsOf('delegation')).map(({ name }) => name);

/** One for each backend. */
const PARAMS: Readonly<Record<Backend, Params>> = {
  js: { threads: 3, operation: NOTHING, insideNs: 0, outsideNs: 0, stack: 0 },
  wasm: { threads: 2, operation: WORK, insideNs: 200, outsideNs: 100, stack: 1 },
};

const cells = scenarios.flatMap((scenario) =>
  subjects
    .filter(({ spec }) => !broken.includes(spec.name) && scenario.spec.refuses(spec, PARAMS.js) === null)
    .map((subject) => ({ scenario, subject, name: scenario.spec.name, of: subject.spec.name })),
);
const BACKENDS: readonly Backend[] = ['js', 'wasm'];
beforeAll(() => buildKernels(cells.map(({ scenario, subject }) => ({ entry: scenario.path, subject: subject.path }))));

test.for(cells)('$name counts and proves what is asked of $of', async ({ scenario, subject }) => {
  for (const backend of BACKENDS) {
    const { operations, violations } = await trialsOf(scenario, subject, backend, PARAMS[backend]);
    expect(violations, backend).toEqual([]);
    expect(operations, backend).toBeGreaterThan(0);
  }
});

test.for([
  {
    name: 'asking',
    of: 'combines-without-lock',
    operation: ADD,
    says: /operations were requested, but the object counted/,
  },
  { name: 'structure', of: 'combines-without-lock', operation: ADD, says: /than (removed|that of the removed ones)/ },
  { name: 'asking-server', of: 'answers-early', operation: NOTHING, says: /answers belonged to another request/ },
])('$name notices what is wrong with $of', async ({ name, of, operation, says }) => {
  const scenario = registry.scenario('delegation', name);
  const subject = subjects.find(({ spec }) => spec.name === of) as FoundSubject;
  const { violations } = await trialsOf(scenario, subject, 'js', { ...PARAMS.js, operation });
  expect(violations.join()).toMatch(says);
});

const UNDER = 'inside-';
const underLocks = registry.ofKind('delegation').filter(({ spec }) => spec.name.startsWith(UNDER));

test.for(underLocks.map(({ spec }) => spec))('$name keeps the object out of its lock’s words', ({ name, layout }) => {
  const lock = registry.ofKind('lock').find(({ spec }) => `${UNDER}${spec.name}` === name)?.spec;
  expect(lock?.sizeWords(0)).toBeLessThanOrEqual(layout.OBJECT);
});
