/** How much memory runs need, from their plans. */
import type { Registry } from '../../kernel/registry.ts';
import type { MemoryNeed, MemoryNeeds } from '../../machine/doctor/examination.ts';
import { usualPin } from '../../machine/pin.ts';
import type { Topology } from '../../machine/types.ts';
import { WORKER_MIB } from '../../machine/worker-memory.ts';
import type { Effort, LabSpec } from '../spec.ts';
import type { Choice } from './choice.ts';
import { groupsOf, workersOf } from './groups.ts';
import { type Plan, planRun } from './plan.ts';

/** The main thread with the algorithms, their compiled kernels, the trials and the report; and the control's workers. */
const PROCESS_MIB = 300;
/** The shared memory of earlier cases stays until the garbage collector finds it. */
const LIVE_BUFFERS = 3;

/** The peak of a run, in MiB. A case that is measured alone starts its workers while those of the previous group exit. */
function peakMiB(plan: Plan, maxParked: number): number {
  const groups = groupsOf(plan, maxParked).flat();
  const [largest, ...others] = groups.map(({ cells }) => cells).sort((a, b) => workersOf(b) - workersOf(a));
  if (!largest) return PROCESS_MIB;
  const overlapping = others.find((cells) => cells.length === 1 || largest.length === 1) ?? [];
  const buffer = Math.max(...plan.cells.map(({ megabytes }) => megabytes));
  return Math.ceil(PROCESS_MIB + WORKER_MIB * workersOf([...largest, ...overlapping]) + LIVE_BUFFERS * buffer);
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
