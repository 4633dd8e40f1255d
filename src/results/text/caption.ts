/** The caption of a table: the workload of its cases. Its title has the unit and the backend. */
import { listed } from '../../io/counted.ts';
import { singular } from '../../io/quantity.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { commonPauseNs } from '../values/pause-time.ts';
import { sumsThreads } from '../values/thread-shares.ts';
import { operationsName } from './operation-name.ts';
import { oversubscriptionText } from './oversubscription.ts';
import { BACKEND_NAMES } from './series-style.ts';
import { isOneTightLoop, settingsInSentence } from './workload-text.ts';

/**
 * Returns `The benchmark ran in a tight loop with 64 keys.`, or nothing if the cases share no setting.
 *
 * @param namesBackend - for a table or a chart whose title does not.
 * @param namedParams - the title gives their values.
 */
export function captionText(
  record: LabResult,
  cells: readonly Cell[],
  namesBackend: boolean = false,
  namedParams: readonly string[] = [],
): string | undefined {
  const params = cells.find(({ functions }) => functions)?.params ?? {};
  // A scenario without parameters has its thread counts above the columns.
  const declared = Object.keys(params).length > 1 ? params : {};
  const chosen = Object.keys(record.request.workload?.values ?? declared);
  const withoutNamed = (cell: Cell): Cell => ({
    ...cell,
    params: Object.fromEntries(Object.entries(cell.params).filter(([name]) => !namedParams.includes(name))),
  });
  const unnamed = cells.map(withoutNamed);
  const settings = [
    ...sweptThreads(record, cells, chosen),
    ...settingsInSentence(unnamed, chosen, commonPauseNs(record, cells)),
  ];
  const conditions = [
    isUnpinnedAmongPinned(record, cells) && 'unpinned',
    namesBackend && backendText(cells),
    isOneTightLoop(cells) && isOneTightLoop(unnamed) && 'in a tight loop',
    settings.length > 0 && `with ${listed(settings)}`,
  ].filter(Boolean);
  return conditions.length > 0 ? `The benchmark ran ${conditions.join(' ')}.` : undefined;
}

/** The columns of a user's sweep name other values, so its caption says if it is oversubscribed. */
function sweptThreads(record: LabResult, cells: readonly Cell[], chosen: readonly string[]): string[] {
  if (chosen.length === 0 || chosen.includes('threads')) return [];
  const counts = new Set(cells.map((cell) => oversubscriptionText(cell, record)));
  return counts.size === 1 ? [...counts].filter((text) => text !== null) : [];
}

function backendText(cells: readonly Cell[]): string {
  const backends = new Set(
    cells.map(({ backend, simulated }) => (simulated ? 'a simulation' : BACKEND_NAMES[backend])),
  );
  return `in ${listed([...backends])}`;
}

/** Returns whether none of these cases was pinned, although others of the run were. */
export function isUnpinnedAmongPinned(record: LabResult, cells: readonly Cell[]): boolean {
  const isPinned = ({ placement }: Cell): boolean => placement.pinned;
  return !cells.some(isPinned) && record.cells.some(isPinned);
}

/** An object can be several times as fast as its raw algorithm in JavaScript, so a table with both names the difference. */
export function objectsNote({ subjects }: LabResult, cells: readonly Cell[]): string | undefined {
  const shown = subjects.filter(({ name }) => cells.some(({ subject }) => subject === name));
  const objects = shown.filter(({ facts }) => facts.object).map(({ name }) => name);
  const hasRawAlgorithm = shown.some(({ facts }) => !facts.object && !facts.peer);
  if (objects.length === 0 || !hasRawAlgorithm) return undefined;
  if (objects.length === 1) return `${objects[0]} runs its atomic operations in WebAssembly.`;
  return `${listed(objects)} run their atomic operations in WebAssembly.`;
}

/** The inverse of several threads' throughput is less than one operation takes, so it is called elapsed time. */
export function timeText(cells: readonly Cell[]): string {
  const time = cells.some(sumsThreads) ? 'elapsed time' : 'time';
  return `${time} per ${singular(operationsText(cells))}`;
}

/** With two threads, such a time is half of what one operation takes. */
export const SUMMED_NOTE = 'The elapsed time is divided by the operations of all threads together.';

export function operationsText(cells: readonly Cell[]): string {
  const [name = 'operations', ...others] = new Set(cells.map(({ metric }) => operationsName(metric)));
  return others.length === 0 ? name : 'operations';
}
