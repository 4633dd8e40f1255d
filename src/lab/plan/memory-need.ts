/** How much memory runs need, from their plans. */
import type { Registry } from '../../kernel/registry.ts';
import type { MemoryNeed, MemoryNeeds } from '../../machine/doctor/examination.ts';
import { usualPin } from '../../machine/placement/pin.ts';
import { KEPT_HEAP_MIB, WORKER_MIB } from '../../machine/threads/worker-memory.ts';
import type { Topology } from '../../machine/types.ts';
import { sum } from '../../stats/sum.ts';
import type { Effort, LabSpec } from '../spec.ts';
import type { Choice } from './choice.ts';
import { groupsOf, keptWorkersOf, workersOf } from './groups.ts';
import { type Plan, planRun } from './plan.ts';

/** The main thread with the algorithms, their compiled kernels, the trials and the report; and the control's workers. */
const PROCESS_MIB = 300;
/** The shared memory of earlier cases stays until the garbage collector finds it. */
const LIVE_BUFFERS = 3;

/** The peak of a run, in MiB: its largest group, beside what the kept workers and visits hold of earlier ones. */
function peakMiB(plan: Plan, maxParked: number): number {
  const largest = Math.max(
    0,
    ...groupsOf(plan, maxParked)
      .flat()
      .map(({ cells }) => workersOf(cells)),
  );
  const data = sum(plan.cells.map(({ megabytes }) => megabytes));
  const kept = Math.min(KEPT_HEAP_MIB * keptWorkersOf(plan.cells).size + data, WORKER_MIB * maxParked);
  const buffer = Math.max(0, ...plan.cells.map(({ megabytes }) => megabytes));
  return Math.ceil(PROCESS_MIB + WORKER_MIB * largest + kept + LIVE_BUFFERS * buffer);
}

/** The lab that needs the most in a default run, and in a thorough one. */
export function memoryNeeds(
  labs: readonly LabSpec[],
  registry: Registry,
  topology: Topology,
  { maxParked, ...limits }: Pick<Choice, 'maxWorkers' | 'cpuQuota' | 'l3MB'> & { readonly maxParked: number },
): MemoryNeeds {
  const largest = (effort: Effort): MemoryNeed => {
    const usual = { subjects: null, backends: ['js', 'wasm'], threads: null, capacitySlots: 1024 } as const;
    const choice = { ...usual, ...limits, effort, pin: usualPin(topology) };
    return labs
      .map((lab) => ({ lab: lab.name, megabytes: peakMiB(planRun(lab, registry, topology, choice), maxParked) }))
      .reduce((most, one) => (one.megabytes > most.megabytes ? one : most));
  };
  return { default: largest('default'), thorough: largest('thorough') };
}
