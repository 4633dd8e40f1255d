/** The slide of a comparison: its answer, and its main table as curves or as bars with error bars. */

import { counted } from '../../io/counted.ts';
import type { CurveSlide } from '../../report/charts/curve-slide.ts';
import { seriesBars, seriesBarsNote } from '../../report/charts/series-bars.ts';
import type { SeriesSlide } from '../../report/charts/series-slide.ts';
import { MODEL_ERROR_SENTENCE } from '../../results/caveats/model-error.ts';
import { withColumns } from '../../results/values/overview-table.ts';
import { hasMissingValues, MISSING_NOTE, type ShownRow } from '../../results/values/shown-table.ts';
import {
  differenceLegend,
  markedName,
  noisyNotes,
  type SpeedRow,
  type SpeedTable,
} from '../shared/tables/speed-table.ts';
import { keepNamesWhole } from '../shared/tables/unbroken-names.ts';
import type { Answer } from '../shown-answer.ts';
import { shownCurves } from './shown-curves.ts';
import { isFastestInPanel, shownWorkloads, slideRows } from './slide-rows.ts';

/** Returns nothing unless the only lab has its curve on every machine. */
export function curveSlide(answer: Answer): CurveSlide | undefined {
  const { comparison, opening } = answer;
  const { curves, winner = '' } = (opening.table && shownCurves(opening.labs[0], answer)) ?? {};
  if (curves === undefined || curves.panels.length < comparison.sides.length) return undefined;
  const modelError = comparison.sides.some(({ machine }) => machine.isSimulated) ? [MODEL_ERROR_SENTENCE] : [];
  return {
    headline: slideHeadline(answer),
    cause: winner,
    curves: { ...curves, notes: [...curves.notes, ...modelError] },
    origin: answer.words.screenTitle,
  };
}

/** Returns nothing if the table has no times, rates or speedups. */
export function mainSlide(main: SpeedTable, answer: Answer): SeriesSlide | undefined {
  const { comparison, opening, words } = answer;
  const { sides } = comparison;
  const bars = seriesBars(main);
  const drawn = main.rows.filter((row) => bars.get(row)?.some(Boolean));
  if (drawn.length === 0) return undefined;

  const chosen = slideRows(drawn, opening, sides.length);
  const rows = chosen.map((row) => ({
    ...row,
    name: slideName(row, chosen),
    styles: sides.map((_, side) => ({ isFramed: isFastestInPanel(side, row, drawn, shownWorkloads(opening)) })),
  }));
  const table = withColumns({ ...main, title: main.plainTitle, rows }, [...sides.keys()]);
  const notes = [
    seriesBarsNote(table),
    boldNote(rows),
    errorBarNote(rows),
    ...noisyNotes(rows),
    hasMissingValues(table) && MISSING_NOTE,
    ...differenceLegend(rows.map(({ differs }) => differs)),
    sides.some(({ machine }) => machine.isSimulated) && MODEL_ERROR_SENTENCE,
    rows.length < drawn.length && `The page shows ${counted(drawn.length - rows.length, 'more row')}.`,
  ];
  return {
    headline: slideHeadline(answer),
    table,
    notes: [notes.filter(Boolean).join(' '), words.screenTitle],
  };
}

function slideHeadline({ comparison, opening }: Answer): string {
  return keepNamesWhole(
    opening.brief,
    comparison.sides.map(({ title }) => title),
  );
}

/** A strategy that promises less, such as a ring that withholds items, makes a second winner. */
function boldNote(rows: readonly ShownRow[]): string {
  const bold = rows.flatMap(({ group, styles = [] }) =>
    styles.flatMap(({ isFramed }, side) => (isFramed ? `${side} ${group}` : [])),
  );
  if (bold.length === 0) return '';
  const hasTwo = new Set(bold).size < bold.length;
  return `Each machine’s fastest value is bold${hasTwo ? ', with and without the strategies that guarantee less' : ''}.`;
}

/** The panels share their row names, so a name has the mark if any of its rows does. */
function slideName({ name, label }: SpeedRow, rows: readonly SpeedRow[]): string {
  const marked = rows.find((row) => row.label === label && row.differs !== undefined);
  const own = markedName(label, marked);
  return name.startsWith(own) ? name : own + name.slice(label.length);
}

function errorBarNote(rows: SpeedTable['rows']): string {
  const bounded = rows.flatMap(({ bySide, runs }) => runs.filter((_, side) => bySide[side]?.figure?.low != null));
  if (bounded.length === 0) return '';
  const singles = bounded.filter(({ length }) => length === 1).length;
  const mixed = singles < bounded.length ? ', within the run where there is only one' : ' within one run';
  return `The error bars are 95 % confidence intervals${singles > 0 ? mixed : ' across runs'}.`;
}
