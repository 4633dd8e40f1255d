import type { SummaryRow } from '../../results/values/summary.ts';
import { landmarkOf } from '../../results/values/thread-landmarks.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { MAX_SHOWN_COUNTS, MIN_CPUS_FOR_CURVE } from '../plan/thread-counts.ts';
import type { Findings } from './findings.ts';
import { BACKENDS, type Filter, pickAll } from './pick.ts';

/**
 * Returns the fastest case at each thread count, in ascending order, without oversubscribed cases. If there are more than
 * `maxCounts`, the ends and the topology's boundaries take precedence.
 */
export function curveOf(found: Findings, filter: Filter, maxCounts: number = MAX_SHOWN_COUNTS): SummaryRow[] {
  const { record } = found;
  const rows = pickAll(found, filter).filter(({ cell }) => cell.threads <= cpusOf(cell, record));
  const rowsByThreads = Map.groupBy(rows, ({ cell }) => cell.threads);
  const points = [...rowsByThreads.values()].map(([fastest]) => fastest).sort(byThreads);

  const landmarks = points.filter((row) => landmarkOf(row.cell, record) !== undefined);
  // Any two machines have this count in common.
  const pair = maxCounts < MAX_SHOWN_COUNTS ? [] : points.filter(({ cell }) => cell.threads === 2);
  const byImportance = new Set([...points.slice(-1), ...points.slice(0, 1), ...pair, ...landmarks, ...points]);
  return [...byImportance].slice(0, maxCounts).sort(byThreads);
}

/** Returns whether these cases make a curve with which a lab can open. */
export function hasCurve(found: Findings, filter: Filter): boolean {
  return BACKENDS.some((backend) => {
    const counts = curveOf(found, { ...filter, backend }).map(({ cell }) => cell.threads);
    return counts.length > 1 && Math.max(...counts) >= MIN_CPUS_FOR_CURVE;
  });
}

function byThreads(a: SummaryRow, b: SummaryRow): number {
  return a.cell.threads - b.cell.threads;
}
