/**
 * A user's scenario may run different functions on its threads. Their calls do not add up to anything, so readers get a
 * view of the run for each function, in which only the operations of its threads count.
 */

import { sum } from '../../stats/sum.ts';
import { isControl } from '../caveats/ranking-rule.ts';
import type { Cell, LabResult, Trial } from '../format/schema.ts';

export const SCENARIO_LAB = 'own-scenarios';

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh'];
/** Rates that differ by less look alike in the two digits of a table. */
const MAX_EQUAL_SHARE = 0.01;

/** An element of a scenario's `threads`. */
export type ThreadFunction = NonNullable<Cell['functions']>[number];

/** The functions of several rows that are compared with each other. */
export interface FunctionGroup {
  /** `null`: every row has a single function. */
  readonly name: string | null;
  /** The other functions have the same rates, and no view of their own. */
  readonly standsForAll?: boolean;
  /** Its place among the functions of a row. */
  readonly position: number;
  memberOf(threads: readonly ThreadFunction[]): ThreadFunction | undefined;
}

export interface FunctionView {
  readonly group: FunctionGroup;
  /** It has one section, and the ids of the stored cases. */
  readonly record: LabResult;
}

/** Returns the functions without repetitions. */
export function distinctFunctions<Shape extends ThreadFunction>(threads: readonly Shape[]): Shape[] {
  return threads.filter(({ index }, at) => index === at);
}

export function functionName({ name, index }: ThreadFunction): string {
  return name || (index < ORDINALS.length ? `the ${ORDINALS[index]} function` : `function ${index + 1}`);
}

export function functionTitle(operations: string, { name }: Pick<FunctionGroup, 'name'>): string {
  return `${operations[0].toUpperCase()}${operations.slice(1)} of ${name ?? 'all threads together'}`;
}

/**
 * Functions correspond by name if all rows have the same names, and otherwise by their position from the end. The last
 * function leads, as it has the most threads and ends a pipeline. A row with a single function belongs to its group.
 */
export function functionGroups(rows: readonly (readonly ThreadFunction[])[]): FunctionGroup[] {
  const mixed = rows.map(distinctFunctions).filter(({ length }) => length > 1);
  const names = [...new Set(mixed.flat().map(functionName))];
  const isByName = mixed.every(
    (own) => own.length === names.length && new Set(own.map(functionName)).size === own.length,
  );
  const count = Math.max(1, ...mixed.map(({ length }) => length));
  return Array.from({ length: count }, (_, fromEnd) => {
    const position = count - 1 - fromEnd;
    const among = (own: readonly ThreadFunction[]): ThreadFunction | undefined =>
      isByName && own.length > 1 ? own.find((shape) => functionName(shape) === names[position]) : own.at(-1 - fromEnd);
    const members = mixed.flatMap((own) => among(own) ?? []);
    const named = members.filter(({ name }) => name !== '');
    const titles = new Set((named.length > 0 ? named : members).map(functionName));
    return {
      name: [...titles].join(' or ') || null,
      position,
      memberOf: (threads) => among(distinctFunctions(threads)),
    };
  });
}

/** Extra threads run the last function. */
export function runsFunction({ functions = [] }: Cell, rank: number, { index }: ThreadFunction): boolean {
  return functions[Math.min(rank, functions.length - 1)].index === index;
}

/** Returns the case with the operations of one function. The other threads stay, as evidence of disturbances. */
function caseOfFunction(cell: Cell, shape: ThreadFunction): Cell {
  if (distinctFunctions(cell.functions ?? []).length === 1) return cell;
  const ownPart = ({ rankedOps: _, ...trial }: Trial): Trial => {
    const perThread = trial.perThread.map((thread, rank) =>
      runsFunction(cell, rank, shape) ? thread : { ...thread, ops: 0, failedTries: 0 },
    );
    return { ...trial, perThread, ops: perThread.reduce((sum, { ops }) => sum + ops, 0) };
  };
  const selection = cell.selection && {
    ...cell.selection,
    stored: { ...cell.selection.stored, trials: cell.selection.stored.trials.map(ownPart) },
  };
  return { ...cell, functionIndex: shape.index, trials: cell.trials.map(ownPart), ...(selection && { selection }) };
}

/** Returns the leading function's view first, or nothing for a run of another lab. The empty controls are in no view. */
export function functionViews(
  record: LabResult,
  groups: readonly FunctionGroup[] = groupsIn([record]),
): FunctionView[] {
  const own = record.cells.filter((cell) => cell.functions && !isControl(cell, record));
  const views = groups.flatMap((group) => {
    const cells = own.flatMap((cell) => {
      const shape = group.memberOf(cell.functions ?? []);
      return shape ? caseOfFunction(cell, shape) : [];
    });
    return cells.length > 0 ? { group, record: withCases(record, cells, group) } : [];
  });
  // `items` may count only what one function delivers.
  const counted = views.filter((view) => view.record.cells.some(({ trials }) => trials.some(({ ops }) => ops > 0)));
  return counted.length > 0 ? counted : views.slice(0, 1);
}

/** Returns the views that readers see. If all functions keep step, as a request and its reply do, one view stands for them. */
export function shownViews(record: LabResult): FunctionView[] {
  const views = functionViews(record);
  const [leading, ...others] = views;
  if (others.length === 0 || !others.every((view) => repeats(view.record, leading.record))) return views;
  const group = { ...leading.group, name: 'each function', standsForAll: true };
  return [{ group, record: { ...withCases(record, leading.record.cells, group), warnings: record.warnings } }];
}

function repeats(view: LabResult, leading: LabResult): boolean {
  const opsOf = ({ trials }: Cell): number => sum(trials.map(({ ops }) => ops));
  return view.cells.every((cell) => {
    const other = leading.cells.find(({ id }) => id === cell.id);
    if (other === undefined) return false;
    const minOps = Math.min(opsOf(cell), opsOf(other));
    // The end of each slice may separate a request from its reply. With few calls, that cannot be told from another rate.
    const cutOps = Math.min(sum(cell.trials.map(({ slices = 1 }) => slices)), minOps / 10);
    return Math.abs(opsOf(cell) - opsOf(other)) <= MAX_EQUAL_SHARE * minOps + cutOps;
  });
}

export function groupsIn(records: readonly LabResult[]): FunctionGroup[] {
  return functionGroups(records.flatMap(({ cells }) => cells.map(({ functions = [] }) => functions)));
}

function withCases(record: LabResult, cells: readonly Cell[], group: FunctionGroup): LabResult {
  const ids = new Set(cells.map(({ id }) => id));
  const title = functionTitle(cells[0].metric.ops ?? 'calls', group);
  const sections = record.sections
    .map(({ plan, ...section }) => ({
      ...section,
      title,
      cells: section.cells.filter((id) => ids.has(id)),
      plan: { ...plan, title },
    }))
    .filter((section) => section.cells.length > 0);
  // A warning that names a function belongs to that function's view.
  const warnings = record.warnings.filter(({ evidence: { subject, functionIndex } }) => {
    const functions = cells.find((cell) => cell.subject === subject)?.functions ?? [];
    return functionIndex === undefined || group.memberOf(functions)?.index === functionIndex;
  });
  return { ...record, cells, sections, warnings };
}
