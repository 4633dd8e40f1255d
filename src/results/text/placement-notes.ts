/** Where the threads of a run were, in a few words for its screen. */

import { counted, listed } from '../../io/counted.ts';
import { formatList } from '../../machine/parse-list.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { planOf } from '../format/upgrade.ts';
import { placesByCpu } from '../values/cpu-order.ts';
import { controlCpus, isAffectedByDistance } from '../values/distances.ts';
import { landmarkOf } from '../values/thread-landmarks.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { pairName } from './cpu-distance.ts';
import { isVirtual, roundTripLabel } from './distance-text.ts';
import { splitDomains } from './placement-span.ts';

/** `Pinned threads; pairs on CPUs 0 and 1 (same L3).`, then a sentence for each thread count that is placed in a notable way. */
export function placementNotes(record: LabResult): string[] {
  if (record.cells.every(({ trials }) => trials.length === 0)) return [];
  // The labels of a section that compares placements name them.
  const sections = record.sections.filter((section) => !planOf(section, record).comparesPlacements);
  const ids = new Set(sections.flatMap(({ cells }) => cells));
  const cells = record.cells.filter((cell) => ids.has(cell.id) && cell.threads <= cpusOf(cell, record));
  const pinned = cells.filter(({ placement }) => placement.pinned);
  return [pinningNote(record, pinned), ...countNotes(record, pinned.length > 0 ? pinned : cells)];
}

/** @param ordinary - the pinned cases whose placement no label names. */
function pinningNote(record: LabResult, ordinary: readonly Cell[]): string {
  const pinned = record.cells.filter(({ placement }) => placement.pinned);
  // Unpinned threads and a row's own workers may run on both CPUs of the control.
  const label = isAffectedByDistance(record) ? roundTripLabel(record) : null;
  const roundTrip = label === null ? '' : `, ${label}`;
  if (pinned.length === 0) return `Threads are not pinned${roundTrip}.`;
  const pair = ordinary.find(({ threads }) => threads === 2)?.placement.cpus.filter((cpu) => cpu !== null);
  if (pair?.length === 2) {
    const places = placesByCpu(record.machine.topology.places ?? []);
    const isControlled = pair.every((cpu) => controlCpus(record)?.includes(cpu));
    const measured = isControlled ? roundTripLabel(record) : null;
    const distance = isVirtual(record)
      ? null
      : pairName(places.get(pair[0]), places.get(pair[1]), record.machine.cpu.kinds.length);
    if (measured) return `Pinned threads; pairs on CPUs ${listed(pair)}, ${measured}.`;
    return `Pinned threads; pairs on CPUs ${listed(pair)}${distance === null ? '' : ` (${distance})`}.`;
  }
  const cpus = new Set(pinned.flatMap(({ placement }) => placement.cpus.filter((cpu) => cpu !== null)));
  if (cpus.size === 0) return 'Threads are pinned to each pair of CPUs in turn.';
  return `Pinned threads run on ${cpus.size === 1 ? 'CPU' : 'CPUs'} ${formatList(cpus)}${roundTrip}.`;
}

function countNotes(record: LabResult, cells: readonly Cell[]): string[] {
  const byThreads = Map.groupBy(
    cells.filter(({ threads }) => threads > 2).sort((a, b) => a.threads - b.threads),
    ({ threads }) => threads,
  );
  return [...byThreads].flatMap(([threads, [cell]]) => {
    const where = cell.placement.split ? `half on each of ${splitDomains(record)}` : landmarkOf(cell, record);
    return where === undefined ? [] : `${counted(threads, 'thread')}: ${where}.`;
  });
}
