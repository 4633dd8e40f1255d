/** How the benchmarks of this folder compare programs: in rounds, each in a new random order, and as paired ratios. */
import { ratioText } from '../../src/io/quantity.ts';
import { typicalValue } from '../../src/stats/paired-blocks.ts';
import type { Random } from '../../src/stats/random.ts';
import { pairedRatio } from '../../src/stats/ratio.ts';

export const SEED_FLAG = { type: 'string', what: 'seed of the order' } as const;

/** Measures every entry once per round. Returns the values by entry, then by round. */
export async function interleave<Entry, Value>(
  entries: readonly Entry[],
  rounds: number,
  random: Random,
  measure: (entry: Entry) => Promise<Value>,
): Promise<Value[][]> {
  const values = entries.map((): Value[] => []);
  for (let round = 0; round < rounds; round++)
    for (const at of random.shuffled([...entries.keys()])) values[at].push(await measure(entries[at]));
  return values;
}

/** `1.59x (1.10–2.31)`: the quotient of the typical values, with its 95 % confidence interval, paired by round. */
export function pairedRatioText(values: readonly number[], baseline: readonly number[]): string {
  return ratioText(pairedRatio(blocksOf(values), blocksOf(baseline)));
}

/** The trimmed geometric mean of the rounds. */
export function typicalOf(values: readonly number[]): number {
  return typicalValue(blocksOf(values)).estimate;
}

/** The typical value, to two significant digits. */
export function rateText(perSecond: readonly number[]): string {
  return Number(typicalOf(perSecond).toPrecision(2)).toLocaleString('en');
}

function blocksOf(values: readonly number[]): number[][] {
  return values.map((value) => [value]);
}
