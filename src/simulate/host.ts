/** A simulated machine as the host of a lab. */
import type { Host } from '../lab/host.ts';
import { SETTINGS } from '../lab/settings.ts';
import { SimulatedCell } from './cell.ts';
import { describeSimulated, SIMULATED_WARNING } from './describe.ts';
import type { SimulatedMachine } from './machine.ts';

/** Virtual time has no noise but the model's, and no code that must be compiled first. */
const VIRTUAL = { trialsPerVisit: 1, trialMs: 1, warmupTrialMs: 0, mostWarmupTrials: 0 } as const;

export function simulatedHost(machine: SimulatedMachine, seed: number): Host {
  let opened = 0;
  return {
    topology: machine.topology,
    read: machine.read,
    isSimulated: true,
    describe: (label) => describeSimulated(machine, label),
    settings: (effort) => ({ ...SETTINGS[effort], ...VIRTUAL }),
    prepare: async () => ({
      kernels: new Map(),
      openCell: (setup) => new SimulatedCell(setup, machine, (seed + opened++) % 2 ** 31),
    }),
    controls: () => [],
    warnings: [SIMULATED_WARNING],
    viewsOf: ({ x }) => (x === null || x === 'threads' ? ['lines'] : []),
  };
}
