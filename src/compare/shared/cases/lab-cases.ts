/** The cases that stand for each lab of a comparison. */

import type { Cell } from '../../../results/format/schema.ts';
import type { LabOverview } from '../schema.ts';
import { leadingRuns, recommendedCells } from './lab-means.ts';
import { type MainCandidate, mostSuitable, suitabilityOf } from './main-case.ts';
import { differInCode } from './other-code.ts';
import type { SampledCase } from './run-variation.ts';
import { caseAt, type ThreadSweep } from './thread-sweeps.ts';
import { unequalWorkIn, worksOf } from './workloads.ts';

/** A sweep at one thread count. */
export interface LabCase extends SampledCase, MainCandidate {
  readonly sweep: ThreadSweep;
  /** The title. */
  readonly section: string;
  readonly subject: string;
}

/** Returns the cases of a lab's sweeps in which two or more sides did the same work. */
export function labCases(lab: string, sweeps: readonly ThreadSweep[]): LabCase[] {
  const own = sweeps.filter((sweep) => sweep.lab === lab);
  const byRun = leadingRuns(own.flatMap(({ matches }) => matches)).map(recommendedCells);
  // Every run's choice comes first, because a run's other cases include its headline's, which may be about a slow algorithm.
  const advised = [...byRun.flatMap((cells) => cells.slice(0, 1)), ...byRun.flatMap((cells) => cells.slice(1))];
  const cases = own.flatMap((sweep) => {
    const counts = new Set(sweep.points.flatMap((byThreads) => [...byThreads.keys()]));
    return [...counts].map((threads) => labCase(sweep, threads, advised));
  });
  return cases.filter((one) => one.machines > 1 && unequalWorkIn(worksOf(one)) === undefined);
}

function labCase(sweep: ThreadSweep, threads: number, advised: readonly Cell[]): LabCase {
  const sampled = caseAt(sweep, threads);
  const runs = sampled.occurrences.flat();
  const [{ section, cell }] = sweep.matches;
  const sweptRuns = sweep.matches.flatMap(({ occurrences }) => occurrences.flat());
  return {
    ...sampled,
    ...suitabilityOf(runs[0], advised),
    isUncontended: runs.some((run) => suitabilityOf(run, advised).isUncontended),
    isAdvisedCase: sweptRuns.some((run) => suitabilityOf(run, advised).isAdvisedCase),
    machines: sampled.occurrences.filter(({ length }) => length > 0).length,
    hasOtherCode: differInCode(runs),
    sweep,
    section: section.title,
    subject: cell.subject,
  };
}

/** Returns the main case and, if it is wanted and the lab has one, a case of its latency section. */
export function mainCases({ latencySection }: LabOverview, cases: readonly LabCase[], withLatency: boolean): LabCase[] {
  const main = mostSuitable(cases);
  if (main === undefined) return [];
  const latencyId = withLatency ? latencySection : undefined;
  const latency = mostSuitable(
    cases.filter(({ sweep }) => sweep.matches.some(({ section }) => section.id === latencyId)),
  );
  return latency === undefined || latency.section === main.section ? [main] : [main, latency];
}
