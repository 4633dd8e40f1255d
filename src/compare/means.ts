/**
 * Geometric means of speed ratios. A barrier of 2 threads and one of 192 are different work, so cases are averaged
 * within a workload: one thread, equal thread counts, or the whole machine.
 */
import { threadsOf } from '../results/values/case-roles.ts';
import { usableCpus } from '../results/values/usable-cpus.ts';
import { isOversubscribed, type Occurrence } from './cases.ts';
import { type Mean, type Means, WORKLOADS, type Workload, type WorkloadMean } from './schema.ts';
import type { ComparedCase } from './sections.ts';
import { unequalWorkIn } from './unequal-work.ts';

/**
 * Over the cases that every side has measured. A side without any result among the rows takes no part.
 *
 * @param sides - their number.
 */
export function meansOf(rows: readonly ComparedCase[], sides: number): Means {
  const hasTime = ({ result }: ComparedCase, side: number) => result.sides[side]?.figure != null;
  const present = Array.from({ length: sides }, (_, side) => side === 0 || rows.some((row) => hasTime(row, side)));
  const common = rows.filter(
    (row) =>
      row.result.against.length > 0 &&
      present.every((isPresent, side) => !isPresent || hasTime(row, side)) &&
      whyLeftOut(row) === undefined,
  );
  // A simulated network is the same on every machine, and would pull a mean towards 1.
  const onHardware = common.filter(({ cell }) => !cell.simulatedNetwork);
  // Sections share cells.
  const once = Map.groupBy(onHardware.length > 0 ? onHardware : common, ({ result }) => result);
  const cases = [...once.values()].map(([first]) => first);
  const byWorkload = Map.groupBy(cases, workloadOf);
  return {
    ...meanOver(cases, present),
    hasEqualThreads: cases.every(hasEqualThreads),
    workloads: WORKLOADS.flatMap((workload) => {
      const own = byWorkload.get(workload);
      return own
        ? [{ workload, ...meanOver(own, present), threads: threadRanges(own), range: speedRanges(own, present) }]
        : [];
    }),
  };
}

/** Why no mean includes this case, as the beginning of a sentence. */
export function whyLeftOut(row: ComparedCase): string | undefined {
  const lacking = notModelledIn(row);
  return lacking === undefined ? unequalWorkIn(row) : `The simulation does not model ${lacking}`;
}

/** What a simulated side lacks to time this case. */
function notModelledIn({ plan, occurrences }: ComparedCase): string | undefined {
  const simulated = occurrences.flat().filter(({ cell }) => cell.simulated);
  if (simulated.length === 0) return undefined;
  const studiesUnpinned = plan.comparesPlacements && simulated.some(({ cell }) => cell.placement.policy === 'none');
  return plan.notModelled ?? (studiesUnpinned ? 'thread migration' : undefined);
}

function firstsOf({ occurrences }: ComparedCase): Occurrence[] {
  return occurrences.flatMap((side) => side.slice(0, 1));
}

function hasEqualThreads(row: ComparedCase): boolean {
  return new Set(firstsOf(row).map(({ cell }) => threadsOf(cell))).size === 1;
}

function workloadOf(row: ComparedCase): Workload {
  const firsts = firstsOf(row);
  if (firsts.every(({ cell }) => threadsOf(cell) === 1)) return 'one-thread';
  if (firsts.some(({ cell, record }) => isOversubscribed(cell, record))) return 'oversubscribed';
  const usesAllCpus = firsts.every(({ cell, record }) => threadsOf(cell) === usableCpus(record));
  if (hasEqualThreads(row) && !usesAllCpus) return 'equal-threads';
  return row.plan.cases[row.cell.id].independent ? 'independent' : 'contended';
}

/** Each lab has the same weight, however many cases it has. */
function meanOver(cases: readonly ComparedCase[], present: readonly boolean[]): Mean {
  const labs = [...Map.groupBy(cases, ({ record }) => record.lab.name).values()];
  const logSpeed = (side: number) =>
    average(labs.map((own) => average(own.map((row) => Math.log(speedOf(row, side))))));
  return {
    cases: cases.length,
    labs: labs.length,
    speed: present.map((isPresent, side) => {
      if (side === 0) return 1;
      return isPresent && cases.length > 0 ? Math.exp(logSpeed(side)) : null;
    }),
  };
}

function speedOf({ result }: ComparedCase, side: number): number {
  const timeOn = (at: number) => result.sides[at]?.figure?.estimate ?? Number.NaN;
  return timeOn(0) / timeOn(side);
}

function speedRanges(cases: readonly ComparedCase[], present: readonly boolean[]): WorkloadMean['range'] {
  return present.map((isPresent, side) => {
    const speeds = cases.map((row) => speedOf(row, side));
    return isPresent ? { min: Math.min(...speeds), max: Math.max(...speeds) } : null;
  });
}

function average(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function threadRanges(cases: readonly ComparedCase[]): WorkloadMean['threads'] {
  return cases[0].occurrences.map((_, side) => {
    const counts = cases.flatMap(({ occurrences }) => occurrences[side].map(({ cell }) => threadsOf(cell)));
    return counts.length === 0 ? null : { min: Math.min(...counts), max: Math.max(...counts) };
  });
}
