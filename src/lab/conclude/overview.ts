/** A lab's one screen: the few tables that hold its answer, and what to do. */

import type { Backend } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import type { Advice, Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { paramValue } from '../../results/text/param-text.ts';
import type { OverviewTable } from '../../results/values/overview-table.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { landmarkOf } from '../../results/values/thread-landmarks.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { notModelledIn, type Simulable } from './claims.ts';
import type { Findings } from './findings.ts';
import { BACKENDS, type Filter, pick, pickAll } from './pick.ts';
import type { Quantity } from './quantities.ts';
import { curveOf } from './thread-curve.ts';

export interface OverviewSpec {
  /** Rows, columns and tables that the run lacks are left out. */
  readonly tables: readonly TableSpec[];
  /** The headline, where it takes several sections. Without one, the first answer or advice is. */
  decide?(found: Findings, advice: readonly Advice[]): Decision | undefined;
}

export interface Decision {
  /** Names the default. Without a final full stop. */
  readonly headline: string;
  /** What the headline rests on; the recommended case comes first. */
  readonly figures: readonly Figure[];
  /** When an alternative pays, by how much, and what it risks: a paragraph each. */
  readonly notes: readonly (string | false | undefined)[];
  readonly code?: string | undefined;
}

/** A table, a row or a column. Each value is that of the case which all three select. */
export interface Part extends Filter, Simulable {
  /** Absent: a row's algorithm, or a column's thread count. */
  readonly name?: string;
  /** Absent: the time per operation, or with `than` the speedup. */
  readonly quantity?: Quantity;
  /** What differs in the case that it is compared with. */
  readonly than?: Filter;
  /** For a value that is not one number. */
  text?(row: SummaryRow): string;
}

export interface TableSpec extends Part {
  readonly name: string;
  /** Absent: the algorithms of the first column, fastest first. */
  readonly rows?: readonly Part[] | ((found: Findings) => readonly Part[]);
  /** Absent: one. */
  readonly columns?: readonly Part[];
  /** Before `columns`, a column for each thread count of its first row. */
  readonly byThreads?: true;
  /** Of the first column. Absent: linear. */
  readonly bars?: 'log' | 'none';
}

export const BACKEND_COLUMNS: readonly Part[] = [
  { name: 'JavaScript', backend: 'js' },
  { name: 'WebAssembly', backend: 'wasm' },
];

/** A row or a column for each value of a parameter. */
export function atValues(param: string, values: readonly number[]): Part[] {
  return values.map((value) => ({ name: paramValue(param, value), params: { [param]: value } }));
}

/** A row for each case, fastest first. */
export function eachCase(filter: Filter): (found: Findings) => Part[] {
  return (found) =>
    pickAll(found, filter).map(({ label }) => ({ ...filter, name: label, where: (row) => row.label === label }));
}

/** A row for a labelled figure that the lab has computed from one case. */
export function rowFor(figure: Figure): Part {
  const { label = '', quantity: id, unit, cells } = figure;
  return { name: label, where: ({ cell }) => cell.id === cells[0], quantity: { id, unit, measure: () => figure } };
}

export function overviewTables(overview: OverviewSpec | undefined, found: Findings): OverviewTable[] {
  return (overview?.tables ?? []).flatMap((spec) => {
    const tables = BACKENDS.map((backend) => tableIn(found, spec, backend));
    // Rows that name their own backend are in every table, so they do not show that the run has a backend.
    const chosen = tables.find(({ hasBackend }) => hasBackend);
    return chosen?.table ?? [];
  });
}

interface Value {
  readonly row: SummaryRow;
  readonly text: string;
  readonly size: number;
}

function tableIn(found: Findings, spec: TableSpec, backend: Backend): { table: OverviewTable; hasBackend: boolean } {
  const { name, byThreads, bars = byThreads ? 'none' : 'linear' } = spec;
  const table = { backend, ...spec };
  const declared = typeof spec.rows === 'function' ? spec.rows(found) : spec.rows;
  const curves = byThreads ? (declared ?? [{}]).map((line) => curveOf(found, merged(table, line))) : [];
  const curve = curves.find(({ length }) => length > 0) ?? [];
  const counts = curve.map(({ cell: { threads } }): Part => ({ name: String(threads), threads }));
  const all = [...counts, ...(spec.columns ?? (byThreads ? [] : [{ name: '' }]))];
  const lines = (declared ?? algorithmsOf(found, merged(table, counts.at(-1) ?? all[0] ?? {})))
    .map((line) => ({ line, values: all.map((column) => valueAt(found, merged(table, column, line))) }))
    .filter(({ values }) => values.some(Boolean));
  const columns = all.flatMap((column, at) => {
    const first = lines.map(({ values }) => values[at]).find(Boolean);
    return first ? { at, head: column.name ?? threadsText(found, first.row) } : [];
  });
  const cells = lines.flatMap(({ values }) => values.flatMap((value) => value?.row.cell ?? []));
  const title = byThreads ? `${name}, by threads` : name;
  const isCompiled = cells.every((cell) => cell.backend === 'wasm' && !cell.simulated);
  const shown: OverviewTable = {
    title: isCompiled && !all.some((column) => column.backend) ? `${title} (WebAssembly)` : title,
    heads: columns.map(({ head }) => head),
    landmarks: curve.flatMap(({ cell }) => {
      const landmark = landmarkOf(cell, found.record);
      return landmark ? `${counted(cell.threads, 'thread')}: ${landmark}.` : [];
    }),
    bars,
    rows: lines.map(({ line, values }) => ({
      name: line.name ?? values.find(Boolean)?.row.cell.subject ?? '',
      size: values[columns[0].at]?.size ?? 0,
      values: columns.map(({ at }) => values[at]?.text ?? '–'),
    })),
  };
  return { table: shown, hasBackend: cells.some((cell) => cell.backend === backend) };
}

function algorithmsOf(found: Findings, filter: Filter): Part[] {
  return [...new Set(pickAll(found, filter).map(({ cell }) => cell.subject))].map((subject) => ({ subject }));
}

function merged(...parts: readonly Part[]): Part {
  return Object.assign({}, ...parts, { params: Object.assign({}, ...parts.map(({ params }) => params)) });
}

function valueAt(found: Findings, part: Part): Value | undefined {
  const row = notModelledIn(found, part) ? undefined : pick(found, part);
  const than = part.than && pick(found, merged(part, part.than));
  if (!row || (part.than && !than)) return undefined;
  const [figure] = found.figure(row, than, {}, part.quantity);
  return figure && { row, size: figure.estimate, text: part.text?.(row) ?? statedValue(figure) };
}

function threadsText({ record }: Findings, { cell }: SummaryRow): string {
  const [threads, cpus] = [counted(cell.threads, 'thread'), cpusOf(cell, record)];
  return cell.threads > cpus ? `${threads}, ${counted(cpus, 'CPU')}` : threads;
}
