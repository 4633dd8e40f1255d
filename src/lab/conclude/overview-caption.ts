/** What a table measured: its title gives the unit and the backend, and its caption in the report the workload. */

import { counted } from '../../io/counted.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { captionText, isUnpinnedAmongPinned, operationsText, timeText } from '../../results/text/caption.ts';
import { paramText } from '../../results/text/param-text.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { distinctFunctions } from '../../results/values/function-views.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import { RATE } from './quantities.ts';

/** @param namedParams - the table's title gives their values already. */
export function tableCaption(
  record: LabResult,
  entries: readonly Entry[],
  namedParams: readonly string[] = [],
): string | undefined {
  const cells = entries.map(({ row }) => row.cell);
  const hasFunctions = cells.some(({ functions = [] }) => distinctFunctions(functions).length > 1);
  const summed = hasFunctions && 'A function’s calls are summed over the threads that run it.';
  return [captionText(record, cells, false, namedParams), summed].filter(Boolean).join(' ') || undefined;
}

/** Returns `Locks by workload (time per acquisition, in WebAssembly)`. Of the settings, it has only those that the user chose. */
export function screenTitle(found: Findings, grid: Grid, title: string, entries: readonly Entry[]): string {
  const { valuesAre = unitText(entries) } = grid.spec;
  const cells = entries.map(({ row }) => row.cell);
  const details = [
    typeof valuesAre === 'string' ? valuesAre : valuesAre(found),
    sweepThreads(grid, cells),
    ...chosenSettings(found.record, grid, cells),
    backendDetail(grid, cells),
    isUnpinnedAmongPinned(found.record, cells) && 'unpinned',
  ].filter(Boolean);
  return details.length === 0 ? title : `${title} (${details.join(', ')})`;
}

/** The columns of a sweep name another parameter, so its title gives the thread count. */
function sweepThreads({ spec: { sweeps } }: Grid, cells: readonly Cell[]): string | undefined {
  const [threads, ...others] = new Set(cells.map(threadsOf));
  return sweeps === undefined || sweeps === 'threads' || others.length > 0 ? undefined : counted(threads, 'thread');
}

/** Returns the values of `--param` that are the same throughout the table, unless its name has them. */
function chosenSettings({ request }: LabResult, { spec }: Grid, cells: readonly Cell[]): string[] {
  return Object.keys(request?.workload?.values ?? {}).flatMap((name) => {
    const values = new Set(cells.flatMap(({ params }) => params[name] ?? []));
    return values.size === 1 && !spec.namedParams?.includes(name)
      ? [...values].map((value) => paramText(name, value))
      : [];
  });
}

function backendDetail({ spec, columns }: Grid, cells: readonly Cell[]): string | undefined {
  if (cells.every(({ simulated, simulatedNetwork }) => simulated || simulatedNetwork)) return 'simulated';
  const backends = [...new Set(cells.map(({ backend }) => BACKEND_NAMES[backend]))];
  const isNamed = spec.namesBackend || columns.every(({ namesBackend }) => namesBackend);
  return isNamed ? undefined : `in ${backends.join(' and ')}`;
}

/** Other quantities, such as percentiles, are named by their columns. */
function unitText(entries: readonly Entry[]): string {
  const values = entries.filter(({ than, part }) => than === undefined && part.text === undefined);
  const rates = values.filter(({ figure }) => figure?.unit.endsWith('/s'));
  const times = values.filter(({ figure }) => figure?.quantity === 'cost');
  const baselines = entries.flatMap(({ than, figure }) => (than && figure?.quantity === 'speed' ? than.cell : []));
  const units = [
    rates.length > 0 && rateText(rates),
    times.length > 0 && timeText(times.map(({ row }) => row.cell)),
    baselines.length > 0 && speedupText(baselines),
  ];
  return units.filter(Boolean).join(', ');
}

function rateText(entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  const rate = countsOperations(entries) ? `${operationsText(cells)} per second` : 'throughput';
  return cells.some(sumsThreads) ? `total ${rate}` : rate;
}

function countsOperations(entries: readonly Entry[]): boolean {
  return entries.every(({ part }) => part.quantity === RATE);
}

function speedupText(baselines: readonly Cell[]): string {
  const [{ subject, threads }] = baselines;
  const isOneSubject = baselines.every((cell) => cell.subject === subject);
  const isOneCount = baselines.every((cell) => cell.threads === threads);
  const traits = [isOneSubject && subjectName(subject), isOneCount && counted(threads, 'thread')];
  return `speedup over ${traits.filter(Boolean).join(' on ') || 'each row’s baseline'}`;
}
