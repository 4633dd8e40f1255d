/** How each strategy fares against the fastest on one workload. */
import { shortTimes } from '../../io/quantity.ts';
import { exclusionOf } from '../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { paramText } from '../../results/text/param-text.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { isClearGain, MAX_TIE_RATIO, minGain, speedupOf } from '../../results/values/contest.ts';
import { type Workload, type WorkloadCase, whyUnranked } from '../../results/values/workloads.ts';

/** `best`: the fastest, or tied with it. `unclear`: too far behind for a tie, but too noisy to be called slower. */
export type Standing = 'best' | 'slower' | 'unclear' | 'unranked' | 'invalid';

export interface Score {
  readonly row: WorkloadCase;
  readonly strategy: string;
  readonly standing: Standing;
  /** Its time divided by the fastest's; `NaN` for an invalid case. */
  readonly ratio: number;
  readonly text: string;
}

export function scoresOf(record: LabResult, workload: Workload): Score[] {
  return workload.cases.map((row) => ({
    row,
    strategy: strategyName(row.cell, workload),
    ...against(record, row, workload.ranked[0]),
  }));
}

/** A further case of one algorithm is named by the tunables in which it differs from the first. */
export function strategyName(cell: Cell, { cases }: Workload): string {
  const usual = cases.find((other) => other.cell.subject === cell.subject)?.cell.params;
  const changed = Object.entries(cell.params).filter(([name, value]) => usual?.[name] !== value);
  const tunables = changed.map(([name, value]) => paramText(name, value));
  return withDetails(subjectName(cell.subject), tunables);
}

function against(record: LabResult, row: WorkloadCase, fastest: WorkloadCase): Omit<Score, 'row' | 'strategy'> {
  const exclusion = exclusionOf(row.cell, record);
  if (exclusion !== null || !row.perOpNs)
    return { standing: 'invalid', ratio: Number.NaN, text: exclusion?.word ?? 'no result' };

  const ratio = row.perOpNs / Number(fastest.perOpNs);
  const text = shortTimes(ratio);
  if (whyUnranked(row.cell, record) !== null) return { standing: 'unranked', ratio, text: `(${text})` };
  if (row !== fastest && isClearGain(record, speedupOf(record, fastest, row)))
    return { standing: 'slower', ratio, text };
  const isTie = ratio <= Math.max(MAX_TIE_RATIO, minGain(record, row.cell));
  return isTie ? { standing: 'best', ratio, text } : { standing: 'unclear', ratio, text: `~${text}` };
}
