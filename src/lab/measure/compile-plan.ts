/** The kernels that runs need. */
import { join } from 'node:path';
import { buildKernels } from '../../kernel/build.ts';
import { discover, PROJECT } from '../../kernel/registry.ts';
import type { KernelRequest } from '../../kernel/sources.ts';
import { readTopology } from '../../machine/topology.ts';
import { openSource } from '../../machine/topology-source.ts';
import { findLabs } from '../find.ts';
import { type Plan, type PlannedCell, planRun } from '../plan/plan.ts';

export interface CompileProgress {
  step(done: number, total: number, what: string): void;
  end(): void;
}

type Planned = Pick<Plan, 'cells' | 'control'>;
type Compiled = Pick<PlannedCell, 'id' | 'scenario' | 'subject'>;

/** The id of the kernel that times an atomic operation. Every run that compiles a kernel has it. */
export const ATOMIC_LOOP = 'control/atomic-add';

const binaries = new WeakMap<WebAssembly.Module, Uint8Array>();

/** Returns the bytes of a module from `compilePlan`. */
export function binaryOf(module: WebAssembly.Module): Uint8Array | undefined {
  return binaries.get(module);
}

/** Compiles the kernels of all WebAssembly cells and of the controls, by id; each pair of scenario and subject is compiled once. */
export async function compilePlan(plan: Planned, progress: CompileProgress): Promise<Map<string, WebAssembly.Module>> {
  const cells = compiledCells(plan);
  const unique = kernelsOf(cells);
  const wasm = await buildKernels([...unique.values()], (built, total, wasCached) => {
    if (!wasCached) progress.step(built, total, 'compiling kernels to WebAssembly (cached for later runs)');
  });
  progress.end();
  const modules = new Map([...unique.keys()].map((key, i) => [key, new WebAssembly.Module(wasm[i])]));
  for (const [i, module] of [...modules.values()].entries()) binaries.set(module, wasm[i]);
  const kernels = new Map(cells.map((cell) => [cell.id, modules.get(keyOf(cell)) as WebAssembly.Module]));
  const atomicLoop = modules.get(ATOMIC_LOOP);
  return atomicLoop ? kernels.set(ATOMIC_LOOP, atomicLoop) : kernels;
}

/** A machine on which every lab has something to measure. */
const MACHINE = 'node:2 package:1 l3:2 core:4 pu:2';

/** What the plans of all labs need on any machine. */
export async function plannedKernels(): Promise<KernelRequest[]> {
  const [registry, labs] = await Promise.all([discover(), findLabs(({ message }) => console.warn(message))]);
  const { read, source } = openSource(MACHINE);
  const topology = readTopology(read, source);
  const choice = { subjects: null, backends: ['wasm'], threads: null, pin: 'cores', capacitySlots: 1024 } as const;
  const plans = [...labs.values()].map((lab) => planRun(lab, registry, topology, { ...choice, effort: 'default' }));
  return [...kernelsOf(plans.flatMap(compiledCells)).values()];
}

function compiledCells({ cells, control }: Planned): Compiled[] {
  return [...cells, ...(control ? [control] : [])].filter((cell) => cell.backend === 'wasm');
}

function kernelsOf(cells: readonly Compiled[]): Map<string, KernelRequest> {
  const requests = new Map<string, KernelRequest>(
    cells.map((cell) => [
      keyOf(cell),
      { entry: cell.scenario.path, subject: cell.subject.path, calibratesPause: true },
    ]),
  );
  if (cells.length > 0) requests.set(ATOMIC_LOOP, { entry: join(PROJECT, 'src/lab/measure/atomic-loop.ts') });
  return requests;
}

function keyOf({ scenario, subject }: Compiled): string {
  return `${scenario.path}\0${subject.path}`;
}
