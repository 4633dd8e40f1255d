/**
 * What `lab-result` stores about cases (1.3, 1.5), the request (1.4) and the overview (1.11), inferred for older files. Only this module and
 * the steps of upgrade-run.ts may go by names, wording and the command line: they describe the labs of the versions that wrote those files, and never need
 * to learn a new one.
 */

import { sweepValue } from '../text/row-label.ts';
import { fixedParams, rolesOf, threadsOf } from '../values/case-roles.ts';
import { siteOf } from '../values/case-site.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { crowdedId, ON_TWO_CPUS } from './crowded-section.ts';
import type { Cell, LabResult, Section, SectionPlan } from './schema.ts';

const SIZED_TO_MACHINE: readonly string[] = [
  ...['threads', 'producers', 'consumers', 'waiters', 'seesAll'],
  ...['units', 'rows', 'blocks', 'chunks', 'runs'],
  ...['lines', 'linesEach', 'poolMB'],
];

/** Of those, what a lab kept the same on every machine. */
const FIXED_IN_LAB: ReadonlyMap<string, readonly string[]> = new Map([
  ['ladder', ['lines', 'waiters']],
  ['latency', ['lines']],
  ['line-state', ['lines']],
]);

/** By lab and section. */
const NOT_MODELLED: ReadonlyMap<string, string> = new Map([
  ['counters lost-updates', 'racing plain stores'],
  ['numa bandwidth', 'memory bandwidth'],
  ['line-state overlap', 'overlapping cache misses'],
]);

const MIN_INDEPENDENT_UNIT_NS = 10_000;

const CALIBRATED_WORK: readonly string[] = ['insideNs', 'outsideNs', 'thinkNs', 'unitNs', 'workNs', 'fastUs'];

/** Whether a part of the case's time is the same on every machine. */
export function hasCalibratedWork({ params }: Cell, plan: SectionPlan): boolean {
  return workParamsOf(plan).some((name) => params[name] > 0);
}

/** Returns the parameters that give a length of calibrated work. */
export function workParamsOf({ calibratedWork }: SectionPlan): readonly string[] {
  return calibratedWork ?? CALIBRATED_WORK;
}

/** Records never change. */
const inferred = new WeakMap<LabResult, Map<Section, SectionPlan>>();

/** The section's own plan, or the one that its cells imply. */
export function planOf(section: Section, record: LabResult): SectionPlan {
  if (section.plan) return section.plan;
  const plans = inferred.get(record) ?? new Map<Section, SectionPlan>();
  const plan = plans.get(section) ?? inferPlan(section, record);
  inferred.set(record, plans.set(section, plan));
  return plan;
}

export function ranksByTime({ overview, lab }: LabResult): boolean {
  return overview?.ranksByTime ?? !['replication', 'waiting'].includes(lab.name);
}

export function inferNarrowingFlags({ command }: LabResult): string[] {
  const flags = ['--quick', '--threads', '--subjects', '--backend', '--section', '--budget'];
  return flags.filter((flag) => command.includes(` ${flag}`));
}

/** The value of `--machine`; `undefined` for a real machine. */
export function simulatedMachineOf({ request, command }: LabResult): string | undefined {
  if (request) return request.machine;
  return /--machine (?:'([^']*)'|"([^"]*)"|(\S+))/.exec(command)?.slice(1).find(Boolean);
}

function inferPlan(section: Section, record: LabResult): SectionPlan {
  const ids = new Set(section.cells);
  const cells = record.cells.filter(({ id }) => ids.has(id));
  const home = record.sections.find(({ id }) => crowdedId(id) === section.id);
  const { x } = home ?? section;
  const sizedToMachine = SIZED_TO_MACHINE.filter(
    (name) => cells.some(({ params }) => name in params) && !FIXED_IN_LAB.get(record.lab.name)?.includes(name),
  );
  const comparesPlacements = !followsPin(cells, record);
  const roles = rolesOf(
    cells.map((cell) => ({
      sweep: JSON.stringify([
        [cell.scenario, cell.subject, cell.backend],
        comparesPlacements && siteOf(cell, record),
        x === 'threads' || sweepValue(cell, x),
        fixedParams(cell.params, sizedToMachine),
      ]),
      threads: threadsOf(cell),
      cpus: cpusOf(cell, record),
    })),
  );
  const notModelled = NOT_MODELLED.get(`${record.lab.name} ${section.id}`);
  return {
    title: section.title.replace(ON_TWO_CPUS, ''),
    question: section.question,
    ...(home && { partOf: home.id }),
    ...(section.title.includes(ON_TWO_CPUS) && { onTwoCpus: true }),
    comparesPlacements,
    sizedToMachine,
    ...(notModelled && { notModelled }),
    cases: Object.fromEntries(
      cells.map((cell, at) => [
        cell.id,
        { role: roles[at], ...(isIndependent(cell, record) && { independent: true }) },
      ]),
    ),
  };
}

/** Also where it oversubscribes two of those CPUs because the machine is large. */
function followsPin(cells: readonly Cell[], record: LabResult): boolean {
  const [, pin] = /--pin[ =](\S+)/.exec(record.command) ?? [];
  const crowdsTwo = (cell: Cell) => /^\d+,\d+$/.test(cell.placement.policy) && threadsOf(cell) > cpusOf(cell, record);
  return (
    cells.every((cell) => ['cores', 'none', pin].includes(cell.placement.policy) || crowdsTwo(cell)) &&
    new Set(cells.map((cell) => siteOf(cell, record))).size === 1
  );
}

function isIndependent({ scenario, subject, params }: Cell, { lab }: LabResult): boolean {
  if (lab.name === 'speedup') return scenario !== 'takes' && (params.unitNs ?? Infinity) >= MIN_INDEPENDENT_UNIT_NS;
  if (lab.name === 'counters') return scenario === 'add' && ['per-thread', 'striped', 'register'].includes(subject);
  if (lab.name === 'false-sharing') return params.strideBytes >= 64;
  return lab.name === 'numa' && scenario === 'bandwidth';
}

/** Before 1.13, a run made its sliced trials and its conclusions from all distances between its CPUs. */
export function mixesDistances({ schemaVersion }: LabResult): boolean {
  return Number(schemaVersion.split('.')[1]) < 13;
}
