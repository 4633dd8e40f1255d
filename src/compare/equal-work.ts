import { modelMargin } from '../results/caveats/model-error.ts';
import { labCases, mainCases } from './lab-cases.ts';
import { meanCases, threadRanges } from './means.ts';
import { meanNs, type SampledCase, speedsOver } from './run-variation.ts';
import type { LabOverview, Speeds } from './schema.ts';
import type { ComparedCase } from './sections.ts';
import { SWEPT_WORKLOADS, sweptRows, type ThreadSweep } from './thread-sweeps.ts';
import { hasEqualThreads, workloadOf, worksOf } from './workloads.ts';

type Described = Pick<Speeds, 'kind' | 'lab' | 'section' | 'subject' | 'workload'>;

/** What stands for a lab. */
interface MainCases {
  readonly described: Described;
  readonly cases: readonly SampledCase[];
}

/** @param rows - the cases by which the machines are compared; at least one. */
export function equalWork(
  rows: readonly ComparedCase[],
  sweeps: readonly ThreadSweep[],
  labs: readonly LabOverview[],
): Speeds[] {
  const { cases, present } = meanCases(rows, rows[0].occurrences.length);
  const shared = cases.map(({ record, occurrences }) => ({
    lab: record.lab.name,
    occurrences: occurrences.map((runs, side) => (present[side] ? runs : [])),
  }));
  const mains = labs.flatMap((lab) => mainCasesOf(lab, sweeps, shared, labs.length === 1));
  const areOfSeveralLabs = labs.length > 1 && mains.length > 1;
  return [
    ...mains.flatMap((main) => speedsOf(main.described, main.cases)),
    ...speedsOf({ kind: 'overall' }, areOfSeveralLabs ? mains.flatMap((main) => main.cases) : []),
    // These two have the cases of `means.summary`.
    ...(['one-thread', 'communicating'] as const).flatMap((workload) => {
      const own = shared.filter((one) => workloadOf(worksOf(one)) === workload);
      return speedsOf({ kind: 'workload', workload }, own);
    }),
    ...SWEPT_WORKLOADS.flatMap((workload) =>
      sweptRows(workload, sweeps).flatMap(({ kind, cases }) => speedsOf({ kind, workload }, cases)),
    ),
  ];
}

/** Returns the recommended algorithm of a lab or, if the sides share none, all its cases with equal thread counts. */
function mainCasesOf(
  overview: LabOverview,
  sweeps: readonly ThreadSweep[],
  shared: readonly SampledCase[],
  withLatency: boolean,
): MainCases[] {
  const { lab } = overview;
  // These rows have no basic costs beside them that they could repeat.
  const recommended = labCases(lab, sweeps)
    .filter(({ adviceRank, sweep, threads }) => Number.isFinite(adviceRank) && sweep.sharedCounts.includes(threads))
    .map((one) => ({ ...one, isBasicCost: false }));
  if (recommended.length > 0)
    return mainCases(overview, recommended, withLatency).map((main) => ({
      described: { kind: 'lab', lab, section: main.section, subject: main.subject },
      cases: [main],
    }));
  const cases = shared.filter((one) => one.lab === lab && hasEqualThreads(worksOf(one)));
  return cases.length === 0 ? [] : [{ described: { kind: 'lab', lab }, cases }];
}

/** Returns nothing without cases. */
export function speedsOf<const Row>(
  described: Row,
  cases: readonly SampledCase[],
): (Row & Omit<Speeds, keyof Described>)[] {
  if (cases.length === 0) return [];
  const labs = new Set(cases.map(({ lab }) => lab)).size;
  const simulated = cases.flatMap(({ occurrences }) => occurrences.flat()).filter(({ cell }) => cell.simulated);
  const margin = simulated.length > 0 && { modelMargin: Math.max(...simulated.map(({ cell }) => modelMargin(cell))) };
  const speeds = {
    ...described,
    cases: cases.length,
    labs,
    threads: threadRanges(cases),
    ...speedsOver(cases),
    ...margin,
  };
  // A mean of different operations has a ratio, but is not the time of anything.
  return [cases.length === 1 ? { ...speeds, time: timeOf(cases[0]) } : speeds];
}

function timeOf(sampled: SampledCase): NonNullable<Speeds['time']> {
  const { occurrences } = sampled;
  return {
    ops: occurrences.flat()[0].cell.metric.ops ?? 'operations',
    ns: occurrences.map((runs, side) => (runs.length === 0 ? null : meanNs([sampled], side))),
    cells: occurrences.map((runs) => [...new Set(runs.map(({ cell }) => cell.id))]),
  };
}
