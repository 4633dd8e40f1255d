/** The states in which a machine may lower its clocks to save energy. */
import type { LabResult } from '../../../results/format/schema.ts';

interface PowerLimit {
  readonly name: string;
  /** Completes “The machine ran …”. */
  readonly phrase: string;
  readonly appliesTo: (record: LabResult) => boolean;
}

export const POWER_LIMITS: readonly PowerLimit[] = [
  { name: 'battery', phrase: 'on battery power', appliesTo: ({ environment }) => environment.power === 'battery' },
  {
    name: 'Low Power Mode',
    phrase: 'in Low Power Mode',
    appliesTo: ({ environment }) => environment.lowPowerMode === true,
  },
];
