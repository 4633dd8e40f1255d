/** The lab's main finding, and the answer to each section's question. */
import { listed } from '../../src/io/counted.ts';
import type { AnswerSpec, TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { backendOfFigure, confidence, isSignificant, isWithinNoise } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { type Quantity, SPEED } from '../../src/lab/conclude/quantities.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { figureValue, statedValue } from '../../src/results/text/figure-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { between } from './gains.ts';
import { farthest, lacksPlacements, type Place, pairsAt, rowsAt } from './places.ts';

/** @param gain - the speed of pinned threads over that of unpinned ones. */
function verdictOf(gain: Figure, found: Findings): string {
  if (isSignificant(gain, found)) return gain.estimate > 1 ? 'Pinning helps here' : 'Pinning hurts here';
  return isWithinNoise(gain, found) ? 'Pinning makes no difference here' : 'This run cannot tell whether pinning helps';
}

/** The cases of a run that has one placement only. */
function unplaced(found: Findings, section: string): Figure[] {
  return lacksPlacements(found) ? rowsAt(found, section, 'unpinned').flatMap((row) => found.figure(row)) : [];
}

/** The first that a run has is its headline. */
export const ANSWERS: readonly AnswerSpec[] = [
  {
    question: 'Can placements be compared here?',
    figures: (found) => found.record.sections.flatMap(({ id }) => unplaced(found, id)).slice(0, 1),
    sentence: (_figures, found) => `This run cannot compare placements: that needs ${lacksPlacements(found)}`,
  },
  {
    question: 'What does pinning gain?',
    notModelled: 'thread migration',
    figures: (found) => between(found, 'ring', ['farthest', 'unpinned']).slice(0, 1),
    sentence: ([gain], found) =>
      `${verdictOf(gain, found)}: in ${backendOfFigure(gain, found)}, a ring between two threads is ${statedValue(gain)} as fast pinned as unpinned`,
  },
  {
    question: 'What does sharing a CPU cost?',
    figures: (found) => between(found, 'ring', ['farthest', 'one CPU']).slice(0, 1),
    sentence: ([gain], found) =>
      `In ${backendOfFigure(gain, found)}, a ring whose threads spin while they wait is ${statedValue(gain)} as fast on two CPUs as on one`,
  },
];

/** A clause for each algorithm and backend. */
function clauses(figures: readonly Figure[], found: Findings, link: string): string {
  const clause = (one: Figure): string =>
    `${cellsOf(found.record).get(one.cells[0])?.subject} ${link.replace('{}', figureValue(one))}${confidence(one, found)}`;
  return [...Map.groupBy(figures, (one) => backendOfFigure(one, found))]
    .map(([backend, own]) => `${listed(own.map(clause))} in ${backend}`)
    .join('; ');
}

const COMPARED: readonly (readonly [Place, where: string])[] = [
  ['one CPU', 'On one CPU'],
  ['siblings', 'On SMT siblings'],
  ['compact', 'On SMT siblings'],
  ['scatter', 'On distant cores'],
  ['unpinned', 'Unpinned'],
];

/** Each placement that the section has, in terms of threads that are pinned to neighbouring cores. */
export function byPlacement(section: string, quantity: Quantity = SPEED): TakeawaySpec[] {
  const link = quantity === SPEED ? 'is {} as fast' : 'takes {} as long';
  const reference = (found: Findings): Place =>
    rowsAt(found, section, 'apart').length > 0 ? 'apart' : farthest(found);
  const compared = COMPARED.map(
    ([place, where]): TakeawaySpec => ({
      ...(place === 'unpinned' && { notModelled: 'thread migration' }),
      figures: (found) =>
        place === reference(found)
          ? []
          : pairsAt(found, section, [place, reference(found)]).flatMap(({ over, under }) =>
              found.figure(over, under, {}, quantity),
            ),
      sentence(figures, found) {
        const apart = rowsAt(found, section, 'scatter').length > 0 ? 'neighbouring cores' : 'separate cores';
        const cores = reference(found) === 'apart' ? apart : 'SMT siblings';
        return `${where} instead of ${place === 'unpinned' ? 'pinned' : cores}, ${clauses(figures, found, link)}`;
      },
    }),
  );
  const alone: TakeawaySpec = {
    figures: (found) => unplaced(found, section),
    sentence: (figures, found) => `Unpinned, ${clauses(figures, found, 'takes {} per operation')}`,
  };
  return [...compared, alone];
}
