/** CPU time that waiting burns, from the evidence that each thread leaves in the record. */
import type { EventcountSpec } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Quantity } from '../../src/lab/conclude/quantities.ts';
import { minBlocksOf } from '../../src/results/caveats/doubts.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { cpuNsByBlock, typicalCpuNs } from '../../src/results/values/cpu-per-operation.ts';
import { pairedRatio } from '../../src/stats/ratio.ts';

/** Parking wakes later than spinning, so it pays only where it saves this factor of CPU time. */
const WORTHWHILE = 2;

/** Of the threads that are studied, per operation. */
export const CPU_TIME: Quantity = {
  id: 'cpu-time',
  unit: 'ns',
  measure({ resampling }, row, than) {
    if (than === undefined) {
      const estimate = typicalCpuNs(row.cell);
      return estimate === null ? null : { estimate, low: null, high: null };
    }
    const [own, other] = [row, than].map(({ cell }) => cpuNsByBlock(cell));
    if (own === null || other === null) return null;
    const common = [...own.keys()].filter((block) => other.has(block));
    if (common.length < Math.min(minBlocksOf(row.cell), minBlocksOf(than.cell))) return null;
    const [a, b] = [own, other].map((of) => common.map((block) => of.get(block) ?? []));
    return pairedRatio(a, b, resampling);
  },
};

export function isBusyForMostOfWait(cell: Cell): boolean {
  return (typicalCpuNs(cell) ?? 0) > (1000 * cell.params.gapUs) / 2;
}

export function lacksCpuTime({ record }: Findings): string | undefined {
  const threads = record.cells.flatMap(({ trials }) => trials.flatMap(({ perThread }) => perThread));
  const isUnknown = threads.length > 0 && threads.every(({ cpuNs }) => cpuNs === null);
  return isUnknown ? 'a system that reports the CPU time of a thread precisely' : undefined;
}

type Fits = (eventcount: EventcountSpec) => boolean;

/** The shortest measured wait from which on parking always pays, and the CPU time of spinning over parking there. */
export function paysFrom(found: Findings, section: string, spins: Fits, parks: Fits): Figure[] {
  const parked = found.rows<EventcountSpec>(section, 'js', parks);
  const waits = found
    .rows<EventcountSpec>(section, 'js', spins)
    .flatMap((spinning) => {
      const us = spinning.cell.params.gapUs;
      const asleep = parked.find(({ cell }) => cell.params.gapUs === us);
      return asleep ? found.figure(spinning, asleep, {}, CPU_TIME).map((ratio) => ({ us, ratio })) : [];
    })
    .sort((a, b) => a.us - b.us);
  const from = waits[waits.findLastIndex(({ ratio }) => (ratio.low ?? 0) <= WORTHWHILE) + 1];
  if (from === undefined) return [];
  const wait = { cells: [], label: 'shortest wait', quantity: 'wait', unit: 'µs', low: null, high: null };
  return [{ ...wait, estimate: from.us }, from.ratio];
}
