/** The transfers per operation of the diagrams' algorithms, by thread count. */

import type { LabResult, TrafficDiagram } from '../../results/format/schema.ts';
import { shownFigure } from '../../results/values/shown-figure.ts';
import type { CurveLine, Curves } from '../charts/curves.ts';
import { lineStyles } from '../charts/line-styles.ts';
import { operationName } from './wording.ts';

/** Returns `null` if no diagram has a curve. The lines of the user's own algorithms stand out. */
export function transferCurves(record: LabResult, diagrams: readonly TrafficDiagram[]): Curves | null {
  const { mine = [] } = record.request.choice;
  const ownCells = record.cells.filter(({ subject }) => mine.includes(subject)).map(({ id }) => id);
  const styles = lineStyles(
    record,
    diagrams.map(({ cell }) => ({ cells: [cell] })),
  );
  const lines = diagrams.flatMap(({ cell, name, curve, lanes, transfers }, at): CurveLine[] => {
    // With few threads, a real unfair lock changes hands far less often than a simulated one.
    const larger = curve.filter(({ threads }) => threads > lanes.length).sort((a, b) => a.threads - b.threads);
    const points = [{ threads: lanes.length, transfers }, ...larger].map((point) => ({
      count: point.threads,
      value: shownFigure(
        { cells: [cell], quantity: 'transfers', unit: '', estimate: point.transfers, low: null, high: null },
        'simulated',
      ),
    }));
    return larger.length === 0 ? [] : [{ name, style: styles[at], isEmphasized: ownCells.includes(cell), points }];
  });
  if (lines.length === 0) return null;
  return {
    title: `Transfers per ${operationName(record, diagrams[0])}, simulated`,
    areCounts: true,
    panels: [{ title: '', lines, boundaries: [] }],
    notes: [],
  };
}
