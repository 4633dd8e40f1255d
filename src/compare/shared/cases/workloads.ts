/** What kind of work a case is on several machines, and whether it is the same work on all. For `compare` and `collect`. */

import { threadsOf } from '../../../results/values/case-roles.ts';
import { pairsOf } from '../../../results/values/pair-matrix.ts';
import { cpusOf, usableCpus } from '../../../results/values/usable-cpus.ts';
import { casesOf, type Occurrence } from './cases.ts';

/** A case on one machine. It does not refer to its record, which a collection cannot keep. */
export interface Work {
  readonly threads: number;
  /** Those that its threads had. */
  readonly cpus: number;
  /** Its threads are two on any machine, as the ends of a ring are. */
  readonly isPair: boolean;
  /** Never for a pair. */
  readonly fillsMachine: boolean;
  readonly isIndependent: boolean;
  /** A part of it takes the same time on every machine, which would pull a ratio of machines towards 1. */
  readonly isCalibrated: boolean;
  /** Of the median pair, in a case that visits all pairs of CPUs of a known topology. */
  readonly distance: string | null;
}

export function workOf({ cell, record }: Occurrence): Work {
  const threads = threadsOf(cell);
  const cases = casesOf(record).filter((one) => one.cell === cell);
  const isPair = threads === 2 && !('threads' in cell.params) && cases.every(({ home }) => home.x !== 'threads');
  const pairs = cell.pairs ? pairsOf(cell, record.machine.topology.places ?? []).sort((a, b) => a.ns - b.ns) : [];
  return {
    threads,
    cpus: cpusOf(cell, record),
    isPair,
    fillsMachine: threads === usableCpus(record) && !isPair,
    isIndependent: cases.some(({ plan }) => plan.cases[cell.id].independent),
    isCalibrated: cases.some(({ plan }) => plan.calibratedWork.some((name) => cell.params[name] > 0)),
    distance: pairs.at(pairs.length >> 1)?.distance ?? null,
  };
}

/** Returns the work of each side that has the case. */
export function worksOf({ occurrences }: { readonly occurrences: readonly (readonly Occurrence[])[] }): Work[] {
  return occurrences.flatMap((side) => side.slice(0, 1)).map(workOf);
}

/** The cases that show a machine's speed. All, if none does: the user has then chosen that workload. */
export function withoutCalibrated<Case>(
  cases: readonly Case[],
  worksOf: (one: Case) => readonly Work[],
): readonly Case[] {
  const others = cases.filter((one) => !worksOf(one).some(({ isCalibrated }) => isCalibrated));
  return others.length > 0 ? others : cases;
}

export function hasEqualThreads(works: readonly Work[]): boolean {
  return works.every(({ threads }) => threads === works[0].threads);
}

/** How the work differs, as the beginning of a sentence. Such a case is in no mean. */
export function unequalWorkIn(works: readonly Work[]): string | undefined {
  const cpus = works.map((work) => work.cpus);
  if (works.some((work) => work.threads > work.cpus) && new Set(cpus).size > 1)
    return `The oversubscribed threads ran on different numbers of CPUs (${cpus.join(' against ')})`;
  const distances = works.flatMap(({ distance }) => distance ?? []);
  return new Set(distances).size > 1 ? 'The median pair of CPUs is at different distances' : undefined;
}

/** A geometric mean in which each lab has the same weight, however many cases it has. */
export function meanOfLabs(cases: readonly { readonly lab: string; readonly value: number }[]): number {
  const labs = [...Map.groupBy(cases, ({ lab }) => lab).values()];
  return Math.exp(average(labs.map((own) => average(own.map(({ value }) => Math.log(value))))));
}

function average(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
