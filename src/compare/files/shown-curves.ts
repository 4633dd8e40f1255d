/** The curves that the page and the slide of a comparison draw. */

import type { Curves } from '../../report/charts/curves.ts';
import type { ComparedLab } from '../machines/lab-tables/compared-labs.ts';
import { curveChart, type MachineCurves } from '../machines/lab-tables/machine-curves.ts';
import type { ShownStrategy } from '../machines/strategy-table.ts';
import { measuredSides, namedTies, winnerSentences } from '../machines/strategy-words.ts';
import type { Answer } from '../shown-answer.ts';
import { isFastestOn, rowsOfAnswer } from './slide-rows.ts';

export interface ShownCurves {
  readonly curves: Curves;
  /** Says which strategy is the fastest where the curves end. It is empty if the lab ranks none. */
  readonly winner: string;
}

/** Returns nothing unless two machines have the lab's curve. */
export function shownCurves(
  { curves, workloads }: ComparedLab,
  { comparison, opening }: Answer,
): ShownCurves | undefined {
  if (curves === undefined) return undefined;
  const titles = comparison.sides.map(({ title }) => title);
  const atEnd = workloads.filter((workload) => isAtEnd(workload, curves)).slice(0, 1);
  const cited = [...rowsOfAnswer(curves.rows, workloads), ...opening.cited].map(({ label }) => label);
  return {
    curves: curveChart(curves, titles, atEnd.flatMap(winnersOf), cited),
    winner: winnerSentences(atEnd, titles).join(' '),
  };
}

/** Returns whether each machine that has the workload ran it with the most threads of its curve. */
function isAtEnd(workload: ShownStrategy, { rows }: MachineCurves): boolean {
  return measuredSides(workload).every(({ side }) => {
    const own = rows.filter(({ runs }) => runs[side].length > 0);
    return own.some((row) => row.threads === own.at(-1)?.threads && isFastestOn(side, row, [workload]));
  });
}

function winnersOf(workload: ShownStrategy): readonly string[] {
  return workload.sharedTies.length > 0
    ? namedTies(workload)
    : measuredSides(workload).map(({ fastest }) => fastest.name);
}
