/** Runs of a few locks, whose ratios and confidence intervals a test sets exactly. The noise floor is 5 %. */

import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { atThreads, named, type OverviewSpec, sectionFor, type TableSpec } from '../../src/lab.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';

export const TABLE: TableSpec = { name: 'Locks', section: 'locks', byThreads: true };

/** Six blocks alternate between a factor and its inverse, so the interval reaches this power of it: t(5) / √5. */
const ARM_EXPONENT = 2.5706 / Math.sqrt(5);

/** Each lock's time. With an `arm`, the 95 % CI of its ratio to an exact row reaches that factor to each side. */
export type Times = Readonly<Record<string, number | readonly [ns: number, arm: number]>>;

interface Declared {
  readonly overview?: OverviewSpec;
  readonly takeaways?: readonly TakeawaySpec[];
  /** The lock that counts as a control. */
  readonly control?: string | undefined;
}

export function exactRun(
  times: Times,
  { overview = { tables: [TABLE] }, takeaways = [], control = '' }: Declared = {},
) {
  const section = sectionFor('lock', {
    id: 'locks',
    title: 'Locks',
    question: 'Which?',
    scenario: 'contended',
    subjects: named(...Object.keys(times)),
    sweep: () => atThreads(2),
    takeaways,
  });
  const lab = { name: 'test', title: 'Test', question: 'Which?', threads: () => [2], sections: [section], overview };
  const measured = recordOf(invent(lab, { coresPerL3: 2 }, 'quick', ['js']), ({ subject }) => {
    const [ns, arm = 1] = [times[subject.spec.name]].flat();
    return { ns, noise: (block) => arm ** ((-1) ** block / ARM_EXPONENT) };
  });
  const marked = { ...measured.subjects[0], name: control, facts: { control: 'true' } };
  const record = { ...measured, subjects: [marked, ...measured.subjects] };
  const found = new Findings(record, subjects);
  const rows = Object.fromEntries(found.rows('locks', 'js').map((row) => [row.cell.subject, row]));
  return { lab, record, found, rows, conclusions: () => conclude(lab, record, subjects) };
}
