/**
 * Controls for a cause that lies in the workload. Two algorithms differ in many ways, so their ratio shows such a cause only
 * if it is smaller in the same run without that cause.
 */
import type { Cell } from '../../results/format/schema.ts';
import { exceedsTie } from '../../results/values/contest.ts';
import { summarize } from '../../results/values/summary.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import type { Findings } from './findings.ts';

/** Returns whether the slower case loses more than it does with one thread. */
export function growsWithContention(slower: Cell, faster: Cell, found: Findings): boolean {
  return exceedsControl(found, [slower, faster], ({ threads }) => threads === 1);
}

/** Returns whether the slower case loses more than it does with a CPU for each thread. */
export function growsWithSharedCpus(slower: Cell, faster: Cell, found: Findings): boolean {
  return exceedsControl(found, [slower, faster], (cell) => cell.threads <= cpusOf(cell, found.record));
}

function exceedsControl({ record }: Findings, pair: readonly Cell[], isControl: (cell: Cell) => boolean): boolean {
  const rows = summarize(record)
    .flatMap((section) => section.rows)
    .sort((a, b) => b.cell.threads - a.cell.threads);
  const ratioOf = (fits: (own: Cell, other: Cell) => boolean): number => {
    const [slower, faster] = pair.map((own) => rows.find(({ cell }) => fits(own, cell))?.perOpNs ?? Number.NaN);
    return slower / faster;
  };
  const measured = ratioOf((own, other) => other.id === own.id);
  const control = ratioOf((own, other) => isControl(other) && differsOnlyInThreads(own, other));
  return exceedsTie(measured / control);
}

function differsOnlyInThreads(cell: Cell, other: Cell): boolean {
  const isSameCode = (['subject', 'scenario', 'backend'] as const).every((key) => cell[key] === other[key]);
  return (
    isSameCode &&
    Object.entries(cell.params).every(([name, value]) => name === 'threads' || other.params[name] === value)
  );
}
