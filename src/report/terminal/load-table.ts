/** An open loop for a terminal: each curve's name, then a line for each of its points. */
import { styleText } from 'node:util';
import { duration } from '../../io/quantity.ts';
import { table, tableWidth } from '../../io/table.ts';
import { printable, wrapWidth } from '../../io/text-width.ts';
import { paramText } from '../../results/text/param-text.ts';
import { cpuText, floorNote, type LoadPoint, loadPoints, OFFERED_LOAD, p99Text } from '../../results/values/load.ts';
import type { SectionSummary } from '../../results/values/summary.ts';

const INDENT = '  ';
const MIN_NAME_WIDTH = 16;
const NOTE = 'Latency counts from when an item was due, and CPU use is the consumer’s.';

export function renderLoadTable(
  summary: SectionSummary,
  { columns, colour }: { readonly columns: number; readonly colour: boolean },
): string {
  const { section, rows } = summary;
  const x = section.x ?? OFFERED_LOAD;
  const points = loadPoints(summary);
  const isSwept = new Set(rows.map((row) => row.x)).size > 1;
  const lines = [...Map.groupBy(points, ({ name }) => name)].flatMap(([name, curve]) =>
    isSwept
      ? [[INDENT + name], ...curve.map((point) => line(INDENT + paramText(x, point.row.x ?? 0), point))]
      : curve.map((point) => line(name, point)),
  );
  const body = table(withWrappedNames([['', 'p50', 'p99', 'worst p99', 'CPU use'], ...lines], columns), { columns });
  const paint = (style: 'bold' | 'dim', text: string): string =>
    colour ? styleText(style, text, { validateStream: false }) : text;
  const indented = (text: string): string[] =>
    wrapWidth(printable(text), Math.max(10, columns - INDENT.length)).map((part) => INDENT + part);
  const title = wrapWidth(printable(section.title), columns).map((text) => paint('bold', text));
  const failures = rows.flatMap(({ label, failure }) => (failure === null ? [] : indented(`${label}: ${failure}`)));
  const notes = [NOTE, floorNote(points)].filter(Boolean).flatMap(indented);
  return [...title, ...body, ...failures, ...notes.map((text) => paint('dim', text))].join('\n');
}

/** The end of a name tells rows of one algorithm apart, so it must not be cut. */
function withWrappedNames(rows: readonly (readonly string[])[], columns: number): string[][] {
  const valuesWidth = tableWidth(rows.map((row) => row.with(0, '')));
  const width = Math.max(MIN_NAME_WIDTH, columns - valuesWidth);
  return rows.flatMap(([name, ...values]) => {
    const [first = '', ...rest] = wrapWidth(printable(name), width);
    return [[first, ...values], ...rest.map((part) => [part])];
  });
}

function line(name: string, point: LoadPoint): string[] {
  const { isSaturated, p50Ns, p99RangeNs } = point;
  const latencies = isSaturated
    ? ['saturated', '–', '–']
    : [duration(p50Ns), p99Text(point), p99RangeNs ? duration(p99RangeNs[1]) : '–'];
  return [INDENT + name, ...latencies, cpuText(point)];
}
