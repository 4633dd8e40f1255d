/** The rows of a run, by where their threads ran. */
import type { AnySubject, Backend } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { DISTANCE_NAMES, distanceOf } from '../../src/results/text/cpu-distance.ts';
import { placesByCpu } from '../../src/results/values/cpu-order.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { isApart, SLOW_CORES } from './sites.ts';

const BACKENDS: readonly Backend[] = ['js', 'wasm'];

/** `apart`: pinned, each to a core of its own as long as there are cores. `compact` and `scatter`: by these policies. */
export type Place = 'apart' | 'unpinned' | 'siblings' | 'slow cores' | 'one CPU' | 'compact' | 'scatter';

/** One cell in two places. */
export interface Pair {
  readonly over: SummaryRow;
  readonly under: SummaryRow;
}

/** `null`: the threads were to be pinned, and it was not confirmed that they were. */
export function placeOf({ record }: Findings, { placement, threads }: Cell): Place | null {
  const { policy, cpus, verified } = placement;
  if (policy === 'none') return 'unpinned';
  if (!verified) return null;
  const distinct = new Set(cpus).size;
  if (threads > 1 && distinct === 1) return 'one CPU';
  // On a machine with one core, `cores` is a pair of siblings.
  const places = placesByCpu(record.machine.topology.places ?? []);
  const [first, ...others] = cpus.map((cpu) => places.get(cpu ?? -1));
  const areSiblings = others.every((other) => distanceOf(first, other) === DISTANCE_NAMES['smt-siblings']);
  if (policy === 'smt-pair' || (others.length > 0 && distinct === cpus.length && areSiblings)) return 'siblings';
  if (policy === SLOW_CORES.policy) return 'slow cores';
  if (isApart({ policy })) return 'apart';
  return policy === 'compact' ? 'compact' : 'scatter';
}

/** As far apart as two threads can be pinned here: siblings where there is no second core. */
export function farthest(found: Findings): Place {
  const isOneCore = (cell: Cell) => isApart(cell.placement) && placeOf(found, cell) === 'siblings';
  return found.record.cells.some(isOneCore) ? 'siblings' : 'apart';
}

/** The cases of a section in one place, JavaScript first. */
export function rowsAt<S extends AnySubject>(
  found: Findings,
  section: string,
  place: Place,
  fits: (subject: S) => boolean = () => true,
): SummaryRow[] {
  return BACKENDS.flatMap((backend) =>
    found.rows<S>(section, backend, (subject, { cell }) => placeOf(found, cell) === place && fits(subject)),
  );
}

/** Cells of a section that ran at `over` and, alike in all else, at `under`. */
export function pairsAt<S extends AnySubject>(
  found: Findings,
  section: string,
  [over, under]: readonly [Place, Place],
  fits?: (subject: S) => boolean,
): Pair[] {
  const others = rowsAt(found, section, under, fits);
  return rowsAt(found, section, over, fits).flatMap((row): Pair[] => {
    const { subject, backend, threads } = row.cell;
    const other = others.find(
      ({ cell }) => cell.subject === subject && cell.backend === backend && cell.threads === threads,
    );
    return other ? [{ over: row, under: other }] : [];
  });
}

/** What the run lacked to put its threads in different places. */
export function lacksPlacements(found: Findings): string | undefined {
  if (found.cpus < 2) return '2 CPUs';
  const isPinned = found.record.cells.some(({ placement }) => placement.policy !== 'none' && placement.verified);
  return isPinned ? undefined : 'pinned threads';
}
