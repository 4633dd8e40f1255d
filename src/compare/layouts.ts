/** Which answers and tables a comparison opens with. */

import type { MachineValues } from '../report/scoreboard/machine-boards.ts';
import { basicCostsOf } from '../results/values/basic-costs.ts';
import type { Occurrence } from './cases.ts';
import { type ComparedFinding, findingsTable, findingsVerdict } from './findings.ts';
import { leadSentence } from './headline.ts';
import type { MachineTable } from './machine-table.ts';
import type { OtherAnswer } from './other-answers.ts';
import type { KeyRow, LabComparison } from './schema.ts';
import { type ShownStrategy, strategyTable } from './strategy-table.ts';
import { soleWinner, strategyAnswer } from './strategy-words.ts';
import { keyTable, meanTable, shownRows } from './summary.ts';

/** A lab's own screen, with a column for each machine. */
export interface ComparedLab {
  readonly lab: string;
  readonly tables: readonly MachineTable[];
  readonly workloads: readonly ShownStrategy[];
  /** Its first table on each side, if the lab shades it. */
  readonly shaded: readonly (MachineValues | undefined)[];
  /** The columns of that table that are no speeds. */
  readonly otherValues?: MachineTable | undefined;
  readonly findings: readonly ComparedFinding[];
  /** The verdicts that change if a virtual machine's CPUs are at their other distance. */
  readonly otherAnswers: readonly OtherAnswer[];
  /** A sentence for each machine on which an algorithm failed. */
  readonly failures: readonly string[];
  /** Its findings then compare the machines at unequal thread counts, or at a small one. */
  readonly differsInThreads: boolean;
}

export interface Layout {
  readonly answers: readonly string[];
  readonly tables: readonly (MachineTable | undefined)[];
  /** The first table of the only lab. If the lab shades it, its best strategies take its place among `tables`. */
  readonly table: MachineTable | undefined;
  readonly findings: MachineTable | undefined;
  readonly keyRows: readonly KeyRow[];
}

export function layoutOf(comparison: LabComparison, labs: readonly ComparedLab[]): Layout {
  if (labs.length === 0) return timesLayout(comparison);
  const isOneLab = labs.length === 1 && comparison.labs.length <= 1;
  return isOneLab ? oneLabLayout(comparison, labs[0]) : suiteLayout(comparison, labs);
}

/** For the runs of one machine, and for machines that share no table of a lab. */
function timesLayout(comparison: LabComparison): Layout {
  return {
    answers: [leadSentence({ ...comparison, keyRows: shownRows(comparison) })],
    tables: [keyTable(comparison), meanTable(comparison)],
    table: undefined,
    findings: undefined,
    keyRows: shownRows(comparison),
  };
}

/** The lab's own table and all its findings come first. */
function oneLabLayout(comparison: LabComparison, lab: ComparedLab): Layout {
  const answer = strategyAnswer(lab.workloads, titlesOf(comparison));
  const [table] = lab.tables;
  const findings = lab.findings.length > 0 ? findingsTable(lab.findings, comparison) : undefined;
  const verdict = lab.findings.some(isShared) ? findingsVerdict(lab.findings, comparison) : undefined;

  const hasOwnCosts = comparison.keyRows.some(({ kind }) => kind === 'basic');
  const hasRatios = comparison.sides.length > 2 || table.columns.some(({ side }) => side === null);
  const isReplaced = hasOwnCosts || (lab.findings.some(isShared) && (hasRatios || !lab.differsInThreads));
  const rows = rowsWithout(isReplaced ? [lab] : [], comparison);
  const hasCost = ({ cell, record }: Occurrence): boolean => basicCostsOf(cell, record).length > 0;
  const isInTable = hasOwnCosts && rows.length === 1 && table.cases?.some(hasCost);
  const keyRows = isInTable ? [] : rows;

  const leading = answer === null ? [table] : tablesWithWinners(comparison, lab);
  return {
    answers: [answer ?? [], leadSentence({ ...comparison, keyRows: rows }, verdict)].flat(),
    tables: [...leading, findings, keyTable({ ...comparison, keyRows })],
    table,
    findings,
    keyRows,
  };
}

function tablesWithWinners(comparison: LabComparison, lab: ComparedLab): Layout['tables'] {
  const { workloads, shaded, otherValues } = lab;
  const [table] = lab.tables;
  // A shaded table is too wide for several machines.
  if (shaded.length > 0) return [strategyTable(workloads, comparison), otherValues];
  // The answer names a sole winner, whose values are in the lab's own table.
  return soleWinner(workloads) ? [table] : [strategyTable(workloads, comparison), table];
}

/** Several labs have room only for the workloads that may differ, and for the first finding of each. */
function suiteLayout(comparison: LabComparison, labs: readonly ComparedLab[]): Layout {
  const workloads = labs.flatMap(({ lab, workloads }) =>
    workloads.map((own) => ({ ...own, workload: `${lab}: ${own.workload}` })),
  );
  const answer = strategyAnswer(workloads, titlesOf(comparison));
  const changing = workloads.filter(({ verdict }) => verdict === 'differs' || verdict === 'inconclusive');
  const stated = labs.flatMap(firstFinding);
  const findings = stated.length > 0 ? findingsTable(stated, comparison) : undefined;
  const replaced = labs.filter((lab) => lab.findings.some(isShared) && !lab.differsInThreads);
  const shown = { ...comparison, keyRows: rowsWithout(replaced, comparison) };
  const verdict = stated.some(isShared) && shown.keyRows.length === 0 ? findingsVerdict(stated, comparison) : undefined;
  return {
    answers: [answer ?? [], leadSentence(shown, verdict)].flat(),
    tables: [strategyTable(changing, comparison), keyTable(shown), findings],
    table: undefined,
    findings,
    keyRows: shown.keyRows,
  };
}

/** Returns the key rows, except those of the labs whose own tables or findings compare the machines. */
function rowsWithout(labs: readonly ComparedLab[], comparison: LabComparison): KeyRow[] {
  return shownRows(comparison).filter((row) => row.kind !== 'lab' || labs.every(({ lab }) => lab !== row.lab));
}

function titlesOf({ sides }: LabComparison): string[] {
  return sides.map(({ title }) => title);
}

function firstFinding({ lab, findings }: ComparedLab): ComparedFinding[] {
  return findings.slice(0, 1).map((finding) => ({ ...finding, sentence: `${lab}: ${finding.sentence}` }));
}

function isShared({ factors }: ComparedFinding): boolean {
  return factors.filter(Boolean).length > 1;
}
