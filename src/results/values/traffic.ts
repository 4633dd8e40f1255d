/** Simulated counts of a measured case. They explain a measurement only where the simulated time agrees with it. */
import type { LabResult } from '../format/schema.ts';
import { caseValue } from './case-value.ts';
import { failureOf, nsPerOp } from './value.ts';

const MAX_ERROR_FACTOR = 2;

/** Per operation. */
export interface CaseTraffic {
  readonly transfers: number;
  readonly atomicWrites: number;
  readonly simulatedNs: number;
  readonly measuredNs: number;
  /** Whether the two times are within a factor of two. */
  readonly agrees: boolean;
}

/** Returns `undefined` for a case that was not simulated or has no measured time. */
export function trafficOf(record: LabResult, cellId: string): CaseTraffic | undefined {
  const counts = record.traffic?.cases.find(({ cell }) => cell === cellId);
  const cell = record.cells.find(({ id }) => id === cellId);
  if (counts === undefined || cell === undefined || failureOf(cell) !== null) return undefined;
  const { transfers, atomicWrites, ns: simulatedNs } = counts;
  const measuredNs = nsPerOp(cell, caseValue(cell).estimate);
  const agrees = Math.max(simulatedNs / measuredNs, measuredNs / simulatedNs) <= MAX_ERROR_FACTOR;
  return { transfers, atomicWrites, simulatedNs, measuredNs, agrees };
}

/** Returns whether the simulation agrees with both measurements, and finds the same case faster. */
export function explains(record: LabResult, cellIdA: string, cellIdB: string): boolean {
  const a = trafficOf(record, cellIdA);
  const b = trafficOf(record, cellIdB);
  if (!a?.agrees || !b?.agrees) return false;
  return Math.sign(a.simulatedNs - b.simulatedNs) === Math.sign(a.measuredNs - b.measuredNs);
}
