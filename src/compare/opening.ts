/** What a comparison shows first: its answer, its tables, and the notices that concern their values. */
import type { Occurrence } from './cases.ts';
import { type ComparedFinding, findingsTable, findingsVerdict } from './findings.ts';
import { leadSentence } from './headline.ts';
import type { MachineTable } from './machine-table.ts';
import type { Side } from './read-sides.ts';
import type { KeyRow, LabComparison } from './schema.ts';
import { setupWarnings } from './setup-notes.ts';
import { isInOtherPhase, phaseShifts, phaseWarnings } from './suite-phases.ts';
import { shownRows } from './summary.ts';
import { caveats } from './words.ts';

/** A lab's own screen, with a column for each machine. */
export interface ComparedLab {
  readonly lab: string;
  readonly tables: readonly MachineTable[];
  readonly findings: readonly ComparedFinding[];
  /** A sentence for each machine on which an algorithm failed. */
  readonly failures: readonly string[];
}

export interface Opening {
  readonly lead: string;
  readonly labs: readonly ComparedLab[];
  /** The first table of the only lab. It stands before the findings, and `keyRows` then stand after them. */
  readonly table?: MachineTable | undefined;
  readonly findings?: MachineTable | undefined;
  readonly keyRows: readonly KeyRow[];
  readonly notices: readonly string[];
}

/** Returns the opening of runs on one machine, and of runs without their labs' tables. */
export function plainOpening(comparison: LabComparison): Opening {
  return { lead: leadSentence(comparison), labs: [], keyRows: comparison.keyRows, notices: caveats(comparison) };
}

export function openingOf(comparison: LabComparison, sides: readonly Side[], labs: readonly ComparedLab[]): Opening {
  if (labs.length === 0) return plainOpening(comparison);
  const isOneLab = labs.length === 1 && comparison.labs.length <= 1;
  const stated = isOneLab ? labs[0].findings : labs.flatMap(firstFinding);
  const table = isOneLab ? labs[0].tables[0] : undefined;
  const findings = stated.length > 0 ? findingsTable(stated, comparison) : undefined;
  const hasOwnCosts = isOneLab && comparison.keyRows.some(({ kind }) => kind === 'basic');
  const replaced = new Set(labs.flatMap(({ lab, findings }) => (findings.length > 0 || hasOwnCosts ? lab : [])));
  const keyRows = shownRows(comparison).filter(({ kind, lab = '' }) => kind !== 'lab' || !replaced.has(lab));

  const shown = { ...comparison, keyRows };
  const verdict = findings && (isOneLab || keyRows.length === 0) ? findingsVerdict(stated, comparison) : undefined;
  const notices = noticesAbout([table, findings], shown, sides);
  const lead = [...labs.flatMap(({ failures }) => failures), leadSentence(shown, verdict)].join(' ');
  return { lead, labs, table, findings, keyRows, notices };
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
  const warnings = [...setupWarnings(used, titles, cells), ...phaseWarnings(used, titles, shifts)];
  return caveats({ ...comparison, warnings });
}

function firstFinding({ lab, findings }: ComparedLab): ComparedFinding[] {
  return findings.slice(0, 1).map((finding) => ({ ...finding, sentence: `${lab}: ${finding.sentence}` }));
}
