/** How the benchmarks of this folder compare programs: in rounds, each in a new random order, and as paired ratios. */
import { ratioText } from '../src/io/quantity.ts';
import { median } from '../src/stats/median.ts';
import type { Random } from '../src/stats/random.ts';
import { pairedRatio } from '../src/stats/ratio.ts';

export const SEED_FLAG = { type: 'string', what: 'seed of the order and of the confidence intervals' } as const;

/** Measures every entry once per round. Returns the values by entry, then by round. */
export async function interleave<Entry>(
  entries: readonly Entry[],
  rounds: number,
  random: Random,
  measure: (entry: Entry) => Promise<number>,
): Promise<number[][]> {
  const values = entries.map((): number[] => []);
  for (let round = 0; round < rounds; round++)
    for (const at of random.shuffled([...entries.keys()])) values[at].push(await measure(entries[at]));
  return values;
}

/** `1.59x (1.10–2.31)`: the median ratio of two values of the same round, with its 95 % confidence interval. */
export function pairedRatioText(values: readonly number[], baseline: readonly number[], seed: number): string {
  const [over, under] = [values, baseline].map((side) => side.map((value) => [value]));
  return ratioText(pairedRatio(over, under, { seed }));
}

/** The median, to two significant digits. */
export function rateText(perSecond: readonly number[]): string {
  return Number(median(perSecond).toPrecision(2)).toLocaleString('en');
}
