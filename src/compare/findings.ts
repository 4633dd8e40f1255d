/** Whether a lab's findings hold on each machine, and whether their factors differ. */
import type { Backend } from '../contract.ts';
import { listed } from '../io/counted.ts';
import { shortTimes } from '../io/quantity.ts';
import { type Direction, directionBeyond } from '../results/values/contest.ts';
import { ratioOfMeans } from '../stats/welch.ts';
import type { MachineTable, MachineValue } from './machine-table.ts';
import { meanFactor, type SampledFactor } from './run-variation.ts';
import type { KeyRow, LabComparison } from './schema.ts';
import { DIFFERS_MARK, differenceLegend } from './summary.ts';

export interface Factor extends SampledFactor {
  /** A gain confirms the finding on this machine. */
  readonly direction: Direction;
  readonly threads: number;
  readonly backend: Backend;
  readonly isInOtherPhase: boolean;
}

export interface ComparedFinding {
  /** It has an N in place of the factor. */
  readonly sentence: string;
  readonly differs: KeyRow['differs'];
  /** One for each side. */
  readonly factors: readonly (Factor | undefined)[];
}

/** The most important exception comes first. */
const EXCEPTIONS = [
  ['loss', 'reversed'],
  ['unclear', 'inconclusive'],
  [undefined, 'not measured'],
] as const;

export function findingsTable(findings: readonly ComparedFinding[], comparison: LabComparison): MachineTable {
  const factors = findings.flatMap((finding) => finding.factors);
  const largest = findings.map((finding) => comparison.sides[clearlyLargest(finding, comparison) ?? -1]?.name ?? '');
  const verdicts = {
    head: 'larger on',
    side: null,
    values: largest.map((text) => ({ text, isClear: true })),
    note: 'Larger on: the factors differ by more than runs vary.',
  };
  const columns = comparison.sides.map((_, side) => ({
    head: '',
    side,
    values: findings.map((finding) => factorValue(finding.factors[side])),
  }));
  const marks = [
    factors.some((factor) => factor?.direction === 'unclear') && '?: no clear difference on that machine.',
    factors.includes(undefined) && '–: not measured.',
  ];
  return {
    title: 'Findings, with N on each machine',
    rows: findings.map((finding) => ({ name: findingName(finding, comparison) })),
    columns: largest.some(Boolean) ? [...columns, verdicts] : columns,
    notes: [...marks.filter((mark) => mark !== false), ...differenceLegend(findings.map(({ differs }) => differs))],
    cases: factors.flatMap((factor) => factor?.cases.flat() ?? []),
  };
}

/** It gives the thread counts and backends if the machines differ in them. */
function findingName({ sentence, differs, factors }: ComparedFinding, { sides }: LabComparison): string {
  const varies = (key: keyof Factor): boolean => new Set(factors.filter(Boolean).map((own) => own?.[key])).size > 1;
  const inJs = sides.filter((_, side) => factors[side]?.backend === 'js').map(({ name }) => name);
  const parts = [
    sentence,
    varies('threads') && `(${factors.map((factor) => factor?.threads ?? '–').join(' vs. ')} threads)`,
    varies('backend') && `(JavaScript only on ${listed(inJs)})`,
    differs && DIFFERS_MARK,
  ];
  return parts.filter(Boolean).join(' ');
}

function factorValue(factor: Factor | undefined): MachineValue {
  if (factor === undefined) return { text: '–' };
  const isClear = factor.direction !== 'unclear';
  const text = shortTimes(factor.estimate) + (isClear ? '' : '?');
  return { text, isClear, details: factor.direction === 'loss' ? ['reversed'] : [] };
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

export function everyMachine({ sides }: LabComparison): string {
  return sides.length > 2 ? `all ${sides.length} machines` : 'both machines';
}

/** `Of 3 findings, 2 hold on both machines and 1 is reversed on laptop.` */
export function findingsVerdict(findings: readonly ComparedFinding[], comparison: LabComparison): string {
  const byException = Map.groupBy(findings, (finding) => exceptionIn(finding, comparison));
  const clauses = [...byException]
    .sort(([a], [b]) => Number(b === undefined) - Number(a === undefined))
    .map(([exception, { length }]) => {
      const [holds, is] = length > 1 ? ['hold', 'are'] : ['holds', 'is'];
      return { length, text: exception ? `${is} ${exception}` : `${holds} on ${everyMachine(comparison)}` };
    });
  const subject = findings.length > 1 ? `${findings.length} findings` : 'finding';
  if (clauses.length === 1) return `The ${subject} ${clauses[0].text}.`;
  return `Of the ${subject}, ${listed(clauses.map(({ length, text }) => `${length} ${text}`))}.`;
}

function exceptionIn({ factors }: ComparedFinding, comparison: LabComparison): string | undefined {
  for (const [direction, word] of EXCEPTIONS) {
    const titles = comparison.sides
      .filter((_, side) => factors[side]?.direction === direction)
      .map(({ title }) => title);
    if (titles.length > 0)
      return `${word} on ${titles.length < factors.length ? listed(titles) : everyMachine(comparison)}`;
  }
  return undefined;
}
