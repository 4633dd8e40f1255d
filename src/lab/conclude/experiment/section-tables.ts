/** A section as tables of the screen, for rows and parameter values that the lab's own tables lack. */

import { listed } from '../../../io/counted.ts';
import { isControl } from '../../../results/caveats/ranking-rule.ts';
import type { OverviewTable, Section } from '../../../results/format/schema.ts';
import { paramText } from '../../../results/text/param-text.ts';
import type { SummaryRow } from '../../../results/values/summary.ts';
import { workloadKey } from '../../plan/experiment.ts';
import type { LabSpec, SectionSpec } from '../../spec.ts';
import type { Findings } from '../findings.ts';
import type { Part, TableSpec } from '../overview.ts';
import { overviewTables } from '../overview-tables.ts';
import { BACKENDS, pickAll } from '../pick.ts';
import { RATE } from '../quantities.ts';
import { axesOf } from '../sweep/points.ts';
import { filterAt, sweptColumns, valuesOf } from '../swept-columns.ts';
import { nameIn } from '../takeaways.ts';

/** A section as the run has recorded it, with its declaration. */
export interface MeasuredSection {
  readonly section: Section;
  readonly spec: SectionSpec;
}

export function measuredSections({ record }: Findings, lab: LabSpec): MeasuredSection[] {
  return record.sections.flatMap((section) => {
    const spec = lab.sections.find(({ id }) => id === (section.plan?.partOf ?? section.id));
    return spec ? { section, spec } : [];
  });
}

/**
 * Returns a table with a column for each swept value. With a second swept parameter, there is one table for each of its values.
 *
 * @param asked - the algorithms that the user has named or added.
 */
export function sectionTables(
  found: Findings,
  lab: LabSpec,
  measured: MeasuredSection,
  asked: readonly string[],
): TableSpec[] {
  const { section } = measured;
  const { x, y = null } = section;
  const cases = casesOf(found, measured, asked);
  if (cases.length === 0) return [];
  const { backend, metric } = cases[0].cell;
  const { quantity, count, detailOf } = lab.overview?.tables.at(0) ?? {};
  const table: Omit<TableSpec, 'name'> = {
    section: sectionIds(found, section),
    backend,
    ...(quantity === RATE && metric.unit === 'ops/s' && { quantity }),
    ...(count && { count }),
    ...(detailOf && { detailOf }),
    rows: rowsOf(found, measured, cases),
    columns: x === null ? [{}] : sweptColumns(found, cases, x),
    ...(x !== null && { sweeps: x }),
  };
  const namedParams = measured.spec.custom?.namedParams ?? [];
  if (y === null) return [{ ...table, name: section.title, namedParams }];
  return valuesOf(cases, y).map((value) => ({
    ...table,
    ...filterAt(cases, y, value),
    name: `${section.title}, ${paramText(y, value)}`,
    namedParams: [...namedParams, y],
  }));
}

/** Returns the section's further values, such as a percentile, in the layout of one of its tables. */
export function furtherTables({ workload }: SectionSpec, { count: _, ...table }: TableSpec): TableSpec[] {
  const values = [workload?.table ?? []].flat();
  if (values.length > 0 && table.sweeps === undefined) return [{ ...table, columns: values, bars: 'none' }];
  return values.map((value) => ({
    ...table,
    ...value,
    name: `${table.name}: ${value.name}`,
    bars: 'none',
  }));
}

/** Returns the section's further values for each of its tables. */
export function furtherTablesOf(
  found: Findings,
  lab: LabSpec,
  measured: MeasuredSection,
  asked: readonly string[],
): TableSpec[] {
  return sectionTables(found, lab, measured, asked).flatMap((table) => furtherTables(measured.spec, table));
}

/** Returns the further values of all sections. Those of a second loop are among the lab's own tables. */
export function furtherSectionTables(found: Findings, lab: LabSpec, asked: readonly string[]): OverviewTable[] {
  const tables = measuredSections(found, lab)
    .filter(({ spec }) => spec.secondLoopName === undefined)
    .flatMap((measured) => furtherTablesOf(found, lab, measured, asked));
  return overviewTables({ tables }, found);
}

/** Returns whether a swept parameter applies to a case. A tunable applies only to the algorithms that have it. */
export function appliesTo(found: Findings, { custom }: SectionSpec, param: string, row: SummaryRow): boolean {
  return !custom?.tunables.includes(param) || param in (found.subject(row).tunables ?? {});
}

/** The section itself comes first, so that a shared case has its label. */
function sectionIds({ record }: Findings, section: Section): string[] {
  return [...new Set([section.id, ...record.sections.map(({ id }) => id)])];
}

/** Returns the cases in the backend that has the most of the user's algorithms, and if possible a second row. */
function casesOf(found: Findings, { section, spec }: MeasuredSection, asked: readonly string[]): SummaryRow[] {
  const { subjects: isCandidate = () => true, over = [] } = spec.custom?.candidates ?? {};
  const isAsked = ({ cell }: SummaryRow): boolean => asked.includes(cell.subject);
  const isShown = (row: SummaryRow): boolean =>
    isAsked(row) || [isCandidate, over].flat().some((fits) => fits(found.subject(row)));
  const keyOf = (row: SummaryRow): string => workloadKey(found.subject(row), row.cell.scenario, row.cell);

  const byBackend = BACKENDS.map((backend) => {
    const all = found.rows(section.id, backend);
    // A section of probes has no candidates.
    const own = all.every(({ cell }) => isControl(cell, found.record)) ? all : all.filter(isShown);
    const workloads = new Set(own.map(keyOf));
    const present = subjectsIn(own);
    const elsewhere = pickAll(found, { section: sectionIds(found, section), backend, where: isAsked });
    return [...own, ...elsewhere.filter((row) => !present.has(row.cell.subject) && workloads.has(keyOf(row)))];
  });
  const askedCount = (cases: readonly SummaryRow[]): number => subjectsIn(cases.filter(isAsked)).size;
  const rowCount = (cases: readonly SummaryRow[]): number => Math.min(2, subjectsIn(cases).size);
  return byBackend.sort((a, b) => askedCount(b) - askedCount(a) || rowCount(b) - rowCount(a))[0];
}

function subjectsIn(cases: readonly SummaryRow[]): Set<string> {
  return new Set(cases.map(({ cell }) => cell.subject));
}

function rowsOf(found: Findings, { section, spec }: MeasuredSection, cases: readonly SummaryRow[]): Part[] {
  return [...Map.groupBy(cases, nameIn(found, section.id))].map(([name, own]) => {
    const ids = new Set(own.map(({ cell }) => cell.id));
    const ignored = axesOf(section).filter((axis) => !appliesTo(found, spec, axis, own[0]));
    return {
      name,
      where: ({ cell }) => ids.has(cell.id),
      // One case fills all columns, so that noise does not look like an effect of the parameter.
      params: Object.fromEntries(ignored.map((axis) => [axis, valuesOf(own, axis)[0]])),
      ...(ignored.length > 0 && { detail: `ignores ${listed(ignored)}` }),
    };
  });
}
