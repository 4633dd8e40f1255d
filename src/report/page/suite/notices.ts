/** What limits a suite's answers, for its page and the terminal. */

import { counted, listed } from '../../../io/counted.ts';
import { disturbedCases, isBusy } from '../../../results/caveats/disturbance.ts';
import { disturbanceNotice } from '../../../results/caveats/disturbance-notice.ts';
import { isSimulated, simulationNotice } from '../../../results/caveats/model-error.ts';
import type { LabResult, Warning } from '../../../results/format/schema.ts';
import type { SuiteResult } from '../../../results/format/suite-result.ts';
import { suiteDistanceNotice } from '../../../results/text/distance-text.ts';
import { failureOf } from '../../../results/values/value.ts';
import { shownWarnings } from '../warnings.ts';

/** The model's error and lost CPU time, then labs that are missing, interrupted or have failed cases. */
export function suiteNotices({ runs, notMeasured }: SuiteResult): string[] {
  const missing = [...Map.groupBy(notMeasured, ({ reason }) => reason)].map(
    ([reason, those]) =>
      `${those[0].failed ? 'Failed' : 'Not measured'}: ${those.map(({ lab }) => lab).join(', ')}. ${reason}`,
  );
  const incomplete = runs.flatMap(({ lab, complete, cells }) => {
    if (!complete) return `The ${lab.name} lab was interrupted; its answer rests on the trials that finished.`;
    const failed = cells.filter((cell) => failureOf(cell) !== null).length;
    return failed === 0
      ? []
      : `The ${lab.name} lab has no result for ${failed} of ${counted(cells.length, 'case')}; its report says why.`;
  });
  const distance = suiteDistanceNotice(runs);
  return [
    ...(runs.some(isSimulated) ? [simulationNotice(runs)] : []),
    ...disturbanceNotices(runs),
    ...(distance ? [distance] : []),
    ...incomplete,
    ...missing,
  ];
}

/** Returns one notice for the labs that ran on a busy machine, and one for those that were disturbed less. */
function disturbanceNotices(runs: readonly LabResult[]): string[] {
  const disturbed = runs.filter((run) => disturbedCases(run).length > 0);
  return [...Map.groupBy(disturbed, isBusy).values()].map(([first, ...others]) => {
    const also = others.length > 0 ? ` This also affects ${listed(others.map(({ lab }) => lab.name))}.` : '';
    return `In ${first.lab.name}: ${disturbanceNotice(first)}${also}`;
  });
}

/** Most labs have the same warnings about the machine: each kind once, as the first lab words it. */
export function suiteWarnings({ runs }: SuiteResult): Warning[] {
  const all = runs.flatMap((record) => shownWarnings(record).map((warning) => ({ warning, lab: record.lab.name })));
  return [...Map.groupBy(all, ({ warning }) => warning.code).values()].map((same) => {
    const [{ warning }] = same;
    const labs = [...new Set(same.map(({ lab }) => lab))];
    return labs.length === runs.length ? warning : { ...warning, message: `In ${labs.join(', ')}: ${warning.message}` };
  });
}
