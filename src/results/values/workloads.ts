/** The workloads of a run: the sets of cases in which several strategies did the same work, across its sections. */
import { isControl, isRankable, sameWorkIn } from '../caveats/ranking-rule.ts';
import { mayBeDeadCode } from '../caveats/scenario-warnings.ts';
import { weakerGuarantee } from '../caveats/weaker-guarantee.ts';
import type { Cell, LabResult, Section } from '../format/schema.ts';
import { sweepValue } from '../text/row-label.ts';
import { threadsOf } from './case-roles.ts';
import { countsOutcomes } from './outcomes.ts';
import type { SectionSummary, SummaryRow } from './summary.ts';

/** A case with the first section that has it. */
export interface WorkloadCase extends SummaryRow {
  readonly section: Section;
}

export interface Workload {
  /** They are in planned order, and include no control. */
  readonly cases: readonly WorkloadCase[];
  /** The cases that may win, fastest first. There is at least one. */
  readonly ranked: readonly WorkloadCase[];
}

export function workloadsOf(record: LabResult, summaries: readonly SectionSummary[]): Workload[] {
  const groups = summaries.filter((summary) => !countsOutcomes(summary)).flatMap((summary) => byWork(record, summary));
  return connected(groups, joiningKeys).flatMap((overlapping) => {
    const cases = [...Map.groupBy(overlapping.flat(), ({ cell }) => cell).values()].map(([first]) => first);
    return workloadOf(record, cases) ?? [];
  });
}

/** Ranks cases that did the same work. Returns nothing unless they have several strategies, of which one may win. */
export function workloadOf(record: LabResult, cases: readonly WorkloadCase[]): Workload | undefined {
  const ranked = cases
    .filter(({ cell, perOpNs }) => perOpNs && isRankable(cell, record) && whyUnranked(cell, record) === null)
    .sort((a, b) => Number(a.perOpNs) - Number(b.perOpNs));
  const strategies = new Set(cases.map(({ cell }) => cell.subject));
  return strategies.size > 1 && ranked.length > 0 ? { cases, ranked } : undefined;
}

/** Returns a predicate that says why a case with a valid time cannot win, or `null` if it can. */
export function whyUnranked(cell: Cell, record: LabResult): string | null {
  if (isControl(cell, record)) return 'is a control';
  return mayBeDeadCode(record, cell.subject) ? 'may be dead code' : weakerGuarantee(cell, record);
}

/** Groups the items that share a key, directly or through other items. The order is kept. */
export function connected<Item>(items: readonly Item[], keysOf: (item: Item) => readonly unknown[]): Item[][] {
  let components: Set<unknown>[] = [];
  for (const item of items) {
    const keys = new Set(keysOf(item));
    const touched = components.filter((component) => !component.isDisjointFrom(keys));
    const joined = touched.reduce((all, component) => all.union(component), keys);
    components = [...components.filter((component) => !touched.includes(component)), joined];
  }
  return [...Map.groupBy(items, (item) => components.find((keys) => keys.has(keysOf(item)[0]))).values()];
}

/** Groups that share a case are one workload, unless that is a sequential baseline for several thread counts. */
function joiningKeys(group: readonly WorkloadCase[]): readonly unknown[] {
  const cells = group.map(({ cell }) => cell);
  return new Set(cells.map(threadsOf)).size === 1 ? cells : [group];
}

function byWork(record: LabResult, { section, rows }: SectionSummary): WorkloadCase[][] {
  const axes = [section.x, section.y ?? null];
  const members = rows
    .filter(({ cell }) => !isControl(cell, record))
    .map((row) => ({ row, work: withoutTunables(row.cell, record, axes) }));
  const hasSameSettings = sameWorkIn(members.map(({ work }) => work));
  const isSameWork = (a: Cell, b: Cell): boolean =>
    hasSameSettings(a, b) && axes.every((axis) => sweepValue(a, axis) === sweepValue(b, axis));

  const groups: (typeof members)[] = [];
  for (const member of members) {
    const group = groups.find((others) => others.every(({ work }) => isSameWork(work, member.work)));
    if (group === undefined) groups.push([member]);
    else group.push(member);
  }
  return groups.map((group) => group.map(({ row }) => ({ ...row, section })));
}

/** A parameter that other strategies of the same loop lack, such as a spin count, belongs to the strategy unless it is swept. */
function withoutTunables(cell: Cell, { cells }: LabResult, axes: readonly (string | null)[]): Cell {
  const ofLoop = cells.filter(({ kind, scenario }) => kind === cell.kind && scenario === cell.scenario);
  const isOfWorkload = (name: string): boolean => axes.includes(name) || ofLoop.every(({ params }) => name in params);
  return { ...cell, params: Object.fromEntries(Object.entries(cell.params).filter(([name]) => isOfWorkload(name))) };
}
