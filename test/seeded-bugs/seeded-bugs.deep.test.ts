/** Every seeded bug is noticed in the way that it names: by the explorer, by calls from one thread, or by what a lock promises. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STARTS } from '../../src/check/caller.ts';
import { examine } from '../../src/check/examine.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import type { Kind } from '../../src/contract.ts';
import { KINDS } from '../../src/kernel/kinds.ts';
import { discover, type FoundSubject, PROJECT } from '../../src/kernel/registry.ts';
import { createRandom } from '../../src/stats/random.ts';
import { callAlone } from '../conformance/calls-alone.ts';
import { brokenPromise } from '../conformance/lock-promises.ts';
import { bugsOf, plant } from './planted.ts';

const kinds = (Object.keys(KINDS) as Kind[]).filter((kind) =>
  existsSync(join(PROJECT, 'src/check/seeded-bugs', `${kind}.ts`)),
);
const registry = await discover([await plant(kinds)]);

for (const kind of kinds)
  test.for(await bugsOf(kind))('$name: "$caughtBy"', async ({ name, caughtBy }) => {
    const subject = registry.subjects.find(({ spec }) => spec.kind === kind && spec.name === name);
    expect(subject && (await firstFailure(subject))).toContain(caughtBy);
  });

/** What is wrong with a subject. Of the programs, those that `npm test` explores. Without a failure: ''. */
async function firstFailure(subject: FoundSubject): Promise<string> {
  try {
    const plans = await programsFor(subject);
    const programs = typeof plans === 'string' ? [] : plans.filter(({ tier }) => tier === 'quick');
    for (const program of programs) {
      const { complaint, exploration } = examine(program, { seed: 1 });
      if (complaint !== null) return exploration.failure?.kind ?? complaint;
    }
    for (const start of STARTS) await callAlone(subject, ['js'], start, createRandom(1));
  } catch (error) {
    return (error as Error).message; // also a structure that does not fit into its words
  }
  return (await brokenPromise(subject)) ?? '';
}
