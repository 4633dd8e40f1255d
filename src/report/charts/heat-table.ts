/** The matrix of pairs in words: whole where it is small, else by distance and by CPU. */

import { duration, percent, significant } from '../../io/quantity.ts';
import type { CpuOrder } from '../../results/values/cpu-order.ts';
import { type Pair, spreadOf, type Tour } from '../../results/values/pair-matrix.ts';
import { median } from '../../stats/median.ts';
import { greatest, smallest } from './extremes.ts';
import type { TextTwin } from './view.ts';

const MOST_COLUMNS = 16;

export function heatTable(tours: readonly Tour[], { cpus }: CpuOrder): TextTwin {
  return cpus.length <= MOST_COLUMNS ? wholeTable(tours, cpus) : digest(tours, cpus);
}

function unitOf(tours: readonly Tour[], spread: string): string {
  return tours.some(({ pairs }) => spreadOf(pairs) !== null) ? `ns (± ${spread})` : 'ns';
}

/** As in the chart: the first below the diagonal, the second above it. */
function wholeTable(tours: readonly Tour[], cpus: readonly number[]): TextTwin {
  const found = tours.map(({ pairs }) => new Map(pairs.map((pair) => [pair.cpus.join('-'), pair])));
  const rows = cpus.map((cpu, row) => [
    `CPU ${cpu}`,
    ...cpus.map((other, column) => {
      const side = row > column ? found[0] : (found[1] ?? found[0]);
      const pair = side.get([Math.min(cpu, other), Math.max(cpu, other)].join('-'));
      return pair === undefined ? '–' : withSpread(pair.ns, pair.spread);
    }),
  ]);
  return { head: [unitOf(tours, 'between passes'), ...cpus.map((cpu) => `CPU ${cpu}`)], rows };
}

function digest(tours: readonly Tour[], cpus: readonly number[]): TextTwin {
  const head = [
    'pairs',
    'measured',
    'nearest',
    'farthest',
    `median, ${unitOf(tours, 'between passes of a typical pair')}`,
  ];
  const rows = tours.flatMap(({ name, pairs, classes }) => {
    const suffix = tours.length === 1 ? '' : `, ${name}`;
    const ofCpu = Map.groupBy(
      pairs.flatMap((pair) => pair.cpus.map((cpu) => ({ cpu, pair }))),
      ({ cpu }) => cpu,
    );
    return [
      ...classes.map((one) => line(`${one.distance ?? 'all'}${suffix}`, one.pairs, (pair) => pair.cpus.join(' and '))),
      ...cpus.map((cpu) =>
        line(`CPU ${cpu}${suffix}`, ofCpu.get(cpu)?.map(({ pair }) => pair) ?? [], ({ cpus }) =>
          String(cpus.find((other) => other !== cpu)),
        ),
      ),
    ];
  });
  return { head, rows };
}

function line(name: string, pairs: readonly Pair[], whereOf: (pair: Pair) => string): string[] {
  if (pairs.length === 0) return [name, '0', '–', '–', '–'];
  const [nearest, farthest] = [smallest(pairs, ({ ns }) => ns), greatest(pairs, ({ ns }) => ns)];
  const at = (pair: Pair) => `${duration(pair.ns)} (${whereOf(pair)})`;
  const middle = withSpread(median(pairs.map(({ ns }) => ns)), spreadOf(pairs));
  return [name, String(pairs.length), at(nearest), at(farthest), middle];
}

/** Passes that differ this much are skewed, and ± would suggest times near or below zero. */
const MAX_SYMMETRIC_SPREAD = 0.5;

function withSpread(ns: number, spread: number | null): string {
  if (spread === null) return significant(ns);
  const text =
    spread > MAX_SYMMETRIC_SPREAD ? `passes differ by up to ${duration(2 * spread * ns)}` : `±${percent(spread)}`;
  return `${significant(ns)} (${text})`;
}
