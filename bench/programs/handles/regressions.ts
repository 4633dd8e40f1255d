/** Decides whether a program costs more with this version than with older ones. */
import { median } from '../../../src/stats/median.ts';
import type { Random } from '../../../src/stats/random.ts';
import { interleave } from '../interleave.ts';
import type { Costs } from './programs/_main.ts';

export const MAX_RATIO = 1.5;
export const MIN_ROUNDS = 2;
/** Rounds are added while a program is beyond the limit, as single processes can be outliers. */
export const MAX_ROUNDS = 7;

/** Returns the median costs with each version. The current one comes first. */
export async function medianCosts<Version>(
  versions: readonly Version[],
  random: Random,
  measure: (version: Version) => Promise<Costs>,
): Promise<Costs[]> {
  const runs = await interleave(versions, MIN_ROUNDS, random, measure);
  for (let rounds = MIN_ROUNDS; rounds < MAX_ROUNDS; rounds++) {
    const [current, ...older] = runs.map(medianOf);
    if (!older.some((costs) => isRegression(current, costs))) break;
    const further = await interleave(versions, 1, random, measure);
    for (const [at, [costs]] of further.entries()) runs[at].push(costs);
  }
  return runs.map(medianOf);
}

export function isRegression(current: Costs, older: Costs): boolean {
  return current.timeNs > MAX_RATIO * older.timeNs || current.peakKib > MAX_RATIO * older.peakKib;
}

function medianOf(runs: readonly Costs[]): Costs {
  return { timeNs: median(runs.map((run) => run.timeNs)), peakKib: median(runs.map((run) => run.peakKib)) };
}
