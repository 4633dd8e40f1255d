/** The functions of a user's rows with what their threads did, for the warnings about them. */

import type { Cell, Trial } from '../../results/format/schema.ts';
import { distinctFunctions, functionName, runsFunction } from '../../results/values/function-views.ts';
import { failureOf } from '../../results/values/value.ts';
import type { FunctionShape, ScenarioShape } from '../../user-modules/shape.ts';

type Thread = Trial['perThread'][number];

export interface MeasuredFunction {
  /** `read of readers`, or only the row if it has no other function. */
  readonly name: string;
  readonly shape: FunctionShape;
  /** The row's cases that have a result. */
  readonly cases: readonly Cell[];
  /** What a warning stores to identify it. */
  readonly evidence: { readonly subject: string; readonly functionIndex: number };
  threadsIn(trial: Trial): readonly Thread[];
}

export function measuredFunctions(
  row: { name: string; shape: ScenarioShape },
  cells: readonly Cell[],
): MeasuredFunction[] {
  const cases = casesOfRow(row.name, cells);
  if (cases.length === 0) return [];
  return distinctFunctions(row.shape.functions).map((shape, _, all) => ({
    name: all.length > 1 ? `${functionName(shape)} of ${row.name}` : row.name,
    shape,
    cases,
    evidence: { subject: row.name, functionIndex: shape.index },
    threadsIn: ({ perThread }) => perThread.filter((_, rank) => runsFunction(cases[0], rank, shape)),
  }));
}

export function casesOfRow(name: string, cells: readonly Cell[]): Cell[] {
  return cells.filter((cell) => cell.subject === name && failureOf(cell) === null);
}

export function callsOf({ ops, calls = ops }: Thread): number {
  return calls;
}

export function totalCalls(threads: readonly Thread[]): number {
  return threads.reduce((sum, thread) => sum + callsOf(thread), 0);
}
