import type { LabResult } from '../results/format/schema.ts';
import { SCENARIO_LAB } from '../results/values/function-views.ts';
import { RUN_FOLDERS } from './run-folders.ts';

/** Returns what identifies a run's lab. All labs of scenarios share one name, so they have their title, or else their files' names. */
export function labLabel({ lab }: LabResult): string {
  if (lab.name !== SCENARIO_LAB) return lab.name;
  return RUN_FOLDERS.includes(lab.title) ? `${lab.title} (scenarios)` : lab.title;
}
