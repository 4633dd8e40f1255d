/** How a run was measured. The same code has other times by another method, so comparisons name it. */

import { isSimulated } from '../caveats/model-error.ts';
import type { LabResult } from './schema.ts';
import { methodNumberOf } from './upgrade.ts';

/** `config.method` of new runs. Raise it with any change of the harness that shifts times. */
export const METHOD = 3;

const NAMES: Readonly<Record<number, string>> = {
  1: 'short warm-up',
  2: 'steady state',
  3: 'objects stay in WebAssembly',
};

export const METHOD_FACT = 'Measuring method';
export const METHOD_NOTICE = 'That alone can change the times of the same code.';

/** `2 (steady state)`; `null` for a simulation, which the harness does not measure. */
export function methodOf(record: LabResult): string | null {
  const method = methodNumberOf(record);
  if (isSimulated(record)) return null;
  return method in NAMES ? `${method} (${NAMES[method]})` : String(method);
}

export function differInMethod(records: readonly LabResult[]): boolean {
  return new Set(records.flatMap((record) => methodOf(record) ?? [])).size > 1;
}
