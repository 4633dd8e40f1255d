/** Which runs without a label belong to a machine that has one, as a student's lab does to the labelled suite. */
import { machineKey } from '../../results/format/machine-key.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { machineIdentity } from '../machines.ts';
import { chosenFolder, chosenName, type Origin } from './origin.ts';

/** Where a run is from. */
export interface Source {
  /** Equal for runs that are of one machine in any case. */
  readonly identity: string;
  /** Equal for runs of the same hardware from the same person, whatever their labels. */
  readonly owner: string;
  readonly hasLabel: boolean;
}

export function sourceOf(record: LabResult, origin: Origin): Source {
  const { machine } = record;
  const { student } = origin;
  const chosen = student?.name ?? chosenName(origin, record);
  // Without an id, the name of a file may be all that tells two machines apart.
  const place = student === null && machineKey(machine) !== null ? chosenFolder(origin, record) : chosen;
  return {
    // Like labels, students tell apart the machines of a room, which may share an id.
    identity: JSON.stringify([machineIdentity(machine, chosen), student]),
    owner: JSON.stringify([machineIdentity({ ...machine, label: null }, chosen), student, place]),
    hasLabel: machine.label !== null,
  };
}

/** Returns a function for the identity of a source's machine. With two labels, its owner may have two machines. */
export function identitiesAmong(all: readonly Source[]): (source: Source) => string {
  const labelled = Map.groupBy(
    all.filter(({ hasLabel }) => hasLabel),
    ({ owner }) => owner,
  );
  return ({ identity, owner, hasLabel }) => {
    const candidates = [...new Set(labelled.get(owner)?.map((other) => other.identity))];
    return !hasLabel && candidates.length === 1 ? candidates[0] : identity;
  };
}
