/**
 * Infers the plan of each section for files before `lab-result` 1.3, and its calibrated work for those before 1.5. The names and
 * wordings here are those of the versions that wrote such files, so the lists never need a new entry.
 */

import { sweepValue } from '../text/row-label.ts';
import { fixedParams, rolesOf, threadsOf } from '../values/case-roles.ts';
import { siteOf } from '../values/case-site.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { crowdedId, ON_TWO_CPUS } from './crowded-section.ts';
import type { Cell, LabResult, RunFields, Section, SectionPlan } from './schema.ts';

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

export function upgradePlans(run: RunFields): RunFields {
  const sections = run.sections.map((section) => {
    const plan = section.plan ?? inferPlan(section, run);
    return { ...section, plan: { ...plan, calibratedWork: plan.calibratedWork ?? CALIBRATED_WORK } };
  });
  return { ...run, sections };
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
    calibratedWork: CALIBRATED_WORK,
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
