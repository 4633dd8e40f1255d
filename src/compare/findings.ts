/** Whether a lab's findings hold on each machine, and whether their factors differ. */

import type { Backend } from '../contract.ts';
import { counted, listed } from '../io/counted.ts';
import { shortTimes } from '../io/quantity.ts';
import { type Direction, directionBeyond } from '../results/values/contest.ts';
import { ratioOfMeans } from '../stats/welch.ts';
import { spanOf } from './collect/shared-case.ts';
import { type MachineTable, type MachineValue, sideColumns, withThreadHeadings } from './machine-table.ts';
import { meanFactor, type SampledFactor } from './run-variation.ts';
import type { KeyRow, LabComparison } from './schema.ts';
import { differenceLegend, markedName } from './summary.ts';

/** It stands for each machine's factor in a finding's sentence. */
export const FACTOR = 'N times';

export interface Factor extends SampledFactor {
  /** A gain confirms the finding on this machine. */
  readonly verdict: Direction | 'absent';
  readonly threads: number;
  readonly backend: Backend;
  readonly isInOtherPhase: boolean;
}

export interface ComparedFinding {
  /** It has an N in place of the factor. */
  readonly sentence: string;
  /** The lab expects no outcome, so any on which the machines agree holds. */
  readonly isQuestion?: boolean;
  readonly differs: KeyRow['differs'];
  /** One for each side. */
  readonly factors: readonly (Factor | undefined)[];
}

const OTHER_THREADS = 'unconfirmed with a different thread count';
/** The most important exception comes first. */
const EXCEPTIONS = ['reversed', 'absent', OTHER_THREADS, 'inconclusive', 'not measured'] as const;

const MAX_NAMED_MACHINES = 3;

/** A factor changes with the threads, so only an equal count can reverse a finding. */
function exceptionOn({ factors, isQuestion }: ComparedFinding, side: number): (typeof EXCEPTIONS)[number] | undefined {
  const factor = factors[side];
  if (factor === undefined) return 'not measured';
  if (factor.verdict === 'unclear') return 'inconclusive';
  const isAgreed = factors.every((other) => [factor.verdict, 'unclear', undefined].includes(other?.verdict));
  if (factor.verdict === 'gain' || (isQuestion && isAgreed)) return undefined;
  const alike = factors.filter((other) => other === undefined || other.threads === factor.threads);
  const isRefuted = alike.length === factors.length || alike.some((other) => other?.verdict === 'gain');
  if (factor.verdict === 'absent' && (isRefuted || isQuestion)) return 'absent';
  return isRefuted ? 'reversed' : OTHER_THREADS;
}

export function findingsTable(findings: readonly ComparedFinding[], comparison: LabComparison): MachineTable {
  const factors = findings.flatMap((finding) => finding.factors);
  const largest = findings.map((finding) => clearlyLargest(finding, comparison));
  const verdicts = {
    head: 'larger on',
    side: null,
    values: largest.map((side) => ({ text: '', winners: side === null ? [] : [side], isClear: true })),
    note: 'Larger on: the factors differ by more than runs vary.',
  };
  const columns = sideColumns(comparison.sides, findings, factorValue);
  const marks = [
    factors.some((factor) => factor?.verdict === 'unclear') && '?: inconclusive.',
    factors.includes(undefined) && '–: not measured.',
  ];
  const table = {
    title: 'Findings, with N on each machine',
    rows: findings.map((finding) => ({ name: findingName(finding, comparison) })),
    columns: largest.some((side) => side !== null) ? [...columns, verdicts] : columns,
    notes: [...marks.filter((mark) => mark !== false), ...differenceLegend(findings.map(({ differs }) => differs))],
    cases: factors.flatMap((factor) => factor?.cases.flat() ?? []),
  };
  return withThreadHeadings(table, (row, side) => findings[row].factors[side]?.threads);
}

/** It gives the backends if the machines differ in them. */
function findingName(finding: ComparedFinding, { sides }: LabComparison): string {
  const { sentence, factors } = finding;
  const inJs = sides.filter((_, side) => factors[side]?.backend === 'js').map(({ title }) => title);
  const isMixed = inJs.length > 0 && factors.some((factor) => factor?.backend === 'wasm');
  return markedName(isMixed ? `${sentence} (JavaScript only on ${listed(inJs)})` : sentence, finding);
}

function factorValue(finding: ComparedFinding, side: number): MachineValue {
  const factor = finding.factors[side];
  if (factor === undefined) return { text: '–' };
  const isClear = factor.verdict !== 'unclear';
  const text = shortTimes(factor.estimate) + (isClear ? '' : '?');
  return { text, isClear, details: ['reversed', 'absent'].filter((word) => word === exceptionOn(finding, side)) };
}

/** Returns the side whose factor exceeds all the others by more than the variation between runs, on equal work. */
export function clearlyLargest({ factors, differs }: ComparedFinding, { noiseFloor }: LabComparison): number | null {
  const measured = factors.filter((factor) => factor !== undefined).sort((a, b) => b.estimate - a.estimate);
  const [largest, ...others] = measured;
  const isComparable = ({ threads, backend, isInOtherPhase, cases }: Factor): boolean =>
    threads === largest.threads &&
    backend === largest.backend &&
    !isInOtherPhase &&
    !cases.flat().some(({ cell }) => cell.simulated);
  if (differs || others.length === 0 || !measured.every(isComparable)) return null;
  const ratios = others.map((other) => ratioOfMeans(meanFactor(largest), meanFactor(other)).ratio);
  const isClear = ratios.every((ratio) => directionBeyond(ratio, 1 + noiseFloor.ratio) === 'gain');
  return isClear ? factors.indexOf(largest) : null;
}

/** `both machines`, `laptop and server`, `24 of 28 machines` */
export function machinesText(sides: readonly number[], titles: readonly string[]): string {
  if (sides.length === titles.length) return sides.length > 2 ? `all ${sides.length} machines` : 'both machines';
  if (sides.length > MAX_NAMED_MACHINES) return `${sides.length} of ${titles.length} machines`;
  return listed(sides.map((side) => titles[side]));
}

/** `Of 3 findings, 2 hold on both machines and 1 is reversed on laptop.` */
export function findingsVerdict(findings: readonly ComparedFinding[], comparison: LabComparison): string {
  const titles = comparison.sides.map(({ title }) => title);
  const outcomes = findings.map((finding) => {
    const measured = [...titles.keys()].filter((side) => finding.factors[side]);
    // A machine that lacks a finding takes nothing from those that agree on it.
    const holds = measured.length > 1 && measured.every((side) => exceptionOn(finding, side) === undefined);
    return { holds, text: holds ? `on ${machinesText(measured, titles)}` : exceptionsIn(finding, titles)[0] };
  });
  outcomes.sort((a, b) => Number(b.holds) - Number(a.holds));
  const clauses = [...Map.groupBy(outcomes, ({ text }) => text)].map(([text, alike]) => {
    const [singular, plural] = alike[0].holds ? ['holds', 'hold'] : ['is', 'are'];
    return { length: alike.length, text: `${alike.length > 1 ? plural : singular} ${text}` };
  });
  const subject = findings.length > 1 ? `${findings.length} findings` : 'finding';
  if (clauses.length === 1) return `The ${subject} ${clauses[0].text}.`;
  return `Of the ${subject}, ${listed(clauses.map(({ length, text }) => `${length} ${text}`))}.`;
}

function exceptionsIn(finding: ComparedFinding, titles: readonly string[]): string[] {
  const sides = Map.groupBy(titles.keys(), (side) => exceptionOn(finding, side));
  return EXCEPTIONS.flatMap((word) =>
    sides.has(word) ? `${word} on ${machinesText(sides.get(word) ?? [], titles)}` : [],
  );
}

/** `Caching makes the ring 3.1x to 8.5x as fast (28 machines; inconclusive on laptop).` */
export function findingSummary(finding: ComparedFinding, titles: readonly string[]): string {
  const factors = finding.factors.filter((factor) => factor !== undefined).sort((a, b) => a.estimate - b.estimate);
  const range = new Set([factors[0], ...factors.slice(-1)].map(({ estimate }) => shortTimes(estimate)));
  const counts = new Set(factors.map(({ threads }) => threads));
  const details = [
    counted(factors.length, 'machine') + (counts.size > 1 ? ` with ${spanOf(counts, 'thread')}` : ''),
    ...(finding.differs ? [`different ${finding.differs}`] : []),
    ...exceptionsIn(finding, titles),
  ];
  return `${finding.sentence.replace(FACTOR, [...range].join(' to '))} (${details.join('; ')}).`;
}
