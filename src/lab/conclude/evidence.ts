/** Turns the comparisons that a lab declares into figures. */

import type { Backend } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import { narrowingFlags } from '../../results/format/narrowing.ts';
import type { Figure } from '../../results/format/schema.ts';
import type { Comparison, Evidence } from './claims.ts';
import type { Findings, Rows } from './findings.ts';

/** The first that was measured decides: WebAssembly shows what the hardware charges. */
const DECIDING: readonly Backend[] = ['wasm', 'js'];

export interface Measurement {
  readonly figures: readonly Figure[];
  /** What the run lacks for the comparison, if anything. */
  readonly lacks?: string;
}

/**
 * A ratio is taken in the first backend that has it, and a single value in each.
 *
 * @param home - the section of rows that name none.
 */
export function figuresFrom(found: Findings, home: string, evidence: Evidence): readonly Figure[] {
  if (typeof evidence === 'function') return evidence(found);
  return evidence.flatMap((comparison) => {
    const byBackend = backendsOf(comparison).map((backend) => measureIn(found, home, comparison, backend).figures);
    return comparison.than ? (byBackend.find(({ length }) => length > 0) ?? []) : byBackend.flat();
  });
}

/** Takes the figures of the first backend that has any. A failed case counts as lacking, since it could have been the best. */
export function measure(found: Findings, comparison: Comparison): Measurement {
  for (const backend of backendsOf(comparison)) {
    const measurement = measureIn(found, '', comparison, backend);
    if (measurement.figures.length > 0 || measurement.lacks !== undefined) return measurement;
  }
  return { figures: [], lacks: missing(found, comparison.rows, '') };
}

function backendsOf({ rows }: Comparison): readonly Backend[] {
  return rows.backend ? [rows.backend] : DECIDING;
}

function measureIn(found: Findings, home: string, { rows, than, quantity }: Comparison, backend: Backend): Measurement {
  const figures: Figure[] = [];
  let failed = found.failed(rows, home, backend) ?? (than && found.failed({ ...rows, ...than }, home, backend));
  const asked = { ...rows, take: rows.take ?? (than ? 'best' : 'each') } as const;
  for (const row of found.select(asked, home, backend, quantity)) {
    const other = than && found.counterpart(row, rows, than, home, quantity);
    if (than && !other) continue;
    const own = found.figure(row, other, {}, quantity);
    if (own.length === 0) failed ??= row.cell.subject;
    figures.push(...own);
  }
  return { figures, ...(failed !== undefined && { lacks: `a result of ${failed}` }) };
}

function missing(found: Findings, rows: Rows, home: string): string {
  const { threads } = rows;
  const abandoned = found.abandoned(rows, home);
  if (abandoned !== undefined) return `a case of ${abandoned} that takes too long to simulate`;
  if (threads === 'one-per-cpu' && found.cpus < 2) return '2 CPUs';
  return threads === 'oversubscribed' && !found.isOversubscribed ? 'more threads than CPUs' : widerRun(found);
}

/** What would measure more. */
export function widerRun({ record }: Findings): string {
  const { complete, config, cells } = record;
  if (!complete) return 'a run that is not interrupted';
  const flags = narrowingFlags(record);
  if (flags.includes('--threads') && cells.every(({ threads }) => threads === 1)) return '2 threads';
  if (flags.length > 0) return `a run without ${listed(flags)}`;
  return config.effort === 'thorough' ? 'another machine' : 'a run with --thorough';
}
