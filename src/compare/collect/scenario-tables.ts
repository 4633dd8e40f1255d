/** The tables of a file of scenarios on a collection's screen: every row and swept value, over all machines. */
import { type ShownTable, tableFromColumns } from '../../results/values/shown-table.ts';
import type { Chart, Line } from './charts.ts';
import { figureText } from './words.ts';

export function scenarioTables(charts: readonly Chart[], lab: string): ShownTable[] {
  // The section that times the empty loop has no views.
  const own = charts.filter((chart) => chart.lab === lab && chart.section.views.length > 0);
  return own.map((chart) => tableOf(chart.absolute ?? chart));
}

function tableOf(chart: Chart): ShownTable {
  const { lines } = chart;
  // A sweep may span orders of magnitude, so each line has its own unit.
  const text = (line: Line, value: number): string => figureText({ ...chart, lines: [line] }).text(value);
  const estimatesOf = ({ figures }: Line): number[] => [...figures.values()].map(({ estimate }) => estimate);
  const column = (head: string, textOf: (line: Line) => string) => ({
    head,
    values: lines.map((line) => ({ text: textOf(line) })),
  });
  const names = lines.map(({ name }) => ({ name }));
  return tableFromColumns(chart.section.title, names, [
    column('median', (line) => text(line, line.median)),
    column('lowest', (line) => text(line, Math.min(...estimatesOf(line)))),
    column('highest', (line) => text(line, Math.max(...estimatesOf(line)))),
    column('machines', (line) => String(line.figures.size)),
  ]);
}
