/** Matching cases whose sides did different work. Their values are shown, but their ratio is in no mean. */
import { pairsOf } from '../results/values/pair-matrix.ts';
import { cpusOf } from '../results/values/usable-cpus.ts';
import { isOversubscribed, type Occurrence } from './cases.ts';
import type { Match } from './match-cells.ts';

/** How the work differs, as the beginning of a sentence. */
export function unequalWorkIn({ occurrences }: Pick<Match, 'occurrences'>): string | undefined {
  const firsts = occurrences.flatMap((side) => side.slice(0, 1));
  const cpus = firsts.map(({ cell, record }) => cpusOf(cell, record));
  if (firsts.some(({ cell, record }) => isOversubscribed(cell, record)) && new Set(cpus).size > 1)
    return `The oversubscribed threads ran on different numbers of CPUs (${cpus.join(' against ')})`;
  const distances = firsts.flatMap((one) => medianDistance(one) ?? []);
  if (new Set(distances).size > 1)
    return `The median pair of CPUs is at different distances (${distances.join(' against ')})`;
  return undefined;
}

/** Of a case that visits all pairs of CPUs, if the topology is known. */
function medianDistance({ cell, record }: Occurrence): string | null {
  if (cell.pairs === undefined) return null;
  const pairs = pairsOf(cell, record.machine.topology.places ?? []).sort((a, b) => a.ns - b.ns);
  return pairs.at(pairs.length >> 1)?.distance ?? null;
}
