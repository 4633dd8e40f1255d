/** What runs a lab: this machine with real threads, or a simulated one (src/simulate/host.ts). */

import { canPin } from '../../machine/affinity.ts';
import { napNs } from '../../machine/environment/nap.ts';
import { readCpus, sleepForSample } from '../../machine/environment/other-load.ts';
import { systemWarnings } from '../../machine/environment/warnings.ts';
import { describeMachine } from '../../machine/fingerprint.ts';
import { liveRead, type Read } from '../../machine/read.ts';
import { requestFullSpeed } from '../../machine/threads/full-speed.ts';
import { warmThreadPool } from '../../machine/threads/warm-thread-pool.ts';
import { LAYOUT_FILES } from '../../machine/topology/layout.ts';
import { readTopology } from '../../machine/topology.ts';
import type { MachineInfo, MachineWarning, Topology } from '../../machine/types.ts';
import { tickMsOf } from '../../results/caveats/coarse-timer.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { settingsFor } from '../plan/budget.ts';
import type { Plan, PlannedCell } from '../plan/plan.ts';
import type { Settings } from '../plan/settings.ts';
import type { Effort } from '../spec.ts';
import { type CompileProgress, compilePlan } from './compile-plan.ts';
import { takeControls, timePauses } from './controls.ts';
import type { CpuCounters } from './other-programs.ts';
import type { RunOptions } from './run.ts';

export interface Host {
  readonly topology: Topology;
  /** Its pseudo-files. */
  readonly read: Read;
  readonly isSimulated: boolean;
  /** The system has no call that pins a thread, or koffi is missing. */
  readonly cannotPin?: boolean;
  describe(label?: string): MachineInfo;
  settings(effort: Effort, plan: Plan, budgetS?: number): Settings;
  /** Milliseconds of all visits of each case, where they depend on the host's speed and not on the settings alone. */
  estimate?(plan: Plan, settings: Settings, progress: CompileProgress): Promise<ReadonlyMap<PlannedCell, number>>;
  /** All that a run needs before it starts: compiled kernels, and how to open a cell. */
  prepare(
    plan: Plan,
    progress: CompileProgress,
  ): Promise<Pick<RunOptions, 'openCell'> & { readonly kernels: ReadonlyMap<string, WebAssembly.Module> }>;
  /** Figures by which a reader sees whether the machine changed during the run. */
  controls(kernels: ReadonlyMap<string, WebAssembly.Module>): LabResult['controls'];
  pauseNs?(kernels: Iterable<WebAssembly.Module>): LabResult['pauseNs'];
  /** They show what other programs use. Absent: the machine has no other programs. */
  readonly cpuCounters?: CpuCounters;
  /** How long a nap lasts. Absent: time is virtual. */
  napNs?(): number;
  readonly warnings: readonly MachineWarning[];
}

export function thisMachine(): Host {
  const topology = readTopology();
  return {
    topology,
    read: liveRead,
    isSimulated: false,
    cannotPin: !canPin(),
    describe: (label) => describeMachine(topology, label === undefined ? {} : { label }),
    settings: (effort, { cells, cpus }, budgetS) => settingsFor(effort, cells, cpus, budgetS, tickMsOf(napNs())),
    async prepare(plan, progress) {
      const kernels = await compilePlan(plan, progress);
      await warmThreadPool();
      return { kernels };
    },
    napNs,
    controls: takeControls,
    pauseNs: timePauses,
    cpuCounters: { read: readCpus, sleep: sleepForSample },
    warnings: systemWarnings(liveRead(LAYOUT_FILES.failure) ?? null, requestFullSpeed()),
  };
}
