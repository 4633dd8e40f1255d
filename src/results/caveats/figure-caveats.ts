/** What limits a figure that a sentence states. Labs word their findings, and never these. */
import { isDeepStrictEqual } from 'node:util';
import { twoDigits } from '../../io/quantity.ts';
import type { Cell, Figure } from '../format/schema.ts';
import { distortionOf } from './disturbance.ts';
import { comparesUnverified } from './placement-doubts.ts';

interface Comparison {
  readonly figure: Figure;
  readonly cell: Cell;
  readonly than: Cell;
}

/** Each gives a sentence, or `null` where it does not apply. */
const CAVEATS: readonly ((comparisons: readonly Comparison[]) => string | null)[] = [
  superlinear,
  unverified,
  disturbed,
];

/** Returns a sentence for each limit of these figures. */
export function caveatsOf(figures: readonly Figure[], cells: ReadonlyMap<string, Cell>): string[] {
  const comparisons = figures.flatMap((figure) => {
    const [cell, than] = figure.cells.map((id) => cells.get(id));
    return cell && than ? { figure, cell, than } : [];
  });
  return CAVEATS.flatMap((caveat) => caveat(comparisons) ?? []);
}

/** A speedup over one thread exceeds the thread count. Of several, the one with the highest lower bound is explained. */
export function superlinear(comparisons: readonly Comparison[]): string | null {
  const [worst] = comparisons
    .filter(({ figure, cell }) => figure.quantity === 'speed' && visiblyExceeds(figure.estimate, cell.threads))
    .filter(({ cell, than }) => cell.threads > 1 && than.threads === 1 && isSameWork(cell, than))
    .sort((a, b) => (b.figure.low ?? 0) - (a.figure.low ?? 0));
  if (worst === undefined) return null;
  const { threads } = worst.cell;
  const limit = `${threads} threads allow at most ${threads}x`;
  const { low } = worst.figure;
  if (low !== null && low <= threads) return `${limit}, and the confidence interval includes that value.`;
  return `${limit}, so the single thread may have been slowed down, or had less cache.`;
}

/** Findings show two digits, and "2.0x" has no excess to explain. */
function visiblyExceeds(speedup: number, limit: number): boolean {
  return speedup > limit && twoDigits(speedup) !== twoDigits(limit);
}

/** A dispatcher only divides a job, so its work is also that of its section's baseline, a plain loop. */
function isSameWork(cell: Cell, than: Cell): boolean {
  const isSameAlgorithm = cell.subject === than.subject || (than.kind === 'dispatch' && than.baseline);
  return isSameAlgorithm && isDeepStrictEqual(workOf(cell), workOf(than));
}

function workOf({ scenario, backend, params }: Cell): unknown[] {
  return [scenario, backend, { ...params, threads: 1 }];
}

function disturbed(comparisons: readonly Comparison[]): string | null {
  const isOpen = ({ figure: { low, high } }: Comparison): boolean => (low ?? 0) <= 1 && (high ?? 1) >= 1;
  return comparisons.filter(isOpen).some(({ cell, than }) => distortionOf(cell) * distortionOf(than) > 1)
    ? 'The trials were disturbed, which may hide a difference.'
    : null;
}

function unverified(comparisons: readonly Comparison[]): string | null {
  return comparisons.some(({ cell, than }) => comparesUnverified(cell, than))
    ? 'The placement was not verified.'
    : null;
}
