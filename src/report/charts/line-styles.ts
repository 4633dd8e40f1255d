/** The styles of lines that are not drawn from a section. An algorithm keeps the colour that it has in the sections' charts. */
import type { LabResult } from '../../results/format/schema.ts';
import { ALGORITHM_COLOURS } from '../../results/text/series-style.ts';
import { summarize } from '../../results/values/summary.ts';

/** Returns a style for each line, as in `algorithmColour`. Lines that share a colour differ in shape and dashes. */
export function lineStyles(
  record: LabResult,
  lines: readonly { readonly cells: readonly (string | null)[] }[],
): number[] {
  const rows = summarize(record).flatMap((summary) => summary.rows);
  const colours = lines.map(({ cells }) => {
    const style = rows.find(({ cell }) => cells.includes(cell.id))?.style ?? 0;
    return style % ALGORITHM_COLOURS;
  });
  return colours.map((colour, at) => {
    const earlier = colours.slice(0, at).filter((other) => other === colour);
    return colour + earlier.length * ALGORITHM_COLOURS;
  });
}
