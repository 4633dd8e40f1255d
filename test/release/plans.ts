/** What the labs measure for each preset, `--subjects` and `--section`, on two synthetic machines. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { withOwn } from '../../src/lab/plan/own-registry.ts';
import { type Choice, planRun } from '../../src/lab/plan/plan.ts';
import { EFFORTS, type Effort, type LabSpec } from '../../src/lab/spec.ts';
import { withWorkload } from '../../src/lab/workload/workload-lab.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { openSource } from '../../src/machine/topology-source.ts';
import type { Topology } from '../../src/machine/types.ts';

export interface Planned {
  /** The case ids without further flags. */
  readonly cases: readonly string[];
  /** The algorithms that `--subjects` measures if it names one alone. */
  readonly subjects: readonly string[];
  /** The same for `--section`. */
  readonly sections: readonly string[];
}

const MACHINES = { '2 CPUs': 'node:1 package:1 l3:1 core:2 pu:1', '2 sockets': 'node:2 package:1 l3:1 core:4 pu:2' };

const [registry, labs] = await Promise.all([discover(), findLabs()]);

/** By lab, preset and machine: `locks, quick, 2 CPUs`. */
export function planAll(): Record<string, Planned> {
  const plans: Record<string, Planned> = {};
  for (const [machine, shape] of Object.entries(MACHINES)) {
    const { read, source } = openSource(shape);
    const topology = readTopology(read, source);
    for (const lab of labs.values())
      for (const effort of EFFORTS) plans[`${lab.name}, ${effort}, ${machine}`] = planLab(lab, effort, topology);
  }
  return plans;
}

function planLab(lab: LabSpec, effort: Effort, topology: Topology): Planned {
  const backends = ['js', 'wasm'] as const;
  const choice: Choice = { effort, subjects: null, backends, threads: null, pin: 'cores', capacitySlots: 1024 };
  const own = withOwn(lab, registry);
  const names = new Set(lab.sections.flatMap(({ kind }) => own.ofKind(kind).map(({ spec }) => spec.name)));
  const casesOf = (narrowed: LabSpec, subjects: string[] | null = null): string[] =>
    planRun(narrowed, registry, topology, { ...choice, subjects }).cells.map(({ id }) => id);
  const only = (id: string): LabSpec => withWorkload(lab, own, { sections: [id], values: new Map() }, choice);
  return {
    cases: casesOf(lab),
    subjects: [...names].filter((name) => casesOf(lab, [name]).length > 0),
    sections: lab.sections.map(({ id }) => id).filter((id) => casesOf(only(id)).length > 0),
  };
}

export function plansPath(release: string): string {
  return join(import.meta.dirname, 'plans', `${release}.json.gz`);
}

export function recordPlans(release: string): void {
  writeFileSync(plansPath(release), gzipSync(JSON.stringify(planAll(), null, 1)));
}
