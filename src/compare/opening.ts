/** What a comparison shows first: its answer, its tables, and the notices that concern their values. */

import { basicCostsOf } from '../results/values/basic-costs.ts';
import type { Occurrence } from './cases.ts';
import { sectionsOf } from './compare.ts';
import { type ComparedFinding, findingsTable, findingsVerdict } from './findings.ts';
import { leadSentence } from './headline.ts';
import { leadOfCase } from './key-rows.ts';
import type { MachineTable } from './machine-table.ts';
import type { Side } from './read-sides.ts';
import type { KeyRow, LabComparison } from './schema.ts';
import { setupWarnings } from './setup-notes.ts';
import { isInOtherPhase, phaseShifts, phaseWarnings } from './suite-phases.ts';
import { type CaseLeads, keyTable, meanTable, shownRows } from './summary.ts';
import { caveats } from './words.ts';

/** A lab's own screen, with a column for each machine. */
export interface ComparedLab {
  readonly lab: string;
  readonly tables: readonly MachineTable[];
  readonly findings: readonly ComparedFinding[];
  /** A sentence for each machine on which an algorithm failed. */
  readonly failures: readonly string[];
  /** Its findings then compare the machines at unequal thread counts, or at a small one. */
  readonly differsInThreads: boolean;
}

export interface Opening {
  readonly lead: string;
  readonly labs: readonly ComparedLab[];
  /** The first table of the only lab. It stands before the findings, and `keyRows` then stand after them. */
  readonly table?: MachineTable | undefined;
  readonly findings?: MachineTable | undefined;
  readonly keyRows: readonly KeyRow[];
  readonly notices: readonly string[];
  readonly leadOf: CaseLeads;
}

/** Returns the opening of runs on one machine, and of runs without their labs' tables. */
export function plainOpening(comparison: LabComparison, sides: readonly Side[] = []): Opening {
  const cases = sides.length > 0 ? sectionsOf(sides, comparison).flatMap(({ rows }) => rows) : [];
  const runs = new Map(cases.map(({ result, occurrences }) => [result, occurrences]));
  const shifts = phaseShifts(sides);
  const leadOf: CaseLeads = (row) => leadOfCase(runs.get(row) ?? [], shifts);
  return { lead: comparison.headline, labs: [], keyRows: comparison.keyRows, notices: caveats(comparison), leadOf };
}

/** Returns the tables with which every format opens. */
export function openingTables(comparison: LabComparison, { table, findings, keyRows }: Opening): MachineTable[] {
  const times = keyTable({ ...comparison, keyRows });
  const tables = table ? [table, findings, times] : [times, findings, meanTable(comparison)];
  return tables.filter((own) => own !== undefined).filter(({ rows }) => rows.length > 0);
}

/** Where a lab's tables are shown, only they say which row is the fastest. */
export function shownConclusions({ conclusions }: LabComparison, { labs }: Opening): LabComparison['conclusions'] {
  return conclusions.filter(({ lab, isRanking }) => !isRanking || labs.every((shown) => shown.lab !== lab));
}

export function openingOf(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Opening {
  const plain = plainOpening(comparison, sides);
  if (labs.length === 0) return plain;
  const isOneLab = labs.length === 1 && comparison.labs.length <= 1;
  const stated = isOneLab ? labs[0].findings : labs.flatMap(firstFinding);
  const table = isOneLab ? labs[0].tables[0] : undefined;
  const findings = stated.length > 0 ? findingsTable(stated, comparison) : undefined;
  const hasOwnCosts = isOneLab && comparison.keyRows.some(({ kind }) => kind === 'basic');
  const hasRatios = table?.columns.some(({ side }) => side === null);
  const isReplaced = ({ findings, differsInThreads }: ComparedLab): boolean =>
    hasOwnCosts || (findings.some(isShared) && (hasRatios || !differsInThreads));
  const replaced = new Set(labs.filter(isReplaced).map(({ lab }) => lab));
  const keyRows = shownRows(comparison).filter(({ kind, lab = '' }) => kind !== 'lab' || !replaced.has(lab));

  const shown = { ...comparison, keyRows };
  const verdict =
    stated.some(isShared) && (isOneLab || keyRows.length === 0) ? findingsVerdict(stated, comparison) : undefined;
  const notices = noticesAbout([table, findings], shown, sides);
  const lead = [...labs.flatMap(({ failures }) => failures), leadSentence(shown, verdict)].join(' ');
  const hasCost = ({ cell, record }: Occurrence): boolean => basicCostsOf(cell, record).length > 0;
  const repeatsTable = hasOwnCosts && keyRows.length === 1 && table?.cases?.some(hasCost);
  return { ...plain, lead, labs, table, findings, keyRows: repeatsTable ? [] : keyRows, notices };
}

/** Returns the notices that concern these tables or the key rows. A table marks its rows with other code itself. */
export function noticesAbout(
  tables: readonly (MachineTable | undefined)[],
  comparison: LabComparison,
  sides: readonly Side[],
): string[] {
  const runs = sides.map((side) => side.runs.map(({ record }) => record));
  const isInKeyRow = ({ cell, record }: Occurrence): boolean =>
    comparison.keyRows.some(
      ({ lab, subject = cell.subject, backend = cell.backend }) =>
        lab === record.lab.name && subject === cell.subject && backend === cell.backend,
    );
  const ofKeyRows = runs.flat().flatMap((record) => record.cells.map((cell) => ({ cell, record })).filter(isInKeyRow));
  const cases = [...tables.flatMap((table) => table?.cases ?? []), ...ofKeyRows];
  const cells = cases.map(({ cell }) => cell);
  const used = runs.map((own) => own.filter((run) => cases.some(({ record }) => record === run)));
  const shifts = phaseShifts(sides).filter((shift) => cases.some((run) => isInOtherPhase([run], [shift])));
  const titles = comparison.sides.map(({ title }) => title);
  const warnings = [...setupWarnings(used, titles, cells), ...phaseWarnings(used, comparison.sides, shifts)];
  return caveats({ ...comparison, warnings });
}

function firstFinding({ lab, findings }: ComparedLab): ComparedFinding[] {
  return findings.slice(0, 1).map((finding) => ({ ...finding, sentence: `${lab}: ${finding.sentence}` }));
}

function isShared({ factors }: ComparedFinding): boolean {
  return factors.filter(Boolean).length > 1;
}
