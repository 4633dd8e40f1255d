/** The profile of a machine, from what the labs `latency` and `line-state` have measured on it. */
import { commandLine } from '../io/command-line.ts';
import { distanceOf, type Located } from '../machine/distance.ts';
import type { Cell, LabResult } from '../results/format/schema.ts';
import { cellValues, nsPerOp } from '../results/values/value.ts';
import { median } from '../stats/median.ts';
import type { MachineProfile } from './profile.ts';

/** What a lab measured, one figure for each cell. */
interface Figure {
  readonly cell: Cell;
  readonly ns: number;
}

/** The states of bench/operation/_states.ts in which a load finds a line. */
const [EXCLUSIVE, MEMORY] = [2, 4];

/**
 * @param usual - has the costs that these labs do not measure, such as pauses and the scheduler.
 * @throws RangeError if a lab has not measured what it takes.
 */
export function profileFrom(latency: LabResult, lineState: LabResult, usual: MachineProfile): MachineProfile {
  const { machine } = latency;
  const places = new Map(machine.topology.places?.map((place) => [place.cpu, place]));
  const facts = new Map([...latency.subjects, ...lineState.subjects].map((subject) => [subject.name, subject.facts]));
  const has = (cell: Cell, fact: string, value: string) => facts.get(cell.subject)?.[fact] === value;
  const distance = ({ placement }: Cell) => {
    const [one, other] = placement.cpus.map((cpu) => places.get(cpu ?? -1));
    return one && other ? distanceOf(one as Located, other as Located) : undefined;
  };
  const handoffs = figuresOf(latency).filter(({ cell }) => has(cell, 'writes', 'compare-exchange'));
  const loads = figuresOf(lineState).filter(({ cell }) => has(cell, 'needs', 'copy') && cell.params.chained === 1);
  const inState = (state: number) => loads.filter(({ cell }) => cell.params.state === state);
  const memory = typical(inState(MEMORY));
  const transfer: MachineProfile['costs']['transfer'] = {};
  for (const [at, those] of Map.groupBy(handoffs, ({ cell }) => distance(cell))) {
    if (at === undefined) continue;
    const clean = inState(EXCLUSIVE).filter(({ cell }) => distance(cell) === at);
    // The least: a hypervisor that moves its CPUs apart only adds time.
    const modified = rounded(Math.min(...those.map(({ ns }) => ns)));
    transfer[at] = { modified, clean: clean.length > 0 ? typical(clean) : modified };
  }
  if (Object.keys(transfer).length === 0)
    throw new RangeError('No handoff between two known CPUs was measured. A machine profile needs two CPUs on Linux.');
  const { near, far } = usual.costs.memory;
  const nearest = handoffs.reduce((least, one) => (one.ns < least.ns ? one : least));
  const controls = nearest.cell.trials.flatMap(({ controlNs }) => controlNs ?? []);
  return {
    title: machine.label ?? machine.cpu.model ?? 'this machine',
    topology: levelsOf(machine.topology),
    smtSpeed: usual.smtSpeed,
    lineBytes: usual.lineBytes,
    costs: {
      ...usual.costs,
      atomic: measuredAtomicNs(latency),
      transfer,
      memory: { near: memory, far: rounded((memory * far) / near) },
    },
    ...(controls.length > 0 ? { roundTrip: rounded(median(controls)) } : {}),
    system: usual.system,
    sources: [
      `${commandLine('calibrate', '--profile')} on ${latency.startedAt.slice(0, 10)}; costs that it does not measure are those of the ${usual.title}`,
    ],
  };
}

/** Returns the typical time of an atomic update of a line that the CPU owns. */
export function measuredAtomicNs(latency: LabResult): number {
  const updates = latency.subjects.filter(({ facts }) => facts.needs === 'ownership' && facts.atomic === 'atomic');
  const names = new Set(updates.map(({ name }) => name));
  return typical(figuresOf(latency).filter(({ cell }) => names.has(cell.subject) && cell.threads === 1));
}

function figuresOf(record: LabResult): Figure[] {
  return record.cells
    .filter((cell) => cell.backend === 'wasm' && cell.trials.length > 0 && cell.pairs === undefined)
    .map((cell) => ({ cell, ns: nsPerOp(cell, median(cellValues(cell))) }));
}

function typical(figures: readonly Figure[]): number {
  if (figures.length === 0) throw new RangeError('Expected loads and updates in all states, found some missing.');
  return rounded(median(figures.map(({ ns }) => ns)));
}

function rounded(ns: number): number {
  return Number(ns.toPrecision(3));
}

/** In hwloc's notation. Levels that do not divide evenly are left out. */
function levelsOf({ packages, numa, l3Groups, cores, cpus }: LabResult['machine']['topology']): string {
  const counts = [
    ['package', packages ?? 1],
    ['node', numa.length],
    ['l3', l3Groups.length],
    ['core', cores ?? cpus],
    ['pu', cpus],
  ] as const;
  let outside = 1;
  return counts
    .flatMap(([name, units]) => {
      if (units < outside || units % outside !== 0) return [];
      const each = units / outside;
      outside = units;
      return [`${name}:${each}`];
    })
    .join(' ');
}
