/** Warns of a function that is as fast as an empty one, because V8 may have removed its work. */
import type { FunctionShape } from '../../adapter/shape.ts';
import { shortDuration } from '../../io/quantity.ts';
import type { Cell, Warning } from '../../results/format/schema.ts';
import { caseValue } from '../../results/values/case-value.ts';
import { failureOf } from '../../results/values/value.ts';
import { caseOfFunction, distinctFunctions, type Functions, functionName } from './function-rates.ts';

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

export function emptyFunctionFor({ isAsync }: FunctionShape): EmptyFunction {
  return isAsync ? ASYNC : SYNC;
}

export function emptyFunctionWarnings(functions: Functions, cells: readonly Cell[]): Warning[] {
  const casesOf = (name: string): Cell[] => cells.filter((cell) => cell.subject === name && failureOf(cell) === null);
  return [...functions].flatMap(([subject, threads]) =>
    distinctFunctions(threads).flatMap((shape, _, all): Warning[] => {
      const empty = emptyFunctionFor(shape);
      const [control] = casesOf(empty.name);
      const ns = Math.min(...casesOf(subject).map((cell) => nsPerCall(caseOfFunction(cell, threads, shape))));
      if (control === undefined || ns > empty.margin * nsPerCall(control)) return [];
      const name = all.length > 1 ? `${functionName(shape)} of ${subject}` : subject;
      const emptyNs = nsPerCall(control);
      const times = `${shortDuration(ns)} per call against ${shortDuration(emptyNs)}`;
      return [
        {
          code: 'scenario/empty-function',
          severity: 'warn',
          message: `${name} is about as fast as an ${empty.name} (${times}), so V8 may have removed its work.`,
          evidence: { subject, ns, emptyNs },
          cure: 'Return a result that depends on changing data, or do more work in each call.',
        },
      ];
    }),
  );
}

/** Returns the time that one thread takes for a call. */
function nsPerCall(cell: Cell): number {
  return (1e9 * cell.threads) / caseValue(cell).estimate;
}
