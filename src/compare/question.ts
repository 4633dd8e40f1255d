/** Which of two questions a comparison answers: whether a version got slower, or how machines differ. */
import type { LabResult } from '../results/format/schema.ts';
import { haveEqualHardware, isOneHost } from './shared/runs/machine-identity.ts';
import type { Side } from './shared/runs/read-sides.ts';

export type Question = 'versions' | 'machines';

const ASSUMED_VERSIONS =
  'The hardware is equal, so these runs are compared as versions on one machine. If they are from different machines, add --different-machines.';
const ASSUMED_MACHINES =
  'The hardware is equal, but these runs are compared as different machines. If they are versions on one machine, add --same-machine.';

/** Runs are versions if their processors, topologies and ids are equal. A run from `--with` is always another machine. */
export function questionOf(sides: readonly Side[]): Question {
  return isOneHost(machinesOf(sides)) && !sides.some(({ isAdded }) => isAdded) ? 'versions' : 'machines';
}

/** Equal hardware leaves room for doubt, so this says what `questionOf` assumes, and which flag corrects it. */
export function assumptionAbout(sides: readonly Side[]): string | undefined {
  if (!haveEqualHardware(machinesOf(sides))) return undefined;
  return questionOf(sides) === 'versions' ? ASSUMED_VERSIONS : ASSUMED_MACHINES;
}

function machinesOf(sides: readonly Side[]): LabResult['machine'][] {
  return sides.map(({ runs }) => runs[0].record.machine);
}
