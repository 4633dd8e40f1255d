/** What the matrix says beyond its own values: the machine's structure, and its place among published machines. */
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { topologyText, whyNoGroups } from '../../src/results/text/group-text.ts';
import { bestMatrix } from '../../src/results/values/best-matrix.ts';
import { inferLevels } from '../../src/results/values/latency-groups.ts';
import { rangeOf, standingText } from '../../src/results/values/published-latencies.ts';

/** None for a single pair, whose value the headline has. */
export function medianPair({ record }: Findings): Figure[] {
  const pairs = bestMatrix(record.cells);
  if (pairs.length < 2) return [];
  const { medianNs } = rangeOf('', pairs);
  return [{ cells: [], label: 'median pair', quantity: 'cost', unit: 'ns', estimate: medianNs, low: null, high: null }];
}

/** None where the matrix is too small to show groups. */
export function medianPairOfGroups(found: Findings): Figure[] {
  return whyNoGroups(bestMatrix(found.record.cells)) === null ? medianPair(found) : [];
}

export function structureSentence(_: readonly Figure[], { record }: Findings): string {
  const pairs = bestMatrix(record.cells);
  return topologyText(pairs, inferLevels(pairs, record.machine.topology), record.machine.topology).slice(0, -1);
}

export function standingSentence(_: readonly Figure[], { record }: Findings): string {
  return `This machine ${standingText(rangeOf('', bestMatrix(record.cells)))} The published values were measured in native code`;
}
