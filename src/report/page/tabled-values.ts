/** Whether a run's tables already show what a finding or a section would say. */
import { isControl } from '../../results/caveats/ranking-rule.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { sectionFindings } from '../../results/text/finding-text.ts';
import type { SectionSummary } from '../../results/values/summary.ts';

/** A case's time, its rate, and a ratio of these. */
const SPEEDS = ['cost', 'rate', 'speed'];

export function isSpeed({ quantity }: Figure): boolean {
  return SPEEDS.includes(quantity);
}

/** Returns whether the tables have the figure, or the values whose ratio it is. @param scored - the cases of a shaded table. */
export function isTabled({ overview }: LabResult, figure: Figure, scored: ReadonlySet<string> = new Set()): boolean {
  const values = overview.tables.flatMap(({ rows }) => rows.flatMap(({ figures }) => figures));
  const alike = values.filter(
    (value) => value && (isSpeed(figure) ? isSpeed(value) : value.quantity === figure.quantity),
  );
  const ids = new Set([...alike.flatMap((value) => value?.cells ?? []), ...(isSpeed(figure) ? scored : [])]);
  return figure.cells.length > 0 && figure.cells.every((id) => ids.has(id));
}

/** Returns whether the tables have what each finding of the section compares or, if it has none, all cases but the controls. */
export function hasTabledValues(record: LabResult, summary: SectionSummary, scored: ReadonlySet<string>): boolean {
  const figures = sectionFindings(record, summary.section).flatMap(({ figure }) => figure ?? []);
  if (figures.length > 0) return figures.every((figure) => isTabled(record, figure, scored));
  const tabled = new Set(record.overview.tables.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells)));
  return summary.rows.every(({ cell }) => tabled.has(cell.id) || scored.has(cell.id) || isControl(cell, record));
}
