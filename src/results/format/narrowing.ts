import { isSimulated } from '../caveats/model-error.ts';
import { isFunctionLab } from './function-lab.ts';
import type { LabResult } from './schema.ts';

/** The flags with which a run left something out. */
export function narrowingFlags(record: LabResult): readonly string[] {
  const { choice, workload, inferred } = record.request;
  if (inferred) return inferred.narrowingFlags;
  const hasValues = Object.keys(workload?.values ?? {}).length > 0;
  const given = {
    '--quick': choice.effort === 'quick',
    '--threads': choice.threads !== null,
    '--subjects': choice.subjects !== null,
    '--backend': choice.backends.length < 2 && !isSimulated(record) && !isFunctionLab(record.lab.name),
    '--section': workload !== undefined && !hasValues,
    '--param': hasValues,
    '--budget': choice.budgetS != null,
  };
  return Object.entries(given).flatMap(([flag, isGiven]) => (isGiven ? flag : []));
}
