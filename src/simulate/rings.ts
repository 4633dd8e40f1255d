/** The distances between the CPUs that a cell uses, and what they cost. */
import { DISTANCES, type Distance, distanceOf, type Located } from '../machine/distance.ts';
import { SourceRefused } from '../machine/topology/source-refused.ts';
import type { Cpu } from '../machine/types.ts';
import { JITTER, REQUEST_LEG, type Ring, SOONER_NS } from './lines.ts';
import type { MachineProfile, Transfer } from './profile.ts';

/** Latencies in the middle of their range take as long as the profile says. */
const TYPICAL = 1 + JITTER / 2;

/** For each of `cpus`, the others by distance, nearest first, as sets of indexes into `cpus`. */
export function ringsOf(cpus: readonly Cpu[], profile: MachineProfile): readonly (readonly Ring[])[] {
  return cpus.map((_, self) => ringsAround(self, cpus, profile));
}

/** @throws SourceRefused if the profile lacks the cost of a distance. */
export function ringsAround(self: number, cpus: readonly Cpu[], { costs }: MachineProfile): readonly Ring[] {
  const from = located(cpus[self]);
  const rings = new Map<Distance, Ring>();
  for (const [index, to] of cpus.entries()) {
    if (index === self) continue;
    const distance = distanceOf(from, located(to)) ?? 'other-package';
    let ring = rings.get(distance);
    if (!ring) {
      const { modified, clean } = transferAt(costs.transfer, distance);
      // A handoff is an operation and two of the three ways: the request is already there when the other CPU is done.
      const latency = Math.max(0, modified - costs.atomic + SOONER_NS) / (1 - REQUEST_LEG) / TYPICAL;
      const isNear = DISTANCES.indexOf(distance) <= DISTANCES.indexOf('same-l3');
      ring = {
        modified: latency,
        clean: Math.max(0, clean - costs.access) / TYPICAL,
        isNear,
        cpus: new Uint32Array(Math.ceil(cpus.length / 32)),
      };
      rings.set(distance, ring);
    }
    ring.cpus[index >> 5] |= 1 << (index & 31);
  }
  return DISTANCES.flatMap((distance) => rings.get(distance) ?? []);
}

function located({ id, ...place }: Cpu): Located {
  return { cpu: id, ...place };
}

/** A level that the profile does not name costs as much as the next one outside. */
export function transferAt(transfer: MachineProfile['costs']['transfer'], distance: Distance): Transfer {
  for (const further of DISTANCES.slice(DISTANCES.indexOf(distance))) {
    const known = transfer[further];
    if (known) return known;
  }
  throw new SourceRefused(
    `Expected costs.transfer to have ${distance} or a distance beyond it, found neither: add one.`,
  );
}
