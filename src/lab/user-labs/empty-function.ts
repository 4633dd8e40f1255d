/** Warns of a function that is as fast as an empty one, because V8 may have removed its work. */

import { shortDuration } from '../../io/quantity.ts';
import { EMPTY_FUNCTION } from '../../results/caveats/scenario-warnings.ts';
import type { Cell, Trial, Warning } from '../../results/format/schema.ts';
import type { FunctionShape } from '../../user-modules/shape.ts';
import { casesOfRow, type MeasuredFunction, totalCalls } from './measured-functions.ts';

/** A row for an export of bench/adapters/empty-functions.ts. */
export interface EmptyFunction {
  readonly name: string;
  readonly exportName: string;
  /** A function that takes less than this many times as long is reported. */
  readonly margin: number;
}

/** The loop takes a few cycles, so its alignment alone can double its time. */
const SYNC: EmptyFunction = { name: 'empty function', exportName: 'empty', margin: 2 };
const ASYNC: EmptyFunction = { name: 'empty async function', exportName: 'emptyAsync', margin: 1.15 };
export const EMPTY_FUNCTION_NAMES = [SYNC.name, ASYNC.name];

/** Two hardware threads of one core can slow even an empty loop so much. */
const SMT_FACTOR = 2;

export function emptyFunctionFor({ isAsync }: FunctionShape): EmptyFunction {
  return isAsync ? ASYNC : SYNC;
}

/** @param cpus - how many the run may use. */
export function emptyFunctionWarnings(measured: MeasuredFunction, cells: readonly Cell[], cpus: number): Warning[] {
  const { name, shape, cases, evidence, threadsIn } = measured;
  const empty = emptyFunctionFor(shape);
  const [control] = casesOfRow(empty.name, cells);
  if (control === undefined) return [];
  const emptyNs = nsPerCall(control, ({ perThread }) => perThread);
  const times = cases.map((cell) => nsPerCall(cell, threadsIn) / Math.max(1, cell.threads / cpus));
  const ns = Math.min(...times);
  // Work that contention or a parameter makes slow has not been removed.
  if (ns > empty.margin * emptyNs || Math.max(...times) > SMT_FACTOR * empty.margin * emptyNs) return [];
  const comparison = `${shortDuration(ns)} per call against ${shortDuration(emptyNs)}`;
  return [
    {
      code: EMPTY_FUNCTION,
      severity: 'warn',
      message: `${name} is about as fast as an ${empty.name} (${comparison}), so V8 may have removed its work.`,
      evidence: { ...evidence, ns, emptyNs },
      cure: 'Return a result that depends on changing data, or do more work in each call.',
    },
  ];
}

/** Returns the time that one thread takes for a call, in the fastest trial, which noise has affected least. */
function nsPerCall({ trials }: Cell, threadsIn: MeasuredFunction['threadsIn']): number {
  const timeIn = (trial: Trial): number => (trial.durationNs * threadsIn(trial).length) / totalCalls(threadsIn(trial));
  return Math.min(...trials.map(timeIn));
}
