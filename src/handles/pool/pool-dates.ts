/** Reads and creates dates as structured clone does, even if a program has mocked `Date` or its methods. */
import { runInNewContext } from 'node:vm';

interface BuiltIns {
  readonly Date: DateConstructor;
  readonly getTime: () => number;
}

/** They are looked up for the first date, because a new context takes about a millisecond. */
let builtIns: BuiltIns | undefined;

function findBuiltIns(): BuiltIns {
  // No mock affects a new context. A clone of its date has this context's original class.
  const foreign: Date = runInNewContext('new Date(0)');
  return { Date: structuredClone(foreign).constructor as DateConstructor, getTime: foreign.getTime };
}

export function readTime(date: Date): number {
  builtIns ??= findBuiltIns();
  return builtIns.getTime.call(date);
}

export function createDate(time: number): Date {
  builtIns ??= findBuiltIns();
  return new builtIns.Date(time);
}
