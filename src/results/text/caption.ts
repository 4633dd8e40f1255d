/** The caption of a table: the backend, the workload and the unit of its cases, in one line. */
import { listed } from '../../io/counted.ts';
import { singular } from '../../io/quantity.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { commonPauseNs } from '../values/pause-time.ts';
import { sumsThreads } from '../values/thread-shares.ts';
import { oversubscriptionText } from './oversubscription.ts';
import { BACKEND_NAMES } from './series-style.ts';
import { workloadPhrases } from './workload-text.ts';

/** @param unit - empty if the columns name it. */
export function captionText(record: LabResult, cells: readonly Cell[], unit: string): string {
  const params = cells.find(({ functions }) => functions)?.params ?? {};
  // A scenario without parameters has its thread counts above the columns.
  const declared = Object.keys(params).length > 1 ? params : {};
  const chosen = Object.keys(record.request.workload?.values ?? declared);
  const phrases = workloadPhrases(cells, chosen, commonPauseNs(record, cells));
  const workload = [...sweptThreads(record, cells, chosen), ...phrases];
  const parts = [backendText(record, cells), workload.join(', '), unit];
  return `${parts.filter(Boolean).join('; ')}.`;
}

/** The columns of a user's sweep name other values, so its caption says if it is oversubscribed. */
function sweptThreads(record: LabResult, cells: readonly Cell[], chosen: readonly string[]): string[] {
  if (chosen.length === 0 || chosen.includes('threads')) return [];
  const counts = new Set(cells.map((cell) => oversubscriptionText(cell, record)));
  return counts.size === 1 ? [...counts].filter((text) => text !== null) : [];
}

function backendText(record: LabResult, cells: readonly Cell[]): string {
  const backends = new Set(cells.map(({ backend, simulated }) => (simulated ? 'Simulated' : BACKEND_NAMES[backend])));
  return `${[...backends].join(' and ')}${isUnpinnedAmongPinned(record, cells) ? ', unpinned' : ''}`;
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
  if (objects.length === 1) return `The object ${objects[0]} runs WebAssembly for atomics.`;
  return `The objects ${listed(objects)} run WebAssembly for atomics.`;
}

/** The inverse of several threads' throughput is less than one operation takes, so it is no time per operation. */
export function timeText(cells: readonly Cell[]): string {
  const operations = operationsText(cells);
  if (cells.some(sumsThreads)) return `time ÷ all threads’ ${operations}`;
  return `time per ${singular(operations)}`;
}

/** Result files have the name on the left. */
const PLAIN_OPERATIONS: ReadonlyMap<string, string> = new Map([['episodes', 'phases']]);

export function operationsText(cells: readonly Cell[]): string {
  const [name = 'operations', ...others] = new Set(cells.map(({ metric }) => metric.ops));
  return others.length === 0 ? (PLAIN_OPERATIONS.get(name) ?? name) : 'operations';
}
