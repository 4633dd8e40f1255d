/** The finding that says where the winner of a sweep changes. */
import type { Figure, Finding } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { paramRange } from '../../../results/text/param-text.ts';
import { isClearGain } from '../../../results/values/contest.ts';
import type { Findings } from '../findings.ts';
import type { Grid } from '../overview-tables.ts';
import { type Ranking, speedup } from './rankings.ts';
import { rowName } from './row-findings.ts';

/** The outcome at one value of the swept parameter. */
interface Point {
  readonly value: number;
  readonly ranking: Ranking;
  /** The names of the rows that no other clearly beats. A single one is the winner. */
  readonly leaders: ReadonlySet<string>;
  /** The fastest row over the next. */
  readonly lead: Figure;
}

/**
 * Of several tables, it describes the one in which the winner changes most often.
 *
 * @param rankings - at most one for each column.
 */
export function winnerFindings(
  found: Findings,
  grids: readonly Grid[],
  rankings: readonly Ranking[],
  axis: string,
): Finding[] {
  const points = rankings.flatMap((ranking) => pointOf(found, grids, ranking, axis) ?? []);
  const tables = Map.groupBy(points, ({ ranking }) => ranking[0].table);
  const [ranges] = [...tables.values()].map(rangesOf).sort((a, b) => b.length - a.length);
  if (ranges === undefined) return [];

  // The sentence has one ratio, so that its confidence interval is unambiguous.
  const [widest] = ranges
    .flat()
    .sort((a, b) => Number(isWon(b)) - Number(isWon(a)) || b.lead.estimate - a.lead.estimate);
  const clauses = ranges.map((range) => {
    const values = paramRange(axis, range[0].value, range[range.length - 1].value);
    return `${values}, ${outcomeText(range, widest)}`;
  });
  const [{ table }] = widest.ranking;
  const place = tables.size > 1 ? ` (${grids[table].spec.name})` : '';
  return [{ sentence: `With ${clauses.join('; with ')}${place}.`, figure: widest.lead, table }];
}

function pointOf(found: Findings, grids: readonly Grid[], ranking: Ranking, axis: string): Point | undefined {
  const [fastest, next] = ranking;
  const lead = next && speedup(found, fastest, next);
  if (lead === undefined) return undefined;
  const unbeaten = ranking.filter((entry, at) =>
    ranking.slice(0, at).every((faster) => !isClearGain(found.record, speedup(found, faster, entry))),
  );
  const { params, threads } = grids[fastest.table].columns[fastest.column];
  return { value: Number(params?.[axis] ?? threads), ranking, leaders: new Set(unbeaten.map(rowName)), lead };
}

function isWon({ leaders }: Point): boolean {
  return leaders.size === 1;
}

function commonLeaders(range: readonly Point[]): string[] {
  return [...range[0].leaders].filter((name) => range.every(({ leaders }) => leaders.has(name)));
}

/** Groups neighbouring points that have the same winner, or no winner and a leader in common. */
function rangesOf(points: readonly Point[]): Point[][] {
  const ranges: Point[][] = [];
  for (const point of points.toSorted((a, b) => a.value - b.value)) {
    const range = ranges.at(-1);
    const continues = range && isWon(range[0]) === isWon(point) && commonLeaders([...range, point]).length > 0;
    if (continues) range.push(point);
    else ranges.push([point]);
  }
  return ranges;
}

function outcomeText(range: readonly Point[], widest: Point): string {
  const [leader, second] = commonLeaders(range);
  const isPair = new Set(range.flatMap(({ ranking }) => ranking.map(rowName))).size === 2;
  if (!isWon(range[0])) {
    if (isPair && second) return `neither ${leader} nor ${second} is clearly faster`;
    return `no row is clearly faster than ${second ? `${leader} or ${second}` : leader}`;
  }
  const rival = isPair ? rowName(range[0].ranking[1]) : 'the runner-up';
  if (!range.includes(widest)) return `${leader} ${isPair ? `beats ${rival}` : 'wins'}`;
  return `${leader} is ${range.length > 1 ? 'up to ' : ''}${statedValue(widest.lead)} as fast as ${rival}`;
}
