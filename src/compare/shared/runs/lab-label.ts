import type { LabResult } from '../../../results/format/schema.ts';
import { SCENARIO_LAB } from '../../../results/values/function-views.ts';
import { RUN_FOLDERS } from './run-folders.ts';

/** Returns what identifies a run's lab. All labs of scenarios share one name, so they have their title, or else their files' names. */
export function labLabel({ lab }: LabResult): string {
  if (lab.name !== SCENARIO_LAB) return lab.name;
  return RUN_FOLDERS.includes(lab.title) ? `${lab.title} (scenarios)` : lab.title;
}

/** Returns what identifies a lab in a comparison. If no side has several labs of scenarios, theirs are versions of one. */
export function labKeyAmong(sides: readonly (readonly LabResult[])[]): (run: LabResult) => string {
  const hasSeveral = sides.some((runs) => scenarioLabsIn(runs).length > 1);
  return hasSeveral ? labLabel : ({ lab }) => lab.name;
}

export function scenarioLabsIn(runs: readonly LabResult[]): string[] {
  return [...new Set(runs.filter(({ lab }) => lab.name === SCENARIO_LAB).map(labLabel))];
}
