/** The rungs from a function call to a network: every row of a record, and the references, by median. */

import type { Cell } from '../../results/format/schema.ts';
import { withBackend } from '../../results/text/row-label.ts';
import { type Latency, readLatency } from '../../results/values/latency.ts';
import { REFERENCES } from '../../results/values/network-latencies.ts';
import { isPositive } from '../../results/values/series.ts';
import type { SectionSummary } from '../../results/values/summary.ts';

export interface LatencyRung {
  /** Without the backend. */
  readonly label: string;
  readonly name: string;
  readonly ns: number;
  /** `null`: a reference, not measured. */
  readonly backend: Cell['backend'] | null;
  /** `null`: operations were not timed one by one. */
  readonly latency: Latency | null;
  /** Of a reference. */
  readonly source: string | null;
  /** How many times the rung before; `null` for the first. */
  readonly step: number | null;
}

/** Cheapest first. Empty where nothing was measured. */
export function latencyRungs(summaries: readonly SectionSummary[]): LatencyRung[] {
  const rows = [
    ...new Map(summaries.flatMap(({ rows }) => rows).map((row) => [row.cell.id, row] as const)).values(),
  ].flatMap(({ perOpNs, ...row }) => (isPositive(perOpNs) ? [{ ...row, perOpNs }] : []));
  if (rows.length === 0) return [];
  const inBoth = (label: string) =>
    new Set(rows.filter((row) => row.label === label).map(({ cell }) => cell.backend)).size > 1;
  const measured = rows.map(({ cell, label, perOpNs }) => ({
    label,
    name: inBoth(label) ? withBackend(label, cell) : label,
    ns: perOpNs,
    backend: cell.backend,
    latency: readLatency(cell),
    source: null,
  }));
  const references = REFERENCES.map((one) => ({ ...one, label: one.name, backend: null, latency: null }));
  return [...measured, ...references]
    .sort((a, b) => a.ns - b.ns)
    .map((rung, at, all) => ({ ...rung, step: at === 0 ? null : rung.ns / all[at - 1].ns }));
}
