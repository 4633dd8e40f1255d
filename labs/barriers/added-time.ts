/** The time of a phase without its work, which would hide what the barrier costs. */
import { type Cell, COST, type Figure, type Part, type Quantity, statedValue } from '../../src/lab.ts';
import { WORK_ERROR } from '../../src/results/caveats/limits.ts';
import { cpusOf } from '../../src/results/values/usable-cpus.ts';

/** If its confidence interval reaches into the error of the calibrated work, it is an upper bound. */
export const ADDED_TIME: Quantity = {
  id: 'added-time',
  unit: 'ns',
  measure(found, row) {
    const phase = COST.measure(found, row, undefined);
    if (phase === null) return null;
    const workNs = idealPhaseNs(row.cell, cpusOf(row.cell, found.record));
    const estimate = phase.estimate - workNs;
    const [low, high] = [phase.low, phase.high].map((end) => (end === null ? null : end - workNs));
    const errorNs = WORK_ERROR * workNs;
    if ((low ?? estimate) > errorNs) return { estimate, low, high };
    return { estimate: Math.max(errorNs, high ?? estimate), low: null, high: null, isUpperBound: true };
  },
};

export const WITHOUT_WORK: NonNullable<Part['shownAs']> = {
  quantity: ADDED_TIME,
  valuesAre: 'time that the barrier adds to a phase',
  reportNote: () =>
    'The work of the slowest thread or the busiest CPU is subtracted. A time within the error of that work is given as a bound.',
};

/** Returns how long a phase would take with a barrier that costs nothing. */
function idealPhaseNs({ scenario, threads, params }: Cell, cpus: number): number {
  // The longest of N uniform times is 2N / (N + 1) times their mean.
  if (scenario === 'uneven') return (params.workNs * 2 * threads) / (threads + 1);
  return params.workNs * Math.ceil(threads / cpus);
}

export function addedText(added: Figure): string {
  return `${added.isUpperBound ? 'less than ' : ''}${statedValue(added)}`;
}
