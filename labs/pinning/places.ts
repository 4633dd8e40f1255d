/** The rows that the claims are about, by where their threads ran. */
import type { AnySubject, Backend } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/findings.ts';
import { DISTANCE_NAMES, distanceOf } from '../../src/results/cpu-distance.ts';
import { placesByCpu } from '../../src/results/cpu-order.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import type { SummaryRow } from '../../src/results/summary.ts';
import { isApart } from './sites.ts';

const BACKENDS: readonly Backend[] = ['js', 'wasm'];

/** Sections in which every thread can have a CPU: its threads wait for each other, or they share nothing. */
const COUPLED = ['ring', 'round-trip', 'lock', 'group'] as const;
const INDEPENDENT = ['own-work'] as const;

/** `apart`: pinned, each to a core of its own as long as there are cores. `other`: pinned in another way. */
export type Place = 'apart' | 'unpinned' | 'siblings' | 'one CPU' | 'other';

/** One cell in two places. */
export interface Pair {
  readonly over: SummaryRow;
  readonly under: SummaryRow;
}

/** `null`: the threads were to be pinned, and it was not confirmed that they were. */
function placeOf({ record }: Findings, { placement, threads }: Cell): Place | null {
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
  return isApart({ policy }) ? 'apart' : 'other';
}

/** As far apart as two threads can be pinned here: siblings where there is no second core. */
export function farthest(found: Findings): Place {
  const isOneCore = (cell: Cell) => isApart(cell.placement) && placeOf(found, cell) === 'siblings';
  return found.record.cells.some(isOneCore) ? 'siblings' : 'apart';
}

/** Cells of a section that ran at `over` and, alike in all else, at `under`. */
export function pairsAt<S extends AnySubject>(
  found: Findings,
  section: string,
  [over, under]: readonly [Place, Place],
  fits: (subject: S) => boolean = () => true,
): Pair[] {
  return BACKENDS.flatMap((backend) => {
    const at = (place: Place) =>
      found.rows<S>(section, backend, (subject, { cell }) => placeOf(found, cell) === place && fits(subject));
    const others = at(under);
    return at(over).flatMap((row): Pair[] => {
      const { subject, threads } = row.cell;
      const other = others.find(({ cell }) => cell.subject === subject && cell.threads === threads);
      return other ? [{ over: row, under: other }] : [];
    });
  });
}

/** Pinned and unpinned, wherever every thread can have a CPU. */
export function pinnedAndNot(found: Findings, what: 'coupled' | 'independent'): Pair[] {
  const sections = what === 'coupled' ? COUPLED : INDEPENDENT;
  return sections.flatMap((section) => pairsAt(found, section, [farthest(found), 'unpinned']));
}

/** All cells of unpinned threads that could have had a CPU each. */
export function unpinned(found: Findings): SummaryRow[] {
  return [...COUPLED, ...INDEPENDENT].flatMap((section) =>
    BACKENDS.flatMap((backend) => found.rows(section, backend, (_, { cell }) => placeOf(found, cell) === 'unpinned')),
  );
}
