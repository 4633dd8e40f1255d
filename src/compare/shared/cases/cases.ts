/** What a cell measures, in terms that hold on any machine: its section and its role, not its thread count or its CPUs. */

import { counted } from '../../../io/counted.ts';
import { requestedNode } from '../../../results/caveats/placement-doubts.ts';
import { CPUS_MOVED, type Exclusion, exclusionOf } from '../../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult, Role, Section, SectionPlan } from '../../../results/format/schema.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { type CpuUse, ONE_PER_CPU } from '../../../results/text/thread-wording.ts';
import { fixedParams, threadsOf } from '../../../results/values/case-roles.ts';
import { siteOf } from '../../../results/values/case-site.ts';
import { cpusOf, usableCpus } from '../../../results/values/usable-cpus.ts';

/** A cell in one run. */
export interface Occurrence {
  readonly cell: Cell;
  readonly record: LabResult;
}

/** A cell as one of its sections uses it. */
export interface Case {
  readonly section: Section;
  /** Where a small machine has the case: `section`, or the curve whose oversubscribed cells `section` holds. */
  readonly home: Section;
  /** That of `section`. */
  readonly plan: SectionPlan;
  readonly cell: Cell;
  /** `1 thread`, `one thread per CPU`, `oversubscribed`; between those, in a sweep: `8 threads`, `2 threads per CPU`. */
  readonly role: string;
  /** Equal for the same case in any run of the lab, on any machine; unique within a run. */
  readonly key: string;
  /** `key` without the parameters that are not swept. */
  readonly looseKey: string;
}

/** Records never change. */
const known = new WeakMap<LabResult, readonly Case[]>();

/** In the order of the sections. A cell that stands in two sections is two cases. */
export function casesOf(record: LabResult): readonly Case[] {
  const cases = known.get(record) ?? findCases(record);
  known.set(record, cases);
  return cases;
}

function findCases(record: LabResult): Case[] {
  const byId = new Map(record.cells.map((cell) => [cell.id, cell]));
  const cases = record.sections.flatMap((section) => {
    const cells = [...new Set(section.cells)].flatMap((id) => byId.get(id) ?? []);
    const { plan } = section;
    const home = record.sections.find(({ id }) => id === plan.partOf) ?? section;
    return cells.map((cell): Case => {
      const x = home.x === 'threads' ? null : sweepValue(cell, home.x);
      const site = plan.comparesPlacements ? siteOf(cell, record) : '';
      const name = JSON.stringify([record.lab.name, home.id, cell.scenario, cell.subject, cell.backend, site, x]);
      const params = JSON.stringify(fixedParams(cell.params, plan.sizedToMachine));
      const role = roleText(plan.cases[cell.id].role, cell, record);
      return { section, home, plan, cell, role, key: name + role + params, looseKey: name + role };
    });
  });
  const byKey = Map.groupBy(cases, ({ key }) => key);
  return cases.map((one) => (byKey.get(one.key)?.length === 1 ? one : { ...one, key: one.key + keyOf(one.cell) }));
}

function roleText(role: Role, cell: Cell, record: LabResult): string {
  if (role === 'one-per-cpu') return ONE_PER_CPU;
  if (role === 'oversubscribed') return role;
  const threads = threadsOf(cell);
  if (!isOversubscribed(cell, record)) return counted(threads, 'thread');
  return `${Number((threads / cpusOf(cell, record)).toFixed(2))} threads per CPU`;
}

export function isOversubscribed(cell: Cell, record: LabResult): boolean {
  return threadsOf(cell) > cpusOf(cell, record);
}

/** What a text about all these cells may say of the CPUs. @param others - of further cells. */
export function cpuUseOf(all: readonly Occurrence[], others?: CpuUse): CpuUse {
  return {
    hasIdleCpus: (others?.hasIdleCpus ?? false) || all.some(({ cell, record }) => threadsOf(cell) < usableCpus(record)),
    isOnTwoCpus: (others?.isOnTwoCpus ?? true) && all.every(({ cell, record }) => cpusOf(cell, record) === 2),
  };
}

/** Equal for cells with the same kind, scenario, subject, backend, threads, placement, memory node and parameters. */
export function keyOf(cell: Cell): string {
  const { kind, scenario, subject, backend, threads, placement } = cell;
  const where = [placement.policy, requestedNode(cell), ...(placement.split ? ['split'] : [])];
  return JSON.stringify([kind, scenario, subject, backend, threads, where, fixedParams(cell.params, [])]);
}

/** Whether the parameters that both cells have are equal. A later version may have added one. */
export function agreeInParams(one: Cell, other: Cell, ignored: readonly string[] = []): boolean {
  return Object.entries(one.params).every(
    ([name, value]) => ignored.includes(name) || (other.params[name] ?? value) === value,
  );
}

/** Whether the runs of a case differ in a parameter that does not follow from their machines. */
export function differInSettings(runs: readonly Occurrence[]): boolean {
  const plans = runs.flatMap(({ cell, record }) => casesOf(record).filter((own) => own.cell === cell));
  const ofMachine = new Set(['threads', ...plans.flatMap(({ plan }) => plan.sizedToMachine)]);
  const settings = runs.flatMap(({ cell }) => Object.entries(cell.params)).filter(([name]) => !ofMachine.has(name));
  const lastValues = new Map(settings);
  return settings.some(([name, value]) => value !== lastValues.get(name));
}

export function differOnlyInAlgorithm(one: Cell, other: Cell): boolean {
  const situation = (cell: Cell) => keyOf({ ...cell, subject: '', params: {} });
  return agreeInParams(one, other) && situation(one) === situation(other);
}

/** One such run spoils the value of all. A run that failed has no part in that value. */
export function exclusionIn(runs: readonly Occurrence[]): Exclusion | undefined {
  const exclusions = runs.flatMap(({ cell, record }) => exclusionOf(cell, record) ?? []);
  // One run with enough trials at the distance gives its side a value.
  return exclusions.find(({ word }) => word !== 'failed' && (word !== CPUS_MOVED || exclusions.length === runs.length));
}

/** Not where different placement policies pinned the threads to the same CPUs. @param sides - the runs of a case on each. */
export function differInSetup(sides: readonly (readonly Occurrence[])[]): boolean {
  const firsts = sides.flatMap((side) => side.slice(0, 1));
  const isAlike = (text: (one: Occurrence) => string) => new Set(firsts.map(text)).size === 1;
  const isPinned = firsts.every(({ cell: { placement } }) => placement.pinned && !placement.cpus.includes(null));
  if (isPinned && isAlike(({ cell }) => `${threadsOf(cell)} ${cell.placement.cpus}`)) return false;
  return !isAlike(({ cell, record }) => setupOf(cell, record));
}

/** `8 threads on 2 CPUs, pinned`: what matching cases may differ in, besides parameters. */
export function setupOf(cell: Cell, record: LabResult): string {
  const threads = counted(threadsOf(cell), 'thread');
  const cpus = isOversubscribed(cell, record) ? ` on ${counted(cpusOf(cell, record), 'CPU')}` : '';
  const { policy } = cell.placement;
  // The threads of a failed case have not reported their pinning, so the run's other cases tell.
  const witnesses = cell.error === undefined ? [cell] : record.cells;
  const pinned = witnesses.some(({ placement }) => placement.pinned && placement.policy === policy);
  const pinning = policy === 'cores' ? 'pinned' : `pinned (${policy})`;
  return `${threads}${cpus}, ${pinned ? pinning : 'not pinned'}`;
}
