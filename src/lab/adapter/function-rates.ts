/** The rate of each function of a scenario, from the calls of the threads that ran it. */
import type { FunctionShape } from '../../adapter/shape.ts';
import type { Cell } from '../../results/format/schema.ts';
import { caseValue } from '../../results/values/case-value.ts';
import { ratioTo } from '../../results/values/compare-cells.ts';
import type { Quantity } from '../conclude/quantities.ts';

/** The `threads` of each row's scenario. */
export type Functions = ReadonlyMap<string, readonly FunctionShape[]>;

/** Returns the functions without repetitions. */
export function distinctFunctions(threads: readonly FunctionShape[]): FunctionShape[] {
  return threads.filter(({ index }, at) => index === at);
}

export function functionName({ name, index }: FunctionShape): string {
  return name || `threads[${index}]`;
}

/** Returns the case as if it had only the threads that ran one function. */
export function caseOfFunction(cell: Cell, threads: readonly FunctionShape[], { index }: FunctionShape): Cell {
  const runsIt = (rank: number): boolean => threads[Math.min(rank, threads.length - 1)].index === index;
  const trials = cell.trials.map((trial) => {
    const perThread = trial.perThread.filter((_, rank) => runsIt(rank));
    return { ...trial, perThread, ops: perThread.reduce((sum, { ops }) => sum + ops, 0) };
  });
  return { ...cell, threads: trials[0].perThread.length, trials };
}

/** @param chosen - by row, the function whose calls count. */
export function functionRate(functions: Functions, chosen: ReadonlyMap<string, FunctionShape>, id: string): Quantity {
  const narrowed = (cell: Cell): Cell | undefined => {
    const own = chosen.get(cell.subject);
    return own && caseOfFunction(cell, functions.get(cell.subject) ?? [], own);
  };
  return {
    id,
    unit: 'M/s',
    isPartialRate: true,
    measure({ resampling }, row, than) {
      const [cell, other] = [narrowed(row.cell), than && narrowed(than.cell)];
      if (cell === undefined) return null;
      if (than === undefined) return { estimate: caseValue(cell).estimate / 1e6, low: null, high: null };
      return other ? ratioTo(cell, other, resampling) : null;
    },
  };
}
