/** On which CPUs, and with which thread counts, the sections of a run are planned. */
import { isSelection, restrict } from '../../machine/placement/pin.ts';
import { coresOrder } from '../../machine/placement/placement-order.ts';
import { PAIR_POLICIES } from '../../machine/placement/placement-pairs.ts';
import { place } from '../../machine/placement.ts';
import type { Cpu, Topology } from '../../machine/types.ts';
import type { LabSpec, SweepContext } from '../spec.ts';
import type { Choice } from './choice.ts';
import { BUDGET_S } from './settings.ts';
import { ascending, curveOver, doublingOver, fastestCores, MAX_QUICK_THREADS, MAX_THREADS } from './thread-counts.ts';

export interface Stage {
  readonly context: SweepContext;
  /** The policy of sections without sites of their own. */
  readonly pin: string;
  /** Cells with so many threads run on these CPUs, half on each of two sockets; `null`: none do. */
  readonly split: { readonly threads: number; readonly topology: Topology } | null;
}

/** Plans that a small machine gets in any case. */
const MIN_WORKERS = 16;

/** The whole run's stage, and that of two of its CPUs if sections with `crowds` need it. */
export function stagesOf(lab: LabSpec, machine: Topology, choice: Choice): { main: Stage; crowd: Stage | null } {
  const main = stageOf(lab, machine, choice);
  const { threads, cpus, topology } = main.context;
  if (choice.threads || !canCrowd(choice.pin) || threads.some((count) => count > cpus)) return { main, crowd: null };
  const pin = [...new Set(place(topology, choice.pin, 2).cpus)].join();
  return { main, crowd: stageOf(lab, machine, { ...choice, pin }) };
}

function stageOf(lab: LabSpec, machine: Topology, choice: Choice): Stage {
  const { effort, pin, capacitySlots, l3MB = null, tickMs = 0, isSimulated = false } = choice;
  const topology = restrict(machine, pin);
  const all = fillOrder(topology, pin);
  const cpus = all.length;
  const maxThreads = lab.maxThreads ?? MAX_THREADS;
  const maxWorkers = Math.min(Math.max(choice.maxWorkers ?? MAX_THREADS, MIN_WORKERS), MAX_THREADS);
  const isShort = effort === 'quick' && !isSimulated && (choice.budgetS ?? 0) <= BUDGET_S.quick;
  const limits = [maxThreads, maxWorkers, isShort ? MAX_QUICK_THREADS : cpus, choice.cpuQuota ?? cpus];
  const end = Math.min(cpus, Math.max(2, Math.floor(Math.min(...limits))));
  const halves = lab.maxThreads !== undefined && !choice.threads && pin === 'cores' ? onTwoSockets(all, end) : null;
  const fastest = fastestCores(topology).filter((count) => count < end);
  const order = halves ?? all.slice(0, end);
  const curve = ascending([...curveOver(order, effort), ...fastest]);
  const range = { curve, doubling: doublingOver(order, effort), maxWorkers, maxThreads, canCrowd: canCrowd(pin) };
  const threads = choice.threads ?? lab.threads(cpus, range);
  const isBrief = effort !== 'thorough' && choice.threads === null && choice.subjects === null;
  const isUnpinned = pin === 'none' || choice.cannotPin === true;
  const only = (cpu: Cpu): Cpu => ({ ...cpu, allowed: halves?.includes(cpu) ?? false });
  return {
    context: {
      effort,
      threads,
      isBrief,
      cpus,
      maxThreads: choice.threads ? Math.max(...choice.threads) : end,
      capacitySlots,
      l3MB,
      topology,
      isUnpinned,
      isSimulated,
      tickMs,
    },
    pin,
    split: halves && { threads: end, topology: { ...topology, cpus: topology.cpus.map(only) } },
  };
}

/** Whether the policy pins any number of threads. */
function canCrowd(pin: string): boolean {
  return pin !== 'none' && !(pin in PAIR_POLICIES);
}

/** The usable CPUs in the order in which threads fill them. Schedulers place unpinned threads much as `cores` does. */
function fillOrder(topology: Topology, pin: string): (Cpu | null)[] {
  const usable = new Map(topology.cpus.filter(({ allowed }) => allowed).map((cpu) => [cpu.id, cpu]));
  if (usable.size === 0) return [];
  if (topology.trust === 'unknown' && !isSelection(pin))
    return topology.source === 'os' ? Array<null>(usable.size).fill(null) : coresOrder([...usable.values()]);
  return place(topology, canCrowd(pin) ? pin : 'cores', usable.size).cpus.map((id) => usable.get(id ?? -1) ?? null);
}

/** `count` CPUs of the first two sockets, or NUMA nodes of a single socket; `null` if the first `count` reach the second anyway. */
function onTwoSockets(order: readonly (Cpu | null)[], count: number): Cpu[] | null {
  const cpus = order.filter((cpu) => cpu !== null);
  const level = cpus.some((cpu) => cpu.package !== cpus[0].package) ? 'package' : 'numa';
  const [first, second] = Map.groupBy(cpus, (cpu) => cpu[level]).values();
  if (!second || count < 4 || cpus.indexOf(second[0]) < count) return null;
  const there = second.slice(0, count >> 1);
  return [...first.slice(0, count - there.length), ...there];
}
