import type { BootstrapOptions } from '../../stats/bootstrap.ts';
import type { LabResult } from '../format/schema.ts';

/** How the intervals of a record are found: reproducibly, and at the confidence level that it states. */
export function resamplingOf({ config: { seed, level } }: Pick<LabResult, 'config'>): BootstrapOptions {
  return level === undefined ? { seed } : { seed, level };
}
