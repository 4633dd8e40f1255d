import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';

const registry = await discover();
const labs = [...(await findLabs()).values()];

test.for(labs)('a new tunable moves no algorithm into or out of a section of $name', ({ sections }) => {
  const extra = { word: 0, default: 1, min: 0, max: 2, what: 'a new tunable' };
  for (const section of sections)
    for (const { spec } of registry.subjects.filter(({ spec }) => spec.kind === section.kind)) {
      const tuned = { ...spec, tunables: { ...spec.tunables, extra } };
      expect(section.subjects(tuned), `${spec.name} in ${section.id}`).toBe(section.subjects(spec));
    }
});
