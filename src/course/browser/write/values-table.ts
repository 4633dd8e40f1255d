/** The measured value of each case of a section, from which a student works out the answers. */
import type { Html } from '../../../io/html/html.ts';
import { duration, significant } from '../../../io/quantity.ts';
import { outcomesTable } from '../../../report/page/outcomes.ts';
import { folded, renderTwin, scrolling } from '../../../report/page/section.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { cellName } from '../../../results/text/cell-name.ts';
import { operationName } from '../../../results/text/operation-name.ts';
import { sectionScale } from '../../../results/text/section-scale.ts';
import { countsOutcomes } from '../../../results/values/outcomes.ts';
import { MISSING_MARK } from '../../../results/values/shown-table.ts';
import type { SectionSummary, SummaryRow } from '../../../results/values/summary.ts';

/** A longer table is collapsed. */
const MAX_OPEN_ROWS = 8;

/** Questions ask for times, so a rate has its time per operation beside it. */
export function valuesTable(label: string, record: LabResult, summary: SectionSummary): Html {
  const { rows } = summary;
  if (countsOutcomes(summary)) return folded('The measured values', scrolling(label, outcomesTable(record, summary)));
  const { metric } = rows[0].cell;
  const { unit, divisor } = sectionScale(summary);
  const per = `per ${operationName(metric)}`;
  const isTime = metric.unit === 'ns';
  const valuesOf = ({ median, perOpNs }: SummaryRow): string[] => {
    if (median === null) return isTime ? [MISSING_MARK] : [MISSING_MARK, MISSING_MARK];
    if (isTime) return [duration(median)];
    return [significant(median / divisor), perOpNs === null ? MISSING_MARK : duration(perOpNs)];
  };
  const table = renderTwin(`${label}, measured values`, {
    head: isTime ? ['', `median time ${per}`] : ['', unit, `time ${per}`],
    rows: rows.map((row) => [cellName(row, summary), ...valuesOf(row)]),
  });
  return rows.length > MAX_OPEN_ROWS ? folded('The measured values', table) : table;
}
