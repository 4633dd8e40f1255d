/** Which cells of several files measure the same. */
import type { Cell, LabResult } from '../results/format/schema.ts';
import type { LoadedRun } from './read-sides.ts';

/** A cell in one run. */
export interface Occurrence {
  readonly cell: Cell;
  readonly record: LabResult;
}

/** The cells of a side's runs by what they measure. */
export interface CellsOfSide {
  readonly keys: ReadonlySet<string>;
  /** The cells that measure the same as this one: those of its own lab, if the side has runs of that. */
  alike(cell: Cell, record: LabResult): readonly Occurrence[];
}

/** @param withLength - absolute figures are compared only between trials of the same length. */
export function matchCells(runs: readonly LoadedRun[], withLength: boolean): CellsOfSide {
  const all = runs.flatMap(({ record }) => record.cells.map((cell): Occurrence => ({ cell, record })));
  const lengthOf = ({ config }: LabResult) => (withLength ? config.trialMs : 0);
  const byKey = Map.groupBy(all, ({ cell, record }) => `${keyOf(cell)} ${lengthOf(record)}`);
  const labs = new Set(runs.map(({ record }) => record.lab.name));
  return {
    keys: new Set(byKey.keys()),
    alike: (cell, record) => {
      const found = byKey.get(`${keyOf(cell)} ${lengthOf(record)}`) ?? [];
      return labs.has(record.lab.name) ? found.filter((one) => one.record.lab.name === record.lab.name) : found;
    },
  };
}

/** Equal if kind, scenario, subject, backend, threads, placement, the node of the memory and parameters are. */
export function keyOf(cell: Cell): string {
  const known = keys.get(cell);
  if (known !== undefined) return known;
  const { kind, scenario, subject, backend, threads, placement, params } = cell;
  const [node = ''] = /@node\d+/.exec(cell.id) ?? []; // as asked for; `placement` has what the kernel reported
  const sorted = Object.entries(params).sort(([a], [b]) => (a < b ? -1 : 1));
  const key = JSON.stringify([kind, scenario, subject, backend, threads, placement.policy, node, sorted]);
  keys.set(cell, key);
  return key;
}

/** Cells never change. */
const keys = new WeakMap<Cell, string>();

/** The cell of a record that measures the same as another. */
export function cellLike(record: LabResult, cell: Cell): Cell | undefined {
  const cells = byRecord.get(record) ?? new Map(record.cells.map((one) => [keyOf(one), one]));
  byRecord.set(record, cells);
  return cells.get(keyOf(cell));
}

const byRecord = new WeakMap<LabResult, ReadonlyMap<string, Cell>>();
