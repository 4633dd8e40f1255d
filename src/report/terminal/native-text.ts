/** Texts about a `native-result`. */

import { ratioText, significant } from '../../io/quantity.ts';
import type { Cost, NativeResult } from '../../results/format/native-result.ts';
import { quotientOf } from '../../results/values/case-value.ts';

/**
 * `9.75` and `1.21x (0.826–1.64)`; a dash for what was not measured. The speedup is the quotient of the printed times.
 *
 * @param best - the fastest peer of the row.
 */
export function costTexts(cost: Cost | undefined, best: Pick<Cost, 'ns'> | undefined): [ns: string, speedup: string] {
  if (!cost) return ['–', ''];
  const { ns } = cost;
  if (!cost.ratio || !best) return [significant(ns), ''];
  // The file stores the ratio of the times, which is the inverse.
  const { low, high } = cost.ratio;
  const speedup = quotientOf(best.ns, ns, { low: high && 1 / high, high: low && 1 / low });
  return [significant(ns), ratioText(speedup)];
}

/** `g++ 12.2.0`, then the libraries. */
export function builtWith({ compiler, libraries }: Pick<NativeResult, 'compiler' | 'libraries'>): string[] {
  return [compiler, ...libraries].map(({ name, version }) => (version === null ? name : `${name} ${version}`));
}
