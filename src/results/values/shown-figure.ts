/** A number as every output takes it. No field has a default, so a table that forgets one does not compile. */
import type { Cell, TableValue } from '../format/schema.ts';

export type Source = 'measured' | 'simulated';

/** What a table says about a value besides its number. docs/reference/reports.md explains each. */
export type Mark = 'noisy' | 'lower bound' | 'upper bound' | 'saturated' | 'undecided' | 'unranked' | 'fastest';

export interface ShownFigure extends TableValue {
  readonly source: Source;
  readonly marks: readonly Mark[];
}

/** A value that rests on any simulated case is simulated, such as a ratio to one. */
export function sourceOf(cases: readonly Pick<Cell, 'simulated' | 'simulatedNetwork'>[]): Source {
  return cases.some(({ simulated, simulatedNetwork }) => simulated || simulatedNetwork) ? 'simulated' : 'measured';
}

/** Returns the value with its source, and with the marks that a result file stores as flags. */
export function shownFigure(value: TableValue, source: Source): ShownFigure {
  const marks: Mark[] = [];
  if (value.isNoisy) marks.push('noisy');
  if (value.isLowerBound) marks.push('lower bound');
  if (value.isUpperBound) marks.push('upper bound');
  return { ...value, source, marks };
}

export function withMark(figure: ShownFigure, mark: Mark): ShownFigure {
  return { ...figure, marks: [...new Set([...figure.marks, mark])] };
}
