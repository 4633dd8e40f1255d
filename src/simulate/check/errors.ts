/** How far simulated cases are from their measurements. */
import { factorOf, geometricMean } from './agreement.ts';
import { type Counts, countError } from './counts.ts';
import type { ComparedValues } from './records.ts';

/** A case is close if its two values differ by at most this factor. */
export const CLOSE_FACTOR = 1.5;

export interface CaseError {
  readonly subject: string;
  readonly simulated: number;
  readonly measured: number;
  readonly factor: number;
}

export interface ErrorSummary {
  readonly cases: number;
  /** The geometric mean of the cases' factors. */
  readonly factor: number;
  readonly closeCases: number;
  readonly furthest: CaseError;
}

export function timeError({ subject, simulatedNs, measuredNs }: ComparedValues): CaseError {
  return { subject, simulated: simulatedNs, measured: measuredNs, factor: factorOf(simulatedNs, measuredNs) };
}

export function countErrors(cases: readonly ComparedValues[], count: keyof Counts): CaseError[] {
  return cases.flatMap(({ subject, simulatedCounts, measuredCounts }) => {
    const simulated = simulatedCounts[count];
    const measured = measuredCounts[count];
    if (simulated === undefined || measured === undefined) return [];
    const factor = countError(simulated, measured);
    return factor === undefined ? [] : { subject, simulated, measured, factor };
  });
}

/** @param errors - at least one. */
export function summarizeErrors(errors: readonly CaseError[]): ErrorSummary {
  const factors = errors.map(({ factor }) => factor);
  return {
    cases: errors.length,
    factor: geometricMean(factors),
    closeCases: factors.filter((factor) => factor <= CLOSE_FACTOR).length,
    furthest: errors[factors.indexOf(Math.max(...factors))],
  };
}
