/** What runs a lab: this machine with real threads, or a simulated one. */
import { takeControls } from '../../lab/controls.ts';
import type { Plan } from '../../lab/plan.ts';
import type { RunOptions } from '../../lab/run.ts';
import { SETTINGS, type Settings, settingsFor } from '../../lab/settings.ts';
import type { Effort } from '../../lab/spec.ts';
import { describeMachine } from '../../machine/fingerprint.ts';
import { liveRead, type Read } from '../../machine/read.ts';
import { readTopology } from '../../machine/topology.ts';
import type { MachineInfo, MachineWarning, Topology } from '../../machine/types.ts';
import { warmThreadPool } from '../../machine/warm-thread-pool.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { SimulatedCell } from '../../simulate/cell.ts';
import { describeSimulated, SIMULATED_WARNING } from '../../simulate/describe.ts';
import type { SimulatedMachine } from '../../simulate/machine.ts';
import type { Progress } from '../terminal/progress.ts';
import { compilePlan } from './plan-kernels.ts';

export interface Host {
  readonly topology: Topology;
  /** Its pseudo-files. */
  readonly read: Read;
  readonly isSimulated: boolean;
  describe(label?: string): MachineInfo;
  settings(effort: Effort, plan: Plan, budgetS?: number): Settings;
  /** All that a run needs before it starts: compiled kernels, and how to open a cell. */
  prepare(
    plan: Plan,
    progress: Progress,
  ): Promise<Pick<RunOptions, 'openCell'> & { readonly kernels: ReadonlyMap<string, WebAssembly.Module> }>;
  /** Figures by which a reader sees whether the machine changed during the run. */
  controls(): LabResult['controls'];
  readonly warnings: readonly MachineWarning[];
  /** Besides those that the lab names. */
  viewsOf(section: LabResult['sections'][number]): readonly string[];
}

export function thisMachine(): Host {
  const topology = readTopology();
  return {
    topology,
    read: liveRead,
    isSimulated: false,
    describe: (label) => describeMachine(topology, label === undefined ? {} : { label }),
    settings: (effort, { cells, cpus }, budgetS) => settingsFor(effort, cells, cpus, budgetS),
    async prepare(plan, progress) {
      const kernels = await compilePlan(plan, progress);
      await warmThreadPool();
      return { kernels };
    },
    controls: takeControls,
    warnings: [],
    viewsOf: () => [],
  };
}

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
