/** The caption of a table of the screen, whose unit follows from the values that it shows. */

import { counted } from '../../io/counted.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { captionText, operationsText, timeText } from '../../results/text/caption.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { distinctFunctions } from '../../results/values/function-views.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { Entry } from './overview.ts';
import { RATE } from './quantities.ts';

export function tableCaption(record: LabResult, title: string, entries: readonly Entry[]): string {
  const cells = entries.map(({ row }) => row.cell);
  return captionText(record, title, cells, unitText(entries));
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
  if (cells.some(({ functions = [] }) => distinctFunctions(functions).length > 1))
    return `${operationsText(cells)}/s, summed over the threads that run the function`;
  const countsOperations = entries.every(({ part }) => part.quantity === RATE);
  const rate = countsOperations ? `${operationsText(cells)}/s` : 'throughput';
  return cells.some(sumsThreads) ? `all threads’ ${rate}` : rate;
}

function speedupText(baselines: readonly Cell[]): string {
  const [{ subject, threads }] = baselines;
  const isOneSubject = baselines.every((cell) => cell.subject === subject);
  const isOneCount = baselines.every((cell) => cell.threads === threads);
  const traits = [isOneSubject && subjectName(subject), isOneCount && counted(threads, 'thread')];
  return `speedup over ${traits.filter(Boolean).join(' on ') || 'each row’s baseline'}`;
}
