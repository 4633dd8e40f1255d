/** Whether a lab's findings hold on each machine, and whether their factors differ. */

import type { Backend } from '../../contract.ts';
import { counted, listed } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { type Direction, directionBeyond } from '../../results/values/contest.ts';
import { type ShownTable, type ShownValue, tableFromColumns } from '../../results/values/shown-table.ts';
import { ratioOfMeans } from '../../stats/welch.ts';
import { spanOf } from '../collect/shared-case.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import { meanFactor, type SampledFactor } from '../shared/cases/run-variation.ts';
import type { KeyRow, LabComparison } from '../shared/schema.ts';
import {
  differenceLegend,
  mainBackend,
  markedName,
  sideColumns,
  withOtherBackend,
  withThreadCounts,
} from '../shared/tables/speed-table.ts';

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
  withFactor(factor: string): string;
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

const CLEARLY_LARGER = 'A factor is clearly larger if the machines differ in it by more than their runs vary.';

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

export function findingsTable(findings: readonly ComparedFinding[], comparison: LabComparison): ShownTable {
  const factors = findings.flatMap((finding) => finding.factors);
  const largest = findings.map((finding) => clearlyLargest(finding, comparison));
  const hasLargest = largest.some((side) => side !== null);
  const verdicts = {
    head: 'clearly larger on',
    values: largest.map((side, at) => largestValue(side, findings[at], comparison)),
  };
  const backend = mainBackend(factors.map((factor) => factor?.backend));
  return tableFromColumns(
    `Conclusions, with the factor N on each machine${backend ? `, in ${BACKEND_NAMES[backend]}` : ''}`,
    findings.map((finding) => ({ name: findingName(finding, backend, comparison) })),
    [...sideColumns(comparison, findings, factorValue), ...(hasLargest ? [verdicts] : [])],
    {
      notes: [...unclearNotes(factors), ...differenceLegend(findings.map(({ differs }) => differs))],
      background: hasLargest ? [CLEARLY_LARGER] : [],
    },
  );
}

/** The factor of one finding, with a row for each machine. */
export function factorTable(finding: ComparedFinding, titles: readonly string[]): ShownTable {
  const values = titles.map((_, side) => factorValue(finding, side));
  const backend = mainBackend(finding.factors.map((factor) => factor?.backend));
  const threads = new Set(finding.factors.flatMap((factor) => factor?.threads ?? []));
  const names = titles.map((title, side) => {
    const factor = finding.factors[side];
    const name = factor && threads.size > 1 ? `${title} (${counted(factor.threads, 'thread')})` : title;
    return { name: withOtherBackend(name, factor?.backend, backend) };
  });
  const head = `N${backend ? ` in ${BACKEND_NAMES[backend]}` : ''}`;
  return tableFromColumns(finding.sentence, names, [{ head, values }], { notes: unclearNotes(finding.factors) });
}

function unclearNotes(factors: ComparedFinding['factors']): string[] {
  return factors.some((factor) => factor?.verdict === 'unclear') ? ['? marks an inconclusive result.'] : [];
}

export function casesBehind(findings: readonly ComparedFinding[]): Occurrence[] {
  return findings.flatMap(({ factors }) => factors.flatMap((factor) => factor?.cases.flat() ?? []));
}

/** Factors can be compared only if several machines measured them with the same code. */
function largestValue(
  side: number | null,
  { factors, differs }: ComparedFinding,
  { sides }: LabComparison,
): ShownValue {
  if (side !== null) return { text: sides[side].title };
  if (differs || factors.filter(Boolean).length < 2) return { text: '' };
  return { text: sides.length > 2 ? 'none' : 'neither' };
}

/** It gives the backends unless all machines used `main`. */
function findingName(finding: ComparedFinding, main: Backend | undefined, { sides }: LabComparison): string {
  const { factors } = finding;
  const sentence = withThreadCounts(
    finding.sentence,
    factors.map((factor) => factor?.threads),
  );
  const inJs = sides.filter((_, side) => factors[side]?.backend === 'js').map(({ title }) => title);
  const isMixed = inJs.length > 0 && factors.some((factor) => factor?.backend === 'wasm');
  if (isMixed) return markedName(`${sentence} (JavaScript only on ${listed(inJs)})`, finding);
  return markedName(withOtherBackend(sentence, factors.find(Boolean)?.backend, main), finding);
}

function factorValue(finding: ComparedFinding, side: number): ShownValue | null {
  const factor = finding.factors[side];
  if (factor === undefined) return null;
  const text = shortTimes(factor.estimate);
  if (factor.verdict === 'unclear') return { text: `${text}?`, tone: 'quiet' };
  const exception = exceptionOn(finding, side);
  if (exception === 'absent') return { text: `${text}, no effect` };
  return { text: exception === 'reversed' ? `${text}, reversed` : text };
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

/** `Of the lab’s 3 conclusions, 2 hold on both machines, and 1 is reversed on laptop.` */
export function findingsVerdict(findings: readonly ComparedFinding[], comparison: LabComparison): string {
  const titles = comparison.sides.map(({ title }) => title);
  const outcomes = findings.map((finding) => {
    const measured = [...titles.keys()].filter((side) => finding.factors[side]);
    // A machine that lacks a finding takes nothing from those that agree on it.
    const holds = measured.length > 1 && measured.every((side) => exceptionOn(finding, side) === undefined);
    if (holds && measured.length < titles.length) return { holds, text: 'on the machines that have a measurement' };
    if (holds) return { holds, text: `on ${machinesText(measured, titles)}` };
    const [{ word, machines }] = exceptionsIn(finding, titles);
    if (word === 'not measured') return { holds, text: `measured only on ${machinesText(measured, titles)}` };
    if (word === 'absent') return { holds, text: `unconfirmed on ${machines} (no such effect was found)` };
    return { holds, text: `${word} on ${machines}` };
  });
  outcomes.sort((a, b) => Number(b.holds) - Number(a.holds));
  const clauses = [...Map.groupBy(outcomes, ({ text }) => text)].map(([text, alike]) => {
    const [singular, plural] = alike[0].holds ? ['holds', 'hold'] : ['is', 'are'];
    return { length: alike.length, text: `${alike.length > 1 ? plural : singular} ${text}` };
  });
  const subject = findings.length > 1 ? `${findings.length} conclusions` : 'conclusion';
  const source = comparison.labs.length > 1 ? 'labs’' : 'lab’s';
  if (clauses.length === 1) return `The ${source} ${subject} ${clauses[0].text}.`;
  const counts = clauses.map(({ length, text }) => `${length} ${text}`);
  return `Of the ${source} ${subject}, ${counts.slice(0, -1).join(', ')}, and ${counts.at(-1)}.`;
}

function exceptionsIn(
  finding: ComparedFinding,
  titles: readonly string[],
): { word: (typeof EXCEPTIONS)[number]; machines: string }[] {
  const sides = Map.groupBy(titles.keys(), (side) => exceptionOn(finding, side));
  return EXCEPTIONS.flatMap((word) =>
    sides.has(word) ? { word, machines: machinesText(sides.get(word) ?? [], titles) } : [],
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
    ...exceptionsIn(finding, titles).map(({ word, machines }) => `${word} on ${machines}`),
  ];
  // The answer to a question can be the opposite in JavaScript.
  const backend = finding.isQuestion && factors.every((factor) => factor.backend === 'wasm') ? ' in WebAssembly' : '';
  return `${finding.withFactor([...range].join(' to '))}${backend} (${details.join('; ')}).`;
}
