/** The table with which a comparison opens, in the terminal, on the page and in Markdown. It has the headline's ratio. */
import { counted } from '../io/counted.ts';
import { shortTimes, times } from '../io/quantity.ts';
import { hasSingleScore, marginText, threadCounts } from './mean-words.ts';
import type { LabComparison, Mean, Ranking } from './schema.ts';
import { overSlowest, usesAllCpus, WORKLOAD_NAMES } from './workloads.ts';

type Compared = Pick<LabComparison, 'sides' | 'means' | 'labs' | 'isSameMachine' | 'noiseFloor'>;

export interface SummaryRow {
  readonly name: string;
  /** Of each side: over the slowest machine or, on one machine, over the first side. */
  readonly speed: Mean['speed'];
  readonly note: string;
}

const ALL_CASES = 'All cases';

export function summaryTitle({ sides, isSameMachine }: Compared): string {
  if (isSameMachine) return `Speed relative to ${sides[0].title}, geometric mean`;
  return `Speed relative to the ${sides.length > 2 ? 'slowest' : 'slower'} machine`;
}

export function summaryRows(comparison: Compared): SummaryRow[] {
  const { labs, means, sides, isSameMachine } = comparison;
  if (isSameMachine)
    return [...(labs.length > 1 ? labs : []), { ...means, title: ALL_CASES }]
      .filter(({ cases }) => cases > 0)
      .map(({ title, speed, cases }) => ({ name: title, speed, note: counted(cases, 'case') }));
  const row = (name: string, speed: Mean['speed'], detail: string = ''): SummaryRow => ({
    name,
    speed: overSlowest(speed),
    note: [marginText(speed, comparison), detail].filter(Boolean).join('; '),
  });
  const rankings = labs.length === 1 ? labs[0].rankings : [];
  const fastest = rankings.map((ranking) => {
    const algorithms = new Set(fastestInCommon(ranking).flatMap((one) => one?.label ?? []));
    return row(ranking.title, speedsIn(ranking), [...algorithms].join(' vs. '));
  });
  const workloads = means.summary.map((mean) => {
    const leavesIdle =
      usesAllCpus(mean.workload) && mean.threads.some((own, side) => own && own.min < sides[side].machine.cpus);
    // Beside single algorithms, a mean has to say that it is one.
    const details = [
      rankings.length > 0 && mean.cases > 1 && `mean of ${mean.cases} cases`,
      leavesIdle && `${threadCounts(mean)} threads`,
    ];
    return row(WORKLOAD_NAMES[mean.workload], mean.speed, details.filter(Boolean).join('; '));
  });
  const all = labs.length > 1 && hasSingleScore(comparison) ? [row(ALL_CASES, means.speed)] : [];
  return [...fastest, ...workloads, ...all].filter(({ speed }) => speed.some((one) => one !== null));
}

/** A change on one machine is often a few percent, so it keeps a third digit. */
export function speedCells({ speed }: SummaryRow, { isSameMachine }: Compared): string[] {
  return speed.map((one) => (one === null ? '–' : isSameMachine ? times(one) : shortTimes(one)));
}

/** Each side's fastest among the algorithms that all sides with a result have. */
function fastestInCommon({ rows }: Ranking): ({ label: string; speed: number } | undefined)[] {
  const present = rows[0].times.map((_, side) => rows.some(({ times }) => times[side] !== null));
  const common = rows.filter(({ times }) => times.every((time, side) => time !== null || !present[side]));
  return present.map((_, side) =>
    common
      .flatMap(({ label, times }) => (times[side] ? { label, speed: 1 / times[side].estimate } : []))
      .sort((a, b) => b.speed - a.speed)
      .at(0),
  );
}

/** Operations per nanosecond of each side's fastest common algorithm. */
export function speedsIn(ranking: Ranking): (number | null)[] {
  return fastestInCommon(ranking).map((fastest) => fastest?.speed ?? null);
}
