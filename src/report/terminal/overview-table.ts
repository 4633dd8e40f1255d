/** A table of a lab's one screen, with bars for its first column where they fit. */
import { styleText } from 'node:util';
import { table, tableWidth } from '../../io/table.ts';
import { padWidth, printable, rowLines, textWidth } from '../../io/text-width.ts';
import type { OverviewTable } from '../../results/values/overview-table.ts';
import type { TableOptions } from './table.ts';

const GAP = '  ';
const MIN_BAR = 6;
const MAX_BAR = 20;
const MIN_NAME = 12;

/** Columns that do not fit continue in a second table. */
export function renderOverviewTable(overview: OverviewTable, options: TableOptions): string {
  const { title, heads, rows } = overview;
  const { columns, colour } = options;
  const values = [heads, ...rows.map((row) => row.values)];
  const room = columns - tableWidth(values) - GAP.length;
  if (room < MIN_NAME && heads.length > 1)
    return halves(overview)
      .map((half) => renderOverviewTable(half, options))
      .join('\n');
  const names = [printable(title), ...namesWithBars(overview, room)];
  const width = Math.max(1, Math.min(room, Math.max(...names.map(textWidth))));
  const [head, ...body] = table(values, { align: heads.map(() => 'right') }).map((text, at) =>
    rowLines(names[at], GAP + text, width, columns)
      .join('\n')
      .trimEnd(),
  );
  return [colour ? styleText('bold', head, { validateStream: false }) : head, ...body].join('\n');
}

function halves(overview: OverviewTable): OverviewTable[] {
  const middle = Math.ceil(overview.heads.length / 2);
  return [[0, middle], [middle]].map(([from, to]) => ({
    ...overview,
    bars: 'none',
    heads: overview.heads.slice(from, to),
    rows: overview.rows.map((row) => ({ ...row, values: row.values.slice(from, to) })),
  }));
}

function namesWithBars({ rows, bars }: OverviewTable, room: number): string[] {
  const names = rows.map(({ name }) => GAP + printable(name));
  const start = Math.max(...names.map(textWidth)) + GAP.length;
  const width = Math.min(MAX_BAR, room - start);
  if (bars === 'none' || rows.length < 2 || width < MIN_BAR) return names;
  const sizes = rows.map(({ size }) => (bars === 'log' ? Math.log1p(size) : size));
  return sizes.map((size, at) => {
    const halfBlocks = size > 0 ? Math.max(1, Math.round((2 * width * size) / Math.max(...sizes))) : 0;
    return padWidth(names[at], start, 'left') + '█'.repeat(halfBlocks >> 1) + '▌'.repeat(halfBlocks & 1);
  });
}
