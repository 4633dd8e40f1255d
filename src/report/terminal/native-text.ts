/** What the terminal and docs/results.md write alike about a `native-result`. */

import { range, significant } from '../../io/quantity.ts';
import type { Cost, NativeResult } from '../../results/format/native-result.ts';

/** `9.75` and `0.825 (0.610–1.21)`; a dash for what was not measured. */
export function costTexts(cost: Cost | undefined): [ns: string, ratio: string] {
  if (!cost) return ['–', ''];
  const { ns, ratio } = cost;
  if (!ratio) return [significant(ns), ''];
  const interval = range(ratio.low, ratio.high);
  return [significant(ns), `${significant(ratio.estimate)}${interval && ` (${interval})`}`];
}

/** `g++ 12.2.0`, then the libraries. */
export function builtWith({ compiler, libraries }: Pick<NativeResult, 'compiler' | 'libraries'>): string[] {
  return [compiler, ...libraries].map(({ name, version }) => (version === null ? name : `${name} ${version}`));
}
