import { isControl, sameWorkIn } from '../results/caveats/ranking-rule.ts';
import type { Cell } from '../results/format/schema.ts';
import { differOnlyInAlgorithm, keyOf, type Occurrence } from './cases.ts';
import type { Candidate, Place } from './plan-tables.ts';
import { rankedTime } from './samples.ts';
import type { FigureWithin } from './schema.ts';
import { nameIn, sharedSituation } from './sections.ts';
import type { NamedEntrant } from './winners.ts';

/** An algorithm on one side. */
export interface Contender extends NamedEntrant {
  readonly cell: Cell;
  readonly time: FigureWithin;
}

/** For each side, the algorithms that compete with this case, itself included. */
export function contendersOf(row: Candidate, place: Place): Contender[][] {
  const rivals = rivalsOf(row, place, [...place.rows, ...unmatchedAlgorithms(place)]);
  const situation = sharedSituation(rivalsOf(row, place, place.rows));
  return row.occurrences.map((_, side) => {
    const inSection = rivals.map((one) => ({ name: nameIn(situation, one), runs: one.occurrences[side] }));
    const measured = inSection.filter(({ runs }) => runs.length > 0);
    const known = new Set(measured.map(({ runs }) => runs[0].cell.subject));
    const elsewhere = alikeInLab(measured.at(0)?.runs ?? [])
      .filter(([{ cell }]) => !known.has(cell.subject))
      .map((runs) => ({ name: runs[0].cell.subject, runs }));
    return [...measured, ...elsewhere].flatMap((own) => {
      const time = rankedTime(own.runs);
      return time ? { ...own, cell: own.runs[0].cell, time, cost: time.estimate } : [];
    });
  });
}

/** The cases of the same runs that differ from this one only in their algorithm, each with its repeats. */
function alikeInLab(runs: readonly Occurrence[]): Occurrence[][] {
  const alike = runs.flatMap((own) =>
    own.record.cells
      .map((cell) => ({ cell, record: own.record }))
      .filter(
        ({ cell, record }) =>
          differOnlyInAlgorithm(cell, own.cell) && isControl(cell, record) === isControl(own.cell, record),
      ),
  );
  return [...Map.groupBy(alike, ({ cell }) => keyOf(cell)).values()];
}

/** Another placement of an algorithm that the sides share is no further algorithm. */
function unmatchedAlgorithms({ rows, unmatched }: Place): Candidate[] {
  return unmatched.filter(
    ({ cell, plan }) => !plan.comparesPlacements || rows.every((one) => one.cell.subject !== cell.subject),
  );
}

/** Those that did the same work as this case, on every side that has both. */
export function rivalsOf<Row extends Candidate>(
  row: Candidate,
  { rows, unmatched }: Place,
  among: readonly Row[],
): Row[] {
  const cellOn = ({ occurrences }: Candidate, side: number) => occurrences[side].at(0)?.cell;
  const tests = row.occurrences.map((_, side) =>
    sameWorkIn([...rows, ...unmatched].flatMap((one) => cellOn(one, side) ?? [])),
  );
  return among.filter((one) => {
    const answers = tests.flatMap((isSameWork, side) => {
      const [ours, theirs] = [cellOn(row, side), cellOn(one, side)];
      return ours && theirs ? isSameWork(ours, theirs) : [];
    });
    return (
      answers.length > 0 &&
      answers.every(Boolean) &&
      isControl(one.cell, one.record) === isControl(row.cell, row.record)
    );
  });
}
