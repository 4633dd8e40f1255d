/** How a run was measured. The same code has other times by another method, so comparisons name it. */

import { isSimulated } from '../caveats/model-error.ts';
import type { Cell, LabResult } from './schema.ts';

/** `config.method` of new runs. Raise it with any change of the harness that shifts times. */
export const METHOD = 4;
/** From this method on, JavaScript is timed in V8's final tier. WebAssembly is measured as by the method before. */
const FINAL_TIER = 4;

const NAMES: Readonly<Record<number, string>> = {
  1: 'short warm-up',
  2: 'steady state',
  3: 'objects stay in WebAssembly',
  4: 'JavaScript in its final tier',
};

export const METHOD_FACT = 'Measuring method';
export const METHOD_NOTICE = 'That alone can change the times of the same code.';

/** `2 (steady state)`; `null` for a simulation, which the harness does not measure. */
export function methodOf(record: LabResult): string | null {
  const { method } = record.config;
  if (method === undefined || isSimulated(record)) return null;
  return method in NAMES ? `${method} (${NAMES[method]})` : String(method);
}

/** @param cells - the cases that are compared. */
export function differInMethod(
  records: readonly LabResult[],
  cells: readonly Cell[] = records.flatMap((record) => record.cells),
): boolean {
  const hasJavaScript = cells.some(({ backend }) => backend === 'js');
  const methods = records.filter((record) => !isSimulated(record)).flatMap(({ config }) => config.method ?? []);
  return new Set(methods.map((method) => (method === FINAL_TIER && !hasJavaScript ? method - 1 : method))).size > 1;
}

/** Returns whether a case may have been timed in a slower tier of V8 than it would be today. */
export function predatesFinalTier({ backend, simulatedNetwork }: Cell, { config: { method } }: LabResult): boolean {
  return backend === 'js' && !simulatedNetwork && method !== undefined && method < FINAL_TIER;
}
