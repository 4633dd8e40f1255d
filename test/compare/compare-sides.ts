/** For tests that cover both questions: the comparison that the runs call for, and its caveats. */
import { machineCaveats } from '../../src/compare/machines/caveats.ts';
import { compareMachines } from '../../src/compare/machines/compare-machines.ts';
import { questionOf } from '../../src/compare/question.ts';
import type { CompareOptions } from '../../src/compare/shared/compare-cases.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import type { LabComparison, VersionComparison } from '../../src/compare/shared/schema.ts';
import { versionCaveats } from '../../src/compare/versions/caveats.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';

export function compareSides(sides: readonly Side[], options?: CompareOptions) {
  return questionOf(sides) === 'versions' ? compareVersions(sides, options) : compareMachines(sides, options);
}

export function caveatsOf(comparison: LabComparison & { readonly isSameMachine: boolean }) {
  return comparison.isSameMachine ? versionCaveats(comparison as VersionComparison) : machineCaveats(comparison);
}
