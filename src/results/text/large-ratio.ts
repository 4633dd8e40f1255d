/** A ratio above 100 varies much more between runs than its two times do, and tells a reader less. */
import { shortDuration, shortRate } from '../../io/quantity.ts';
import type { Cell, Figure } from '../format/schema.ts';
import { caseValue } from '../values/case-value.ts';
import { sumsThreads } from '../values/thread-shares.ts';
import { nsPerOp } from '../values/value.ts';
import { operationName } from './operation-name.ts';

const MAX_STATED_RATIO = 100;

/** Returns whether a sentence states the values of the figure's two cases in place of their ratio. */
export function isLargeRatio({ unit, cells, label, estimate }: Figure): boolean {
  const comparesCases = unit === 'x' && cells.length === 2 && label === undefined;
  return comparesCases && Math.max(estimate, 1 / estimate) > MAX_STATED_RATIO;
}

/** Returns `central takes 630 µs per phase, but parking only 170 ns`. If threads add up their operations, it states throughputs. */
export function twoTimesClause(cases: readonly NamedCase[]): string {
  const [slower, faster] = cases
    .map((own) => ({ ...own, ns: nsPerOp(own.cell, caseValue(own.cell).estimate) }))
    .sort((a, b) => b.ns - a.ns);
  const otherName = faster.name !== slower.name && faster.name;
  if (cases.some(({ cell }) => sumsThreads(cell))) {
    const [low, high] = [slower, faster].map(({ ns }) => shortRate(1e9 / ns));
    const first = words([slower.name, 'has a throughput of only', low, slower.setting]);
    return `${first}, but ${words([otherName, high, faster.setting])}`;
  }
  const first = [slower.name, 'takes', shortDuration(slower.ns), 'per', operationName(slower.cell.metric)];
  const second = [otherName, 'only', shortDuration(faster.ns)];
  return `${words([...first, slower.setting])}, but ${words([...second, faster.setting])}`;
}

function words(all: readonly (string | false | undefined)[]): string {
  return all.filter(Boolean).join(' ');
}

export interface NamedCase {
  readonly cell: Cell;
  readonly name: string;
  /** Tells it from a case of the same name: `with 8 threads`. */
  readonly setting?: string | undefined;
}
