/** Where the threads of a run were, in a few words for its screen. */

import { counted, listed } from '../../io/counted.ts';
import { formatList } from '../../machine/parse-list.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { placesByCpu } from '../values/cpu-order.ts';
import { landmarkOf } from '../values/thread-landmarks.ts';
import { controlCpus, isAffectedByDistance } from '../values/trials-at-distance.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { pairName } from './cpu-distance.ts';
import { isVirtual, roundTripClause } from './distance-text.ts';
import { splitDomains } from './placement-span.ts';

/** Says where pairs of threads ran, and adds a sentence for each thread count that is placed in a notable way. */
export function placementNotes(record: LabResult): string[] {
  if (record.cells.every(({ trials }) => trials.length === 0)) return [];
  // The labels of a section that compares placements name them.
  const sections = record.sections.filter((section) => !section.plan.comparesPlacements);
  const ids = new Set(sections.flatMap(({ cells }) => cells));
  const cells = record.cells.filter((cell) => ids.has(cell.id) && cell.threads <= cpusOf(cell, record));
  const pinned = cells.filter(({ placement }) => placement.pinned);
  return [pinningNote(record, pinned), ...countNotes(record, pinned.length > 0 ? pinned : cells)];
}

/** @param ordinary - the pinned cases whose placement no label names. */
function pinningNote(record: LabResult, ordinary: readonly Cell[]): string {
  const pinned = record.cells.filter(({ placement }) => placement.pinned);
  // Unpinned threads and a row's own workers may run on both CPUs of the control.
  const roundTrip = isAffectedByDistance(record) ? roundTripClause(record) : '';
  if (pinned.length === 0) return `Threads ran without pinning${roundTrip}.`;
  const pinnedTo = showsUnpinned(record) ? 'Pinned threads ran on' : 'Threads were pinned to';
  const cpus = new Set(pinned.flatMap(({ placement }) => placement.cpus.filter((cpu) => cpu !== null)));
  const pair = ordinary.find(({ threads }) => threads === 2)?.placement.cpus.filter((cpu) => cpu !== null);
  if (pair?.length === 2) {
    const opening = cpus.size > 2 ? 'Threads were pinned, and pairs of them ran on' : pinnedTo;
    return `${opening} CPUs ${listed(pair)}${pairDistance(record, pair)}.`;
  }
  if (cpus.size === 0) return 'Threads were pinned to each pair of CPUs in turn.';
  const list = cpus.size === 2 ? listed([...cpus].sort((a, b) => a - b)) : formatList(cpus);
  return `${pinnedTo} ${cpus.size === 1 ? 'CPU' : 'CPUs'} ${list}${roundTrip}.`;
}

function showsUnpinned({ cells, overview }: LabResult): boolean {
  const shown = new Set(overview.tables.flatMap(({ rows }) => rows.flatMap((row) => row.cells)));
  return cells.some(({ id, placement, simulatedNetwork }) => shown.has(id) && !placement.pinned && !simulatedNetwork);
}

/** A guest's topology does not say where its CPUs are, so a virtual machine has only the measured round trip. */
function pairDistance(record: LabResult, pair: readonly number[]): string {
  if (isVirtual(record)) return pair.every((cpu) => controlCpus(record)?.includes(cpu)) ? roundTripClause(record) : '';
  const places = placesByCpu(record.machine.topology.places ?? []);
  const distance = pairName(places.get(pair[0]), places.get(pair[1]), record.machine.cpu.kinds.length);
  return distance === null ? '' : ` (${distance})`;
}

function countNotes(record: LabResult, cells: readonly Cell[]): string[] {
  const byThreads = Map.groupBy(
    cells.filter(({ threads }) => threads > 2).sort((a, b) => a.threads - b.threads),
    ({ threads }) => threads,
  );
  return [...byThreads].flatMap(([threads, [cell]]) => {
    const count = counted(threads, 'thread');
    if (cell.placement.split) return `With ${count}, half of them ran on each of ${splitDomains(record)}.`;
    const landmark = landmarkOf(cell, record);
    if (landmark === undefined) return [];
    return cell.placement.pinned ? `${count} fill ${landmark}.` : `With ${count}, there is ${landmark}.`;
  });
}
