/** Properties of every lab's plan, on synthetic machines of 2 to 256 CPUs. */
import { describe, expect, test } from 'vitest';
import { keyOf } from '../../src/compare/shared/cases/cases.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import { type Choice, type Plan, planRun } from '../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { Topology } from '../../src/machine/types.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { invent, recordOf, registry, subjects } from './invented-runs.ts';

const EPYC = { packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 };
const small = syntheticTopology({ coresPerL3: 2 });
const epyc = syntheticTopology(EPYC);
const only = (topology: Topology, isAllowed: (id: number) => boolean): Topology => ({
  ...topology,
  cpus: topology.cpus.map((cpu) => ({ ...cpu, allowed: isAllowed(cpu.id) })),
});
const MACHINES: Record<string, Topology> = {
  '3 CPUs': syntheticTopology({ coresPerL3: 3 }),
  '16 CPUs': syntheticTopology({ coresPerL3: 8, threadsPerCore: 2 }),
  '2 × 22 cores': syntheticTopology({ packages: 2, coresPerL3: 22, threadsPerCore: 2 }),
  '4 × 12 cores': syntheticTopology({ packages: 4, coresPerL3: 12 }),
  '2 × 64 cores': epyc,
  'a cpuset of 24 CPUs': only(epyc, (id) => id >= 44 && id < 68),
};

const labs = await findLabs();
const named = (name: string) => labs.get(name) as LabSpec;
const SCALING = ['barriers', 'counters', 'delegation', 'locks', 'rwlocks', 'speedup', 'structures', 'waiting'];

function planOf(lab: LabSpec, topology: Topology, chosen: Partial<Choice> = {}): Plan {
  const usual = { effort: 'default', subjects: null, backends: ['js', 'wasm'], threads: null } as const;
  return planRun(lab, registry, topology, { ...usual, pin: 'cores', capacitySlots: 1024, ...chosen });
}

const mostThreads = ({ cells }: Plan) => Math.max(...cells.map(({ threads }) => threads));
const crowds = ({ cells }: Plan) => cells.some(({ placement }) => placement.oversubscribed);
const studiesOversubscription = (lab: LabSpec) => lab.name === 'pinning' || SCALING.includes(lab.name);

describe.for(Object.entries(MACHINES))('on %s', ([, topology]) => {
  test.for([...labs.values()])('$name measures at least what it does on 2 CPUs', (lab) => {
    for (const effort of ['quick', 'default'] as const) {
      const [few, many] = [small, topology].map((machine) => planOf(lab, machine, { effort }));
      const sections = many.sections.map(({ spec }) => spec.id);
      // A section may give its time to the lab's curve.
      const kept = few.sections.filter(({ spec }) => spec.withCurve === undefined);
      expect(sections).toEqual(expect.arrayContaining(kept.map(({ spec }) => spec.id)));
      expect(new Set(sections).size).toBe(sections.length);
      for (const { cells } of many.sections) expect(new Set(cells).size).toBe(cells.length);
      // No table of counters shows oversubscription, so beside their curve it needs --thorough.
      if (studiesOversubscription(lab) && lab.name !== 'counters' && crowds(few))
        expect(crowds(many), effort).toBe(true);
      const allowed = new Set([null, ...topology.cpus.filter((cpu) => cpu.allowed).map(({ id }) => id)]);
      expect(many.cells.flatMap(({ placement }) => placement.cpus).filter((cpu) => !allowed.has(cpu))).toEqual([]);
    }
  });

  test.for(SCALING.map(named))('$name has a curve up to all CPUs or its limit, and leaves the first socket', (lab) => {
    const { cells, cpus } = planOf(lab, topology);
    const seated = cells.filter(({ placement }) => !placement.oversubscribed);
    const counts = [...new Set(seated.map(({ threads }) => threads))].sort((a, b) => a - b);
    expect(counts.at(-1)).toBe(Math.min(cpus, lab.maxThreads ?? 0));
    for (const [at, count] of counts.slice(1).entries()) expect(count / counts[at]).toBeLessThanOrEqual(4);
    const nodes = new Set(topology.cpus.filter(({ allowed }) => allowed).map(({ numa }) => numa));
    const reached = Math.max(...seated.map((cell) => new Set(cell.nodes).size));
    expect(reached).toBeGreaterThanOrEqual(Math.min(2, nodes.size));
  });
});

test.for(SCALING.map(named))('$name oversubscribes in thorough and unpinned runs, and without a topology', (lab) => {
  const mac: Topology = { ...syntheticTopology({ coresPerL3: 10 }), numa: [], trust: 'unknown' };
  expect(crowds(planOf(lab, epyc, { effort: 'thorough' }))).toBe(true);
  for (const machine of [mac, MACHINES['a cpuset of 24 CPUs']]) {
    const plan = planOf(lab, machine, { effort: 'thorough', pin: 'none' });
    expect(crowds(plan)).toBe(true);
    expect(plan.cells.every(({ placement }) => placement.policy === 'none')).toBe(true);
  }
});

test.for([...labs.values()])('$name stays within the memory and the CPU quota of a container', (lab) => {
  expect(mostThreads(planOf(lab, epyc, { maxWorkers: 40 }))).toBeLessThanOrEqual(40);
  if (!SCALING.includes(lab.name)) return;
  const { cells } = planOf(lab, epyc, { cpuQuota: 6.5 });
  expect(Math.max(...cells.map(({ placement }) => new Set(placement.cpus).size))).toBe(6);
});

test('--threads is taken as given: no crowding, and no split between sockets', () => {
  const plan = planOf(named('structures'), epyc, { threads: [2, 16] });
  expect(crowds(plan)).toBe(false);
  expect(new Set(plan.cells.flatMap(({ nodes }) => nodes))).toEqual(new Set([0]));
  const split = planOf(named('structures'), epyc).cells.filter(({ nodes }) => nodes.includes(1));
  expect(split.length).toBeGreaterThan(0);
  expect(split.filter(({ id }) => plan.cells.some((cell) => cell.id === id))).toEqual([]);
});

test('a case that is split between sockets is not compared with the same threads on one socket', () => {
  const [split, whole] = [EPYC, { coresPerL3: 16 }].map((machine) => {
    const { cells } = recordOf(invent(named('structures'), machine, 'quick'), () => ({ ns: 100 }));
    return cells.filter(({ threads }) => threads === 16).map(keyOf);
  });
  expect(split).toHaveLength(whole.length);
  expect(split.filter((key) => whole.includes(key))).toEqual([]);
});

test('a lab that takes only the number of CPUs keeps its thread counts and their placement', () => {
  const { name, title, question, sections } = named('locks');
  const lab: LabSpec = { name, title, question, sections, threads: (cpus) => [2, 32, 2 * cpus] };
  const { cells } = planOf(lab, epyc, { effort: 'quick' });
  expect(new Set(cells.map(({ threads }) => threads))).toEqual(new Set([1, 2, 32, 512]));
  expect(new Set(cells.filter(({ threads }) => threads === 32).flatMap(({ nodes }) => nodes))).toEqual(new Set([0]));
});

test('threads that crowd two CPUs are compared with one thread on each of these', () => {
  const found = new Findings(
    recordOf(invent(named('locks'), EPYC, 'quick'), () => ({ ns: 100 })),
    subjects,
  );
  const [row] = found.select(
    { threads: 'oversubscribed', subjects: ({ name }) => name === 'ticket' },
    'crowded',
    'wasm',
  );
  const other = found.counterpart(row, {}, { threads: 'same-cpus' }, 'crowded');
  expect(row.cell.threads).toBe(8);
  expect(other?.cell.placement.cpus).toEqual([...new Set(row.cell.placement.cpus)]);
});

test.for([
  [EPYC, 32],
  [EPYC, 96],
  [{ packages: 2, l3PerNode: 12, coresPerL3: 8 }, 32],
  [{ packages: 2, coresPerL3: 56 }, 300],
] as const)('bandwidth buffers overflow every L3 cache that they use: %o, %i MB', ([machine, l3MB]) => {
  const topology = syntheticTopology(machine);
  for (const effort of ['quick', 'default'] as const) {
    const { sections } = planOf(named('numa'), topology, { effort, l3MB });
    const cells = sections.find(({ spec }) => spec.id === 'bandwidth')?.cells ?? [];
    expect(Math.max(...cells.map(({ threads }) => threads))).toBe(effort === 'quick' ? 1 : 16);
    for (const { placement, megabytes, threads } of cells)
      for (const sharing of Map.groupBy(placement.cpus, (cpu) => topology.cpus[cpu ?? 0].l3).values())
        expect((megabytes * sharing.length) / threads).toBeGreaterThanOrEqual(2 * l3MB);
  }
});
