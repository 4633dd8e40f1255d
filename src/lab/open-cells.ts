/** Which cells a run should measure on: those of comparisons that are open, and that more trials could decide. */
import { isInside, isOutside } from '../results/figure-text.ts';
import type { LabResult } from '../results/format/schema.ts';
import { summarize } from '../results/summary.ts';
import { hasFailedAnalysis } from './concluded.ts';

/** Ids of cells, each with those that it is compared with. None if the analysis failed. */
export function openCells(record: LabResult): ReadonlySet<string> {
  const open = new Set<string>();
  if (hasFailedAnalysis(record)) return open;
  for (const { rows, baseline } of summarize(record))
    for (const { cell, moreTrials } of rows)
      if (baseline && moreTrials !== null && moreTrials > 0) open.add(cell.id).add(baseline.cell.id);
  for (const { verdict, figures = [] } of record.claims)
    if (verdict === 'undecided')
      for (const figure of figures)
        if (!isInside(figure) && !isOutside(figure)) for (const id of figure.cells) open.add(id);
  return open;
}
