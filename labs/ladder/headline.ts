/** The sentence that the lab is about: how far is another core from a function call, and a network from another core? */
import type { CallSpec } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/findings.ts';
import { COST } from '../../src/lab/quantities.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { LAN } from '../../src/results/network-latencies.ts';

export const isFunction = ({ callee }: CallSpec): boolean => callee === 'same-thread';

/** Both factors, or none: half of the sentence answers nothing. */
export function outsideOverInside(found: Findings): Figure[] {
  const [call] = found.rows<CallSpec>('calls', 'js', isFunction);
  const [hop] = found.rows('hop', 'js');
  const [inside] = found.figure(hop, call, {}, COST);
  const [outside] = found.figure(hop);
  if (inside === undefined || outside === undefined) return [];
  const times = (ns: number | null) => (ns === null ? null : LAN.ns / ns);
  const { cells, estimate, low, high } = outside;
  return [
    inside,
    {
      cells,
      label: `${LAN.name} (reference) / message to another core`,
      quantity: 'cost',
      unit: 'x',
      estimate: LAN.ns / estimate,
      low: times(high),
      high: times(low),
    },
  ];
}
