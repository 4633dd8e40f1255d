/** A run's request as its result file stores it, and the plan that this version makes of a stored one. */
import type { Params } from '../../contract.ts';
import type { Registry } from '../../kernel/registry.ts';
import { parseList } from '../../machine/parse-list.ts';
import type { Cpu, Topology } from '../../machine/types.ts';
import type { Cell, LabResult, StoredRequest } from '../../results/format/schema.ts';
import { hashOf } from '../measure/config-hash.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import { type Workload, withWorkload } from '../workload/workload-lab.ts';
import { whereOf } from './cell-id.ts';
import { withOwn } from './own-registry.ts';
import { type Choice, type Plan, type PlannedCell, planRun } from './plan.ts';

interface Requested {
  readonly choice: Choice;
  readonly workload?: Workload | undefined;
  readonly machine?: string | undefined;
}

export function storedRequest({ choice, workload, machine }: Requested, topology: Topology, plan: Plan): StoredRequest {
  return {
    choice,
    ...(workload && {
      workload: {
        ...workload,
        values: Object.fromEntries([...workload.values].map(([name, values]) => [name, [...values]])),
      },
    }),
    ...(machine !== undefined && { machine }),
    ...(topology.trust === 'unknown' && {
      places: topology.cpus.flatMap(({ id, online, ...place }) => (online ? { cpu: id, ...place } : [])),
    }),
    workloadHashes: workloadHashes(plan),
  };
}

/** By section. Algorithms, backends and code are left out: adding or tuning an algorithm changes no workload. */
export function workloadHashes({ sections }: Plan): Record<string, string> {
  const workloadOf = (cell: PlannedCell): string => {
    const { kind, name, metric } = cell.scenario.spec;
    const params = Object.entries(scenarioParams(cell)).sort();
    return JSON.stringify([kind, name, metric.unit, params, cell.threads, whereOf(cell), cell.placement.cpus]);
  };
  return Object.fromEntries(
    sections.map(({ spec, cells }) => [spec.id, hashOf([...new Set(cells.map(workloadOf))].sort())]),
  );
}

/** Without the algorithm's tunables. */
export function scenarioParams({ scenario, params }: PlannedCell): Params {
  return Object.fromEntries(Object.keys(scenario.spec.params).map((name) => [name, params[name]]));
}

/** @throws if this version rejects the request. */
export function planAgain(declared: LabSpec, registry: Registry, record: LabResult): Plan {
  const topology = topologyOf(record);
  const choice = record.request.choice as Choice;
  const stored = record.request.workload;
  const workload = stored && { ...stored, values: new Map(Object.entries(stored.values)) };
  const lab = workload ? withWorkload(declared, withOwn(declared, registry), workload, choice) : declared;
  return planRun(withMeasuredSections(lab, record), registry, topology, choice);
}

function withMeasuredSections(lab: LabSpec, { sections, cells }: LabResult): LabSpec {
  const byId = new Map(cells.map((cell) => [cell.id, cell]));
  const measured = new Map(sections.map(({ id, cells: ids }) => [id, ids.flatMap((own) => byId.get(own) ?? [])]));
  const withCases = (own: SectionSpec): SectionSpec => {
    const cases = measured.get(own.id);
    return cases ? withMeasuredCases(own, cases) : own;
  };
  return { ...lab, sections: lab.sections.map(withCases) };
}

/** The section, an algorithm or a point of the sweep may have moved to a longer preset since the run. */
function withMeasuredCases(section: SectionSpec, cases: readonly Cell[]): SectionSpec {
  const { subjects, sweep = () => [{}] } = section;
  const bySubject = Map.groupBy(cases, ({ subject }) => subject);
  const isAt = ({ params }: Cell, set: Params): boolean => Object.keys(set).every((name) => params[name] === set[name]);
  return {
    ...section,
    effort: 'quick',
    simulatedEffort: 'quick',
    withCurve: { ...section.withCurve, effort: 'quick' },
    subjects(subject, backend) {
      const wasMeasured = bySubject.get(subject.name)?.some((cell) => cell.backend === (backend ?? cell.backend));
      return wasMeasured ? subjects(subject, backend) !== false : subjects(subject, backend);
    },
    sweep(context, subject) {
      const usual = sweep(context, subject);
      const moved = bySubject.get(subject.name)?.filter((cell) => !usual.some((set) => isAt(cell, set))) ?? [];
      const longer = moved.length > 0 ? sweep({ ...context, effort: 'thorough' }, subject) : [];
      return [...usual, ...longer.filter((set) => moved.some((cell) => isAt(cell, set)))];
    },
  };
}

export function topologyOf({ machine: { topology, cpu, allowed }, request }: LabResult): Topology {
  const places = request.places ?? topology.places ?? [];
  const allowedNodes = parseList(allowed.mems ?? '');
  return {
    cpus: places.map(({ cpu: id, ...place }) => ({ id, online: true, ...place }) as Cpu),
    numa: topology.numa.map((node, at) => ({
      ...node,
      cpus: parseList(node.cpus),
      memAllowed: allowedNodes.includes(node.id),
      distances: topology.distances[at] ?? [],
    })),
    kinds: cpu.kinds.map((kind) => ({ ...kind, cpus: parseList(kind.cpus) })),
    nohzFull: parseList(topology.nohzFull ?? ''),
    source: topology.source as Topology['source'],
    trust: topology.trust as Topology['trust'],
    doubts: [],
  };
}
