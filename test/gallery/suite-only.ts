import SUITE from '../../labs/suite.ts';
import { hasOwnRun } from '../../src/compare/shared/runs/reference-runs.ts';

/** Whether a real machine of the gallery has only its suite, as a contributed one does. We cannot record it again. */
export function hasOnlySuite(name: string): boolean {
  return !name.endsWith('.simulated') && !SUITE.some((lab) => hasOwnRun(name, lab));
}
