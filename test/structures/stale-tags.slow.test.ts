/** The programs for stacks find a tag that is computed from an earlier read, not from the head that it replaces. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { explorePlanned } from '../../src/check/examine.ts';
import type { Planned } from '../../src/check/plan.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import { subjectAt } from '../../src/kernel/registry.ts';

const PATH = join(import.meta.dirname, 'tagged-treiber.ts');
const plans = (await programsFor(await subjectAt(PATH))) as readonly Planned[];
const programs = plans.filter(({ program }) => program.name.startsWith('a stale tag'));

/** The first failure of the stack with these replacements. */
function failureWith(...replacements: readonly (readonly [string, string])[]) {
  let text = readFileSync(PATH, 'utf8');
  for (const [healthy, wrong] of replacements) {
    expect(text).toContain(healthy);
    text = text.replace(healthy, wrong);
  }
  for (const planned of programs) {
    const sources = new Map([[PATH, text]]);
    const { failure, verdict } = explorePlanned(planned, { strategy: 'exhaustive', sources, asFound: true });
    if (failure) return failure.kind;
    expect(verdict).toBe('exhaustive');
  }
  return 'none';
}

describe.for([
  ['every change', 1],
  ['only removals', 0],
] as const)('a stack whose tags count %s', ([, step]) => {
  const counting = ['PUT_STEP: i32 = 1', `PUT_STEP: i32 = ${step}`] as const;

  test('passes as it is', () => {
    expect(failureWith(counting)).toBe('none');
  });

  test.for([
    ['a pop keeps the tag of its first attempt', 'tagged(seen, TAKE', 'tagged(head === TOP ? first : seen, TAKE'],
    ['a push keeps the tag of its first attempt', 'tagged(seen, PUT', 'tagged(head === TOP ? first : seen, PUT'],
    ['a pop takes the tag from the link', 'tagged(seen, TAKE', 'tagged(head === TOP ? link : seen, TAKE'],
  ])('fails if %s', ([, healthy, wrong]) => {
    expect(failureWith(counting, [healthy, wrong])).toBe('not-linearizable');
  });
});
