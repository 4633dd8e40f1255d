/** Which answers and tables a comparison opens with. */

import { basicCostsOf } from '../../results/values/basic-costs.ts';
import { isWithinTie } from '../../results/values/contest.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import { differInThreads } from '../shared/cases/leads.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { KeyRow, LabComparison } from '../shared/schema.ts';
import type { SpeedRow, SpeedTable } from '../shared/tables/speed-table.ts';
import { keyTable, meanTable, shownRows } from '../shared/tables/time-tables.ts';
import { type ComparedFinding, findingsTable, findingsVerdict } from './findings.ts';
import { speedVerdict } from './headline.ts';
import { citedKeyRows, verdictSentences } from './key-row-verdict.ts';
import type { MachineValues } from './lab-tables/joined-table.ts';
import type { MachineCurves } from './lab-tables/machine-curves.ts';
import { type ShownStrategy, strategyTable } from './strategy-table.ts';
import { nounsFor, soleWinner, strategyAnswer } from './strategy-words.ts';
import { speedAnswer } from './table-verdict.ts';

/** A lab's own screen, with a column for each machine. */
export interface ComparedLab {
  readonly lab: string;
  readonly tables: readonly SpeedTable[];
  readonly workloads: readonly ShownStrategy[];
  /** Set if its first table is a curve by thread count on two or more machines. */
  readonly curves: MachineCurves | undefined;
  /** Its first table on each side, if the lab shades it. */
  readonly shaded: readonly (MachineValues | undefined)[];
  readonly findings: readonly ComparedFinding[];
  /** A sentence for each machine on which an algorithm failed. */
  readonly failures: readonly string[];
}

export interface Layout {
  /** Which side is faster, at what, and by how much. */
  readonly speed: readonly string[];
  /** Whether the best strategy and the lab's findings change. */
  readonly changes: readonly string[];
  readonly tables: readonly (ShownTable | undefined)[];
  /** The table that the slide and the CSV file show, if it is among `tables`. */
  readonly main: SpeedTable | undefined;
  /** The rows of `main` whose ratios `speed` states, the most important first. */
  readonly cited: readonly SpeedRow[];
  /** The first table of the only lab. */
  readonly table: SpeedTable | undefined;
  /** Those that `tables` show. */
  readonly findings: readonly ComparedFinding[];
  readonly keyRows: readonly KeyRow[];
}

export function layoutOf(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Layout {
  if (labs.length === 0) return timesLayout(comparison, sides);
  const isOneLab = labs.length === 1 && comparison.labs.length <= 1;
  return isOneLab ? oneLabLayout(comparison, sides, labs[0]) : suiteLayout(comparison, sides, labs);
}

/** For the runs of one machine, and for machines that share no table of a lab. */
function timesLayout(comparison: LabComparison, sides: readonly Side[]): Layout {
  const keyRows = shownRows(comparison);
  const times = keyTable(comparison, sides);
  return {
    speed: speedVerdict({ ...comparison, keyRows }),
    changes: [],
    tables: [times, meanTable(comparison)],
    main: !comparison.isSameMachine && keyRows.some(({ time }) => time) ? times : undefined,
    cited: comparison.isSameMachine ? [] : citedIn(times, { ...comparison, keyRows }),
    table: undefined,
    findings: [],
    keyRows,
  };
}

/** The lab's own table and all its findings come first. */
function oneLabLayout(comparison: LabComparison, sides: readonly Side[], lab: ComparedLab): Layout {
  const { workloads, findings } = lab;
  const [table] = lab.tables;
  const hasOwnCosts = comparison.keyRows.some(({ kind }) => kind === 'basic');
  const { sentences: ofTable, cited } = hasOwnCosts
    ? { sentences: [], cited: [] }
    : speedAnswer(table, workloads.length > 0 ? nounsFor(workloads).many : 'cases', comparison);
  const rows = rowsWithout(hasOwnCosts || ofTable.length > 0 ? [lab] : [], comparison);
  const hasCost = ({ cell, record }: Occurrence): boolean => basicCostsOf(cell, record).length > 0;
  const isInTable = hasOwnCosts && rows.length === 1 && casesIn([table]).some(hasCost);
  const keyRows = isInTable ? [] : rows;
  // The table's sentences may have said already that more than the machines differs.
  const isDifferenceSaid = ofTable.length > 0 && table.rows.every(({ lead }) => lead === undefined || lead.differs);
  const hasClearRow = table.rows.some(({ lead }) => lead?.verdict === 'faster');
  const sentencesOn = isDifferenceSaid && hasClearRow ? verdictSentences : speedVerdict;
  const ofRows =
    ofTable.length > 0 && rows.every(({ verdict }) => verdict !== 'faster')
      ? []
      : sentencesOn({ ...comparison, keyRows: rows });

  const answer = strategyAnswer(workloads, titlesOf(comparison));
  // The answer names a sole winner, whose values are in the lab's own table.
  const needsWinners = answer !== null && (lab.shaded.length > 0 || soleWinner(workloads) === undefined);
  return {
    speed: ofRows.length > 0 && !hasClearRow ? ofRows : [...ofTable, ...ofRows],
    changes: [answer ?? [], findings.some(isShared) ? findingsVerdict(findings, comparison) : []].flat(),
    tables: [
      table,
      keyTable({ ...comparison, keyRows }, sides),
      needsWinners ? strategyTable(workloads, comparison) : undefined,
      findingsTable(findings, comparison),
    ],
    main: table,
    cited,
    table,
    findings,
    keyRows,
  };
}

/** Several labs have room only for the workloads that may differ, and for the first finding of each. */
function suiteLayout(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Layout {
  const workloads = labs.flatMap(({ lab, workloads }) =>
    workloads.map((own) => ({ ...own, workload: `${lab}: ${own.workload}` })),
  );
  const changing = workloads.filter(({ verdict }) => verdict === 'differs' || verdict === 'inconclusive');
  const findings = labs.flatMap(firstFinding);
  const shown = { ...comparison, keyRows: suiteRows(comparison) };
  const times = keyTable(shown, sides);
  return {
    speed: speedVerdict(shown),
    changes: [strategyAnswer(workloads, titlesOf(comparison)) ?? []].flat(),
    tables: [times, strategyTable(changing, comparison), findingsTable(findings, comparison)],
    main: shown.keyRows.some(({ time }) => time) ? times : undefined,
    cited: citedIn(times, shown),
    table: undefined,
    findings,
    keyRows: shown.keyRows,
  };
}

/** Returns the basic costs, a row for each lab that has none of them, and the work on all CPUs unless it repeats that on one. */
function suiteRows(comparison: LabComparison): readonly KeyRow[] {
  const costs = comparison.keyRows.filter(({ kind }) => kind === 'basic');
  if (costs.length === 0) return shownRows(comparison);
  const onOneCpu = costs.find(({ cost }) => cost === 'computing');
  return comparison.keyRows.filter((row) => {
    if (row.kind === 'all-cpus')
      return differInThreads(row) || onOneCpu === undefined || !haveEqualSpeedups(row, onOneCpu);
    return row.kind === 'basic' || costs.every(({ lab }) => lab !== row.lab);
  });
}

function haveEqualSpeedups(a: KeyRow, b: KeyRow): boolean {
  const ratios = a.speed.flatMap((own, side) => (own && b.speed[side] ? own.estimate / b.speed[side].estimate : []));
  return isWithinTie(Math.max(...ratios) / Math.min(...ratios));
}

function citedIn({ rows }: SpeedTable, comparison: LabComparison): SpeedRow[] {
  return citedKeyRows(comparison).flatMap((cited) => rows.filter(({ lead }) => lead === cited));
}

export function casesIn(tables: readonly SpeedTable[]): Occurrence[] {
  return tables.flatMap(({ rows }) => rows.flatMap(({ runs }) => runs.flat()));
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
