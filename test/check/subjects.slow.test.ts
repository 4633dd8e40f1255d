/** Every subject in all interleavings of its first program. `npm run explore` runs all programs. */
import { expect, test } from 'vitest';
import { examine } from '../../src/check/examine.ts';
import { failureText } from '../../src/check/explore/failure-text.ts';
import type { Planned } from '../../src/check/plan.ts';
import { settingsOf } from '../../src/check/programs/_settings.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import type { AnySubject } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';

const SEED = 1;

const { subjects } = await discover();
const planned = await Promise.all(subjects.map(async (subject) => ({ subject, plans: await programsFor(subject) })));
const explored = planned.flatMap(({ subject, plans }) =>
  typeof plans === 'string'
    ? []
    : [{ name: subject.spec.name, plans: plans.filter((plan) => isExplored(subject.spec, plan)) }],
);

/** Not those that differ only in where counters begin and how the subject is tuned. */
function isExplored(spec: AnySubject, { tier, program }: Planned): boolean {
  const varied = settingsOf(spec, 1).filter(({ note }) => note !== '');
  return tier === 'quick' && !varied.some(({ note }) => program.name.endsWith(note));
}

test('every subject has programs that this explores, or says why not', () => {
  for (const { subject, plans } of planned)
    if (typeof plans === 'string') expect(plans, subject.spec.name).toMatch(/\.$/);
    else expect(plans.filter(({ tier }) => tier === 'quick').length, subject.spec.name).toBeGreaterThan(0);
});

test.for(explored)('$name is right in every order of its first program', ({ plans }) => {
  for (const plan of plans.slice(0, 1)) {
    const { complaint, exploration } = examine(plan, { seed: SEED });
    const trace = exploration.failure ? failureText(exploration.failure, 120).join('\n') : complaint;
    expect(complaint, `${plan.program.name}\n${trace}`).toBe(null);
  }
});
