import type { LabResult } from '../format/schema.ts';

/** What identical code may differ by when this machine has not been calibrated. */
export const ASSUMED_FLOOR = 0.05;

/** What calibrations measure: other code may scatter more, or less. */
const SCOPE = 'rings, locks and counters';

/** The band around a ratio of 1 that counts as "the same", as a share, and where the figure comes from. */
export interface NoiseFloor {
  readonly ratio: number;
  readonly from: string;
}

export function noiseFloor({ noiseFloor }: LabResult): NoiseFloor {
  return noiseFloor === null
    ? { ratio: ASSUMED_FLOOR, from: 'assumed: this machine has not been calibrated' }
    : { ratio: noiseFloor.ratio, from: `measured by ${noiseFloor.from} on ${SCOPE}` };
}
