/** What a table measured, in which unit and backend. The report says so in a caption, and the screen in the title. */

import { counted } from '../../io/counted.ts';
import { singular } from '../../io/quantity.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { captionText, isUnpinnedAmongPinned, operationsText, timeText } from '../../results/text/caption.ts';
import { paramText } from '../../results/text/param-text.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { distinctFunctions } from '../../results/values/function-views.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import { RATE } from './quantities.ts';

interface UnitWording {
  rate(entries: readonly Entry[]): string;
  time(cells: readonly Cell[]): string;
}

const EXACT_UNITS: UnitWording = { rate: exactRate, time: timeText };
const PLAIN_UNITS: UnitWording = { rate: plainRate, time: plainTime };

export function tableCaption(record: LabResult, entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  return captionText(record, cells, unitText(entries, EXACT_UNITS));
}

/** Returns `Locks by workload (time per acquisition, in WebAssembly)`. Of the settings, it has only those that the user chose. */
export function screenTitle(found: Findings, grid: Grid, title: string, entries: readonly Entry[]): string {
  const { valuesAre = unitText(entries, PLAIN_UNITS) } = grid.spec;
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
  const [threads, ...others] = new Set(cells.map((cell) => cell.threads));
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
function unitText(entries: readonly Entry[], wording: UnitWording): string {
  const values = entries.filter(({ than, part }) => than === undefined && part.text === undefined);
  const rates = values.filter(({ figure }) => figure?.unit.endsWith('/s'));
  const times = values.filter(({ figure }) => figure?.quantity === 'cost');
  const baselines = entries.flatMap(({ than, figure }) => (than && figure?.quantity === 'speed' ? than.cell : []));
  const units = [
    rates.length > 0 && wording.rate(rates),
    times.length > 0 && wording.time(times.map(({ row }) => row.cell)),
    baselines.length > 0 && speedupText(baselines),
  ];
  return units.filter(Boolean).join(', ');
}

function exactRate(entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  if (cells.some(({ functions = [] }) => distinctFunctions(functions).length > 1))
    return `${operationsText(cells)}/s, summed over the threads that run the function`;
  const rate = countsOperations(entries) ? `${operationsText(cells)}/s` : 'throughput';
  return cells.some(sumsThreads) ? `all threads’ ${rate}` : rate;
}

function plainRate(entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  const rate = countsOperations(entries) ? `${operationsText(cells)} per second` : 'throughput';
  return cells.some(sumsThreads) ? `total ${rate}` : rate;
}

/** The inverse of several threads' throughput is less than one operation takes, so it is called elapsed time. */
function plainTime(cells: readonly Cell[]): string {
  const time = cells.some(sumsThreads) ? 'elapsed time' : 'time';
  return `${time} per ${singular(operationsText(cells))}`;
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
