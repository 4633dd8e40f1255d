import { expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

const EPYC = { packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 };
const scaling = [...(await findLabs()).values()].filter(({ maxThreads }) => maxThreads !== undefined);

test.for(scaling)('$name concludes on 256 CPUs all that it concludes on 2', (lab) => {
  for (const effort of ['quick', 'default'] as const) {
    const records = [{ coresPerL3: 2 }, EPYC].map((machine) =>
      recordOf(invent(lab, machine, effort), ({ threads }) => ({ ns: 1000 / threads })),
    );
    // A run with a curve leaves out some sections to pay for it.
    const measured = records[1].sections.map(({ id }) => id);
    const [few, many] = records.map((record) => {
      const { choice, findings } = conclude(lab, record, subjects).overview;
      const answered = findings.flatMap(({ section }) => section ?? []).filter((id) => measured.includes(id));
      const statements = {
        headline: findings.find(({ isInReportOnly }) => !isInReportOnly),
        choice,
        alternative: choice?.alternative,
      };
      return [...answered, ...Object.entries(statements).flatMap(([name, statement]) => (statement ? name : []))];
    });
    expect(few.filter((one) => !many.includes(one))).toEqual([]);
  }
});
