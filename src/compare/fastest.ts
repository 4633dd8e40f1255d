/** A side's fastest algorithm in one situation, among all that it measured: in any section, and whatever the other sides have. */
import { partsOf } from '../results/text/row-label.ts';
import { agreeInParams, keyOf, type Occurrence } from './cases.ts';
import type { Candidate, Place } from './plan-tables.ts';
import { costsOf } from './samples.ts';
import type { FigureWithin } from './schema.ts';
import { isControl } from './sections.ts';

/** An algorithm on one side. */
export interface Contender {
  readonly label: string;
  readonly subject: string;
  readonly time: FigureWithin;
  /** The title of the section that has it, if that is another one. */
  readonly from: string | null;
}

/** For each side, the algorithms that compete with this case, itself included; the fastest first. */
export function contendersOf(row: Candidate, place: Place): Contender[][] {
  const rivals = rivalsOf(row, place);
  return row.occurrences.map((_, side) => {
    const inSection = rivals.map(({ label, occurrences }) => ({
      label: partsOf(label)[0],
      runs: occurrences[side],
      from: null,
    }));
    const measured = inSection.filter(({ runs }) => runs.length > 0);
    const known = new Set(measured.map(({ runs }) => runs[0].cell.subject));
    const elsewhere = alikeInLab(measured.at(0)?.runs ?? [])
      .filter(([{ cell }]) => !known.has(cell.subject))
      .map((runs) => ({ label: runs[0].cell.subject, runs, from: sectionTitleOf(runs[0]) }));
    return [...measured, ...elsewhere]
      .flatMap(({ label, runs, from }) => {
        const { figure } = costsOf(runs, false);
        return figure ? [{ label, subject: runs[0].cell.subject, time: figure, from }] : [];
      })
      .sort((a, b) => a.time.estimate - b.time.estimate);
  });
}

function sectionTitleOf({ cell, record }: Occurrence): string | null {
  return record.sections.find(({ cells }) => cells.includes(cell.id))?.title ?? null;
}

/** The cases of the same runs that differ from this one only in their algorithm, each with its repeats. */
function alikeInLab(runs: readonly Occurrence[]): Occurrence[][] {
  const situation = ({ cell }: Occurrence) => keyOf({ ...cell, subject: '', params: {} });
  const alike = runs.flatMap((own) =>
    own.record.cells
      .map((cell) => ({ cell, record: own.record }))
      .filter(
        (one) =>
          situation(one) === situation(own) && agreeInParams(one.cell, own.cell) && isControl(one) === isControl(own),
      ),
  );
  return [...Map.groupBy(alike, ({ cell }) => keyOf(cell)).values()];
}

/** The cases of the section that compete with this one, whichever sides measured them. */
function rivalsOf(row: Candidate, { rows, unmatched }: Place): Candidate[] {
  const traits = (one: Candidate) =>
    [one.cell.backend, one.role, partsOf(one.label)[1], one.section.x === 'threads' || one.x, isControl(one)].join();
  const threadsOn = ({ occurrences }: Candidate, side: number) => occurrences[side].at(0)?.cell.threads;
  // An equal role is not enough: the 2 threads of a small machine also match 2 threads of a large one.
  const hasSameThreads = (one: Candidate) =>
    one.occurrences.every(
      (own, side) => own.length === 0 || (threadsOn(row, side) ?? threadsOn(one, side)) === threadsOn(one, side),
    );
  // Another placement of the same algorithm is no rival.
  const isNew = ({ cell, plan }: Candidate) =>
    !plan.comparesPlacements || rows.every((one) => one.cell.subject !== cell.subject);
  return [...rows, ...unmatched.filter(isNew)].filter(
    (one) => traits(one) === traits(row) && (row.section.x !== 'threads' || hasSameThreads(one)),
  );
}
