/** The answer to each section's question. */

import type { SignalSpec } from '../../src/contract.ts';
import { listed } from '../../src/io/counted.ts';
import { shortDuration } from '../../src/io/quantity.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { distances } from './pairs.ts';

export const isCas = (signal: SignalSpec): boolean => signal.writes === 'compare-exchange';

/** Of one backend: WebAssembly, unless the run left it out. */
function rowsOf(found: Findings, section: string): SummaryRow[] {
  const compiled = found.rows(section, 'wasm');
  return compiled.length > 0 ? compiled : found.rows(section, 'js');
}

function casOrFastest(found: Findings, rows: readonly SummaryRow[]): SummaryRow | undefined {
  return rows.find((row) => isCas(found.subject(row) as SignalSpec)) ?? rows[0];
}

/** Compare-and-swap, the method of the published latencies. */
export function referenceHandoff(found: Findings): SummaryRow | undefined {
  return casOrFastest(found, rowsOf(found, 'methods'));
}

export const ALL_PAIRS: TakeawaySpec = {
  figures: distances,
  sentence: (figures) =>
    `The median handoff takes ${listed(figures.map((one) => `${statedValue(one)} (${one.label})`))}`,
};

export const PARKED: TakeawaySpec = {
  figures: [{ rows: {} }],
  sentence: ([trip]) => `A handoff to a parked thread, half a round trip, takes ${shortDuration(trip.estimate / 2)}`,
};
