/** Two cases set against each other, for a sentence such as "takes 8.9x as long: 41 ns against 4.6 ns". */

import type { AnySubject, Backend } from '../../contract.ts';
import type { Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { backendName } from '../../results/text/series-style.ts';
import { cellsOf } from '../../results/text/words.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings, Rows } from './findings.ts';
import { COST, type Quantity } from './quantities.ts';

/** The ratio, then the value of each row; none unless all three are known. */
export function contrast(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
  quantity: Quantity = COST,
): Figure[] {
  if (!row || !than) return [];
  const figures = [
    ...found.figure(row, than, {}, quantity),
    ...[row, than].flatMap((one) => found.figure(one, undefined, {}, quantity)),
  ];
  return figures.length === 3 ? figures : [];
}

/** The best of `rows` against its counterpart, in the first backend that has both. */
export function contrastOf<S extends AnySubject>(
  rows: Rows<S> & { readonly section: string },
  than: Rows<S>,
  backends: readonly Backend[] = ['wasm', 'js'],
): (found: Findings) => Figure[] {
  return (found) =>
    backends
      .flatMap((backend) => found.select(rows, rows.section, backend))
      .map((row) => contrast(found, row, found.counterpart(row, rows, than, rows.section)))
      .find(({ length }) => length > 0) ?? [];
}

/** `41 ns against 4.6 ns`, of the figures of `contrast`. */
export function bothValues([, one, other]: readonly Figure[]): string {
  return `${statedValue(one)} against ${statedValue(other)}`;
}

/** `WebAssembly`: the backend of a figure's first case. */
export function backendOfFigure({ cells: [id] }: Figure, { record }: Findings): string {
  const cell = cellsOf(record).get(id);
  return cell ? backendName(cell) : '';
}
