/** Model-checks every subject with its quick programs. `npm run explore` runs all programs. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examine } from '../../src/check/examine.ts';
import { failureText } from '../../src/check/explore/failure-text.ts';
import type { Planned } from '../../src/check/plan.ts';
import { settingsOf } from '../../src/check/programs/_settings.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import type { AnySubject, Kind } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';

const SEED = 1;
/** All quick programs of these kinds would double the time, so they get their first few, without varied counters and tunables. */
const COSTLY_KINDS: readonly Kind[] = ['register', 'stack', 'deque', 'delegation'];
const COSTLY_PROGRAMS = 3;

const { subjects } = await discover([join(import.meta.dirname, '../conformance/fixtures')]);
const planned = await Promise.all(subjects.map(async (subject) => ({ subject, plans: await programsFor(subject) })));
const explored = planned.flatMap(({ subject: { spec }, plans }) =>
  typeof plans === 'string' ? [] : selected(spec, plans).map((plan) => ({ name: spec.name, plan })),
);

function selected(spec: AnySubject, plans: readonly Planned[]): Planned[] {
  const quick = plans.filter(({ tier }) => tier === 'quick');
  if (!COSTLY_KINDS.includes(spec.kind)) return quick;
  const varied = settingsOf(spec, 1).filter(({ note }) => note !== '');
  const plain = quick.filter(({ program }) => !varied.some(({ note }) => program.name.endsWith(note)));
  return plain.slice(0, COSTLY_PROGRAMS);
}

test('every subject has programs that this explores, or says why not', () => {
  for (const { subject, plans } of planned)
    if (typeof plans === 'string') expect(plans, subject.spec.name).toMatch(/\.$/);
    else expect(plans.filter(({ tier }) => tier === 'quick').length, subject.spec.name).toBeGreaterThan(0);
});

test.for(explored)('$name passes $plan.program.name', ({ plan }) => {
  const { complaint, exploration } = examine(plan, { seed: SEED });
  const trace = exploration.failure ? failureText(exploration.failure, 120).join('\n') : complaint;
  expect(complaint, `${plan.program.name}\n${trace}`).toBe(null);
});
