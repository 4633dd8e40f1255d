/** The answer to each section's question. */
import type { OperationSpec, SignalSpec } from '../../src/contract.ts';
import { counted, listed } from '../../src/io/counted.ts';
import { duration } from '../../src/io/quantity.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { backendOfFigure, confidence, contrast } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { distanceIn } from '../../src/lab/plan/placement-needs.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { DISTANCES } from '../../src/results/text/cpu-distance.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import type { SummaryRow } from '../../src/results/values/summary.ts';
import { distances, matrixOf } from './pairs.ts';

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

function subjectOf({ cells: [id] }: Figure, { record }: Findings): string {
  return cellsOf(record).get(id)?.subject ?? id;
}

const valuesOf = (figures: readonly Figure[]): string =>
  listed(figures.map((one) => `${figureValue(one)} (${one.label})`));

export const BY_DISTANCE: TakeawaySpec = {
  figures(found) {
    const subject = casOrFastest(found, rowsOf(found, 'distance'))?.cell.subject;
    return rowsOf(found, 'distance')
      .filter(({ cell }) => cell.subject === subject)
      .flatMap((row) => found.figure(row, undefined, { label: distanceIn(found, row.cell) ?? 'unknown distance' }))
      .sort((a, b) => DISTANCES.indexOf(a.label ?? '') - DISTANCES.indexOf(b.label ?? ''));
  },
  sentence: (figures, found) =>
    `On one pair of CPUs at each distance, a handoff with ${subjectOf(figures[0], found)} takes ${valuesOf(figures)} in ${backendOfFigure(figures[0], found)}`,
};

export const ALL_PAIRS: TakeawaySpec = {
  figures: distances,
  sentence(figures, found) {
    const pairs = matrixOf(found)?.pairs.length ?? 0;
    if (pairs > 1)
      return `Over ${counted(pairs, 'pair')} of CPUs, the median handoff with ${subjectOf(figures[0], found)} takes ${valuesOf(figures)}`;
    return `A single pair of CPUs shows no topology. Measured again here, in short visits and at other times, its handoff takes ${figureValue(figures[0])}`;
  },
};

/** Each other method in terms of the reference. Their order can differ between the backends. */
export const BY_METHOD: readonly TakeawaySpec[] = (['wasm', 'js'] as const).map((backend) => ({
  figures(found) {
    const rows = found.rows('methods', backend);
    const reference = casOrFastest(found, rows);
    const others = rows.filter((row) => row !== reference);
    return [...found.figure(reference), ...others.flatMap((row) => found.figure(row, reference, {}, COST))];
  },
  sentence([reference, ...others], found) {
    const factors = others.map(
      (one) => `${subjectOf(one, found)} takes ${figureValue(one)} as long${confidence(one, found)}`,
    );
    const first = `In ${backendOfFigure(reference, found)}, a handoff with ${subjectOf(reference, found)} takes ${figureValue(reference)}${confidence(reference, found)}`;
    return factors.length === 0 ? first : `${first}. By comparison, ${listed(factors)}`;
  },
}));

/** An atomic add, or whichever operation the run has: WebAssembly first. */
export const UNCONTENDED: TakeawaySpec = {
  figures(found) {
    const rows = rowsOf(found, 'own');
    const row = rows.find((one) => (found.subject(one) as OperationSpec).family === 'fetch-and-add') ?? rows[0];
    const inJs = found.rows('own', 'js').find((one) => one !== row && one.cell.subject === row.cell.subject);
    return [row, inJs].flatMap((one) => found.figure(one));
  },
  sentence: (figures, found) =>
    `On a cache line in the core’s own L1 cache, ${subjectOf(figures[0], found)} takes ${listed(figures.map((one) => `${figureValue(one)} in ${backendOfFigure(one, found)}`))}. The times include the loop, which computes each address from the previous result`,
};

/** The round trip, and half of it over a handoff between spinning threads. */
export const PARKED: TakeawaySpec = {
  figures(found) {
    const [parked] = rowsOf(found, 'asleep');
    const [ratio] = contrast(found, parked, referenceHandoff(found));
    const half = (end: number | null): number | null => end && end / 2;
    const perHandoff = ratio && {
      ...ratio,
      estimate: ratio.estimate / 2,
      low: half(ratio.low),
      high: half(ratio.high),
    };
    return [...found.figure(parked), ...(perHandoff ? [perHandoff] : [])];
  },
  sentence([trip, ratio], found) {
    const first = `A round trip takes ${figureValue(trip)}, so a handoff takes ${duration(trip.estimate / 2)}`;
    return ratio
      ? `${first}: ${figureValue(ratio)} as long as with ${referenceHandoff(found)?.cell.subject}, which spins${confidence(ratio, found)}`
      : first;
  },
};
