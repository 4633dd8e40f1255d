/** Which answers and tables a comparison of machines opens with. */

import { basicCostsOf } from '../../results/values/basic-costs.ts';
import { isWithinTie } from '../../results/values/contest.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';
import type { Occurrence } from '../shared/cases/cases.ts';
import { differInThreads } from '../shared/cases/leads.ts';
import { roundTripSentence } from '../shared/runs/common-distance.ts';
import type { Side } from '../shared/runs/read-sides.ts';
import type { KeyRow, LabComparison } from '../shared/schema.ts';
import { keyTable, shownRows } from '../shared/tables/key-table.ts';
import { type OwnTables, ownTables } from '../shared/tables/own-tables.ts';
import type { SpeedRow, SpeedTable } from '../shared/tables/speed-table.ts';
import type { Opening } from '../shown-answer.ts';
import { type ComparedFinding, findingsTable, findingsVerdict } from './findings.ts';
import { citedKeyRows, speedVerdict, verdictSentences } from './key-row-verdict.ts';
import type { ComparedLab } from './lab-tables/compared-labs.ts';
import { strategyTable } from './strategy-table.ts';
import { nounsFor, soleWinner, strategyAnswer } from './strategy-words.ts';
import { suiteVerdict } from './suite-verdict.ts';
import { speedAnswer } from './table-verdict.ts';

export interface Layout extends Pick<Opening, 'conclusions' | 'main' | 'cited' | 'table'> {
  /** Which machine is faster, at what, and by how much. */
  readonly speed: readonly string[];
  /** The sentences around these in the first paragraph. */
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** Further paragraphs: whether the best strategy and the lab's findings change. */
  readonly changes: readonly string[];
  readonly tables: readonly (ShownTable | undefined)[];
  /** Those that `tables` show. */
  readonly findings: readonly ComparedFinding[];
  /** Those that `tables` show. Without them, all caveats apply. */
  readonly keyRows?: readonly KeyRow[];
}

export function layoutOf(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Layout {
  const own = ownTables(sides, titlesOf(comparison));
  if (own !== undefined) return ownTableLayout(own, comparison, sides, labs);
  const isOneLab = labs.length === 1 && comparison.labs.length <= 1;
  return isOneLab ? oneLabLayout(comparison, sides, labs[0]) : timesLayout(comparison, sides, labs);
}

/** The lab of a user's message weighs several quantities, so each run's own table comes first. */
function ownTableLayout(
  { sentence, table }: OwnTables,
  comparison: LabComparison,
  sides: readonly Side[],
  labs: readonly ComparedLab[],
): Layout {
  const [main, ...others] = labs.flatMap(({ tables }) => tables);
  return {
    before: labs.flatMap(({ failures }) => failures),
    speed: [sentence],
    after: roundTripSentence(sides, titlesOf(comparison)),
    changes: [],
    tables: [table, ...others],
    conclusions: [],
    main,
    cited: [],
    findings: [],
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
    before: lab.failures,
    speed: ofRows.length > 0 && !hasClearRow ? ofRows : [...ofTable, ...ofRows],
    after: roundTripSentence(sides, titlesOf(comparison)),
    changes: [answer ?? [], findings.some(isShared) ? findingsVerdict(findings, comparison) : []].flat(),
    tables: [
      table,
      keyTable({ ...comparison, keyRows }, sides),
      needsWinners ? strategyTable(workloads, comparison) : undefined,
      findingsTable(findings, comparison),
    ],
    conclusions: [],
    main: table,
    cited,
    table,
    findings,
    keyRows,
  };
}

/**
 * For several labs, and for machines that share no table of a lab. There is room only for the workloads that may differ,
 * and for the first finding of each lab.
 */
function timesLayout(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Layout {
  const workloads = labs.flatMap(({ lab, workloads }) =>
    workloads.map((own) => ({ ...own, workload: `${lab}: ${own.workload}` })),
  );
  const changing = workloads.filter(({ verdict }) => verdict === 'differs' || verdict === 'inconclusive');
  const findings = labs.flatMap(firstFinding);
  const shown = { ...comparison, keyRows: labs.length > 0 ? suiteRows(comparison) : shownRows(comparison) };
  const times = keyTable(shown, sides);
  const ofSuites = suiteVerdict(times, shown);
  const strategies = strategyAnswer(workloads, titlesOf(comparison)) ?? [];
  return {
    before: [],
    speed: ofSuites?.sentences ?? speedVerdict(shown),
    // The title and the table's heads have the round trips, and a suite's answer has no room for them.
    after: ofSuites ? [] : roundTripSentence(sides, titlesOf(comparison)),
    changes: [],
    tables: [times, strategyTable(changing, comparison), findingsTable(findings, comparison)],
    conclusions: [...labs.flatMap(({ failures }) => failures), strategies].flat(),
    main: shown.keyRows.some(({ time }) => time) ? times : undefined,
    cited: ofSuites?.cited ?? citedIn(times, shown),
    findings,
    ...(labs.length > 0 && { keyRows: shown.keyRows }),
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
