/** A student has a row for each machine, and another only for a lab that they ran under two labels. */
import type { LabResult } from '../../results/format/schema.ts';
import { labLabel } from '../shared/runs/lab-label.ts';
import { machineIdentity } from '../shared/runs/machine-identity.ts';
import type { Origin } from './students.ts';

export interface HandedRun {
  readonly record: LabResult;
  readonly origin: Origin;
}

/** The label under which each lab of a row was run. */
type LabelsByLab = Map<string, string>;

/** The row for the runs without a label, of a lab that also ran under two labels. */
const UNLABELLED_ROW = -1;

/** Students tell apart the machines of a room, which may share an id. */
export function studentMachineKey(student: string, machine: LabResult['machine']): string {
  return JSON.stringify([student, machineIdentity({ ...machine, label: null })]);
}

export class StudentRows {
  readonly #rowsByMachine = new Map<string, LabelsByLab[]>();

  /** Returns each run with the number of its row, among the rows of its student and machine. */
  assign(runs: readonly HandedRun[]): (HandedRun & { readonly row: number })[] {
    const byMachine = Map.groupBy(runs, ({ record, origin }) => studentMachineKey(origin.student, record.machine));
    return [...byMachine].flatMap(([key, own]) => {
      const rows = this.#rowsByMachine.get(key) ?? [];
      this.#rowsByMachine.set(key, rows);
      const rowOfLabel = new Map<string | undefined, number>();
      for (const [label, labelled] of Map.groupBy(own, labelOf)) {
        const labs = labelled.map(({ record }) => labLabel(record));
        if (label !== undefined) rowOfLabel.set(label, claimRow(rows, label, labs));
      }
      return own.map((run) => ({ ...run, row: rowOfLabel.get(labelOf(run)) ?? rowWithoutLabel(rows, run) }));
    });
  }
}

function labelOf({ record }: HandedRun): string | undefined {
  return record.machine.label?.toLowerCase();
}

/** Takes a row in which none of these labs has another label, if possible one that has this label already. */
function claimRow(rows: LabelsByLab[], label: string, labs: readonly string[]): number {
  const free = rows.filter((row) => labs.every((lab) => (row.get(lab) ?? label) === label));
  const row = free.find((own) => [...own.values()].includes(label)) ?? free.at(0) ?? new Map();
  if (!rows.includes(row)) rows.push(row);
  for (const lab of labs) row.set(lab, label);
  return rows.indexOf(row);
}

function rowWithoutLabel(rows: readonly LabelsByLab[], { record }: HandedRun): number {
  return rows.filter((row) => row.has(labLabel(record))).length > 1 ? UNLABELLED_ROW : 0;
}
