/** Algorithms that the simulator of releases up to 0.18.0 got wrong with several threads. Their stored times are not shown. */
import type { Cell, LabResult } from '../format/schema.ts';

/** A core kept a cache line from a load until the compare-and-swap after it, so a counter's loop never failed. */
const CAS_RETRIES = 'retries of a tight CAS loop';
/** The ends of a FastForward ring stayed in lockstep on one cache line, where real ones drift apart. */
const SLIPPING = 'FastForward’s temporal slipping';

/** Returns the effect, or `undefined` for a case that was measured or is modelled. */
export function unmodelledMechanism(cell: Cell, record: LabResult): string | undefined {
  if (!record.hasOldSimulation || !cell.simulated || cell.threads === 1) return undefined;
  if (isTightCasLoop(cell, record)) return CAS_RETRIES;
  const subject = record.subjects.find(({ name }) => name === cell.subject);
  return subject?.family === 'spsc' && subject.facts.otherSide === 'slot' ? SLIPPING : undefined;
}

export function isTightCasLoop(cell: Cell, { subjects }: Pick<LabResult, 'subjects'>): boolean {
  const subject = subjects.find(({ name }) => name === cell.subject);
  return subject?.kind === 'counter' && subject.family === 'compare-and-swap';
}
