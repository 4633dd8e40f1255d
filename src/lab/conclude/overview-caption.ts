/** The caption of a table: the backend, the workload and the unit of its cases, in one line. */
import { counted } from '../../io/counted.ts';
import { singular } from '../../io/quantity.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { workloadPhrases } from '../../results/text/workload-text.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { Entry } from './overview.ts';
import { RATE } from './quantities.ts';

/** @param title - what it says of the workload is not repeated. */
export function tableCaption(record: LabResult, title: string, entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  const chosen = Object.keys(record.request?.workload?.values ?? {});
  const workload = workloadPhrases(cells, chosen).filter((phrase) => !title.includes(phrase));
  const parts = [backendText(record, cells), workload.join(', '), unitText(entries)];
  return `${parts.filter(Boolean).join('; ')}.`;
}

function backendText(record: LabResult, cells: readonly Cell[]): string {
  const backends = new Set(cells.map(({ backend, simulated }) => (simulated ? 'Simulated' : BACKEND_NAMES[backend])));
  const isPinned = ({ placement }: Cell): boolean => placement.pinned;
  const isUnpinned = !cells.some(isPinned) && record.cells.some(isPinned);
  return `${[...backends].join(' and ')}${isUnpinned ? ', unpinned' : ''}`;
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
  if (entries.every(({ part }) => part.quantity?.isPartialRate))
    return `${operationsText(cells)}/s of its threads together`;
  const countsOperations = entries.every(({ part }) => part.quantity === RATE);
  const rate = countsOperations ? `${operationsText(cells)}/s` : 'throughput';
  return cells.some(sumsThreads) ? `all threads’ ${rate}` : rate;
}

function timeText(cells: readonly Cell[]): string {
  const operations = operationsText(cells);
  if (cells.some(sumsThreads)) return `time ÷ all threads’ ${operations}`;
  return `time per ${singular(operations)}`;
}

function speedupText(baselines: readonly Cell[]): string {
  const [{ subject, threads }] = baselines;
  const isOneSubject = baselines.every((cell) => cell.subject === subject);
  const isOneCount = baselines.every((cell) => cell.threads === threads);
  const traits = [isOneSubject && subjectName(subject), isOneCount && counted(threads, 'thread')];
  return `speedup over ${traits.filter(Boolean).join(' on ') || 'each row’s baseline'}`;
}

function operationsText(cells: readonly Cell[]): string {
  const [name = 'operations', ...others] = new Set(cells.map(({ metric }) => metric.ops));
  return others.length === 0 ? name : 'operations';
}
