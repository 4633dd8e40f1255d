/** The cells of a table of cases, for the terminal, the page and Markdown. */
import { duration, ratioText } from '../../../io/quantity.ts';
import type { FigureWithin, LabComparison, Measured, Row } from '../schema.ts';
import { verdictText } from '../words.ts';

/** `null` for a value that no chart or ranking may show. */
export function rankedFigure(side: Pick<Measured, 'figure' | 'excluded'> | null): FigureWithin | null {
  return side?.excluded === undefined ? (side?.figure ?? null) : null;
}

/** `34.9 ns`, `2.10 µs, p99 35.0 µs`, `saturated`, `failed`; `null` without a measurement. */
export function measuredText(
  side: Measured | null,
  text: (figure: FigureWithin) => string = ({ estimate }) => duration(estimate),
): string | null {
  if (side?.excluded !== undefined) return side.excluded;
  if (side?.figure) return `${text(side.figure)}${side.p99Ns === undefined ? '' : `, p99 ${duration(side.p99Ns)}`}`;
  return side?.failure === undefined ? null : 'failed';
}

/** @param names - of all sides. */
export function speedHead(side: number, names: readonly string[]): string {
  return names.length > 2 ? `speed of ${names[side]}` : 'relative speed';
}

/** Compares a side with the first one, on one machine. */
export function speedAndVerdict(
  row: Row,
  side: number,
  comparison: LabComparison,
): [speed: string | null, verdict: string] {
  const against = row.against.find((one) => one.side === comparison.sides[side].name);
  if (against === undefined) return [null, ''];
  if (row.sides[0]?.excluded || row.sides[side]?.excluded) return [null, against.verdict];
  const speed = ratioText(against.ratio);
  const marks = [against.hasOtherScenario && 'other loop', against.hasOtherParameters && 'other parameters'];
  return [[speed, ...marks].filter(Boolean).join(', '), verdictText(against, comparison)];
}
