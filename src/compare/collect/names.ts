/** The names of a collection's machines, and of their kinds. */
import { counted } from '../../io/counted.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cpuName, distinctCpuNames } from '../shared/runs/machine-identity.ts';
import { distinctNames } from '../shared/runs/side-names.ts';

/** What a collection knows about one of its machines. */
interface Machine {
  readonly machine: LabResult['machine'];
  readonly student: string;
  readonly labels: ReadonlySet<string>;
  readonly files: ReadonlySet<string>;
  readonly records: readonly LabResult[];
}

/** Returns each student's name. A student's several rows also get their labels, or else their CPU or file. */
export function machineNames(machines: readonly Machine[]): string[] {
  const byStudent = Map.groupBy(machines, ({ student }) => student);
  const names = machines.map((row) => nameAmong(row, byStudent.get(row.student) ?? []));
  for (const own of Map.groupBy(machines.keys(), (at) => names[at]).values()) {
    if (own.length === 1) continue;
    const details = distinctNames(
      own.map((at) => cpuName(machines[at].machine)),
      own.map((at) => ({ path: [...machines[at].files][0], records: machines[at].records })),
    );
    for (const [nth, at] of own.entries()) names[at] += ` (${details[nth]})`;
  }
  return names;
}

/** @param rows - all rows of this student. */
function nameAmong({ student, labels }: Machine, rows: readonly Machine[]): string {
  if (rows.length === 1) return student;
  const isOwnName = (label: string): boolean => label.toLowerCase() === student.toLowerCase();
  const telling = [...labels].filter((label) => !isOwnName(label));
  if (telling.length > 0) return `${student} (${telling.join(', ')})`;
  const isNameTaken = labels.size === 0 && rows.some((row) => row.labels.size > 0 && [...row.labels].every(isOwnName));
  return isNameTaken ? `${student} (no label)` : student;
}

/** Returns a name such as `AMD EPYC, 2 CPUs, virtual (kvm)` for each kind. */
export function kindNames(kinds: readonly Pick<Machine, 'machine'>[]): string[] {
  const cpus = distinctCpuNames(kinds.map(({ machine }) => machine));
  return kinds.map(({ machine: { topology, os } }, at) => {
    const virtual = os.virt === null ? '' : `, virtual (${os.virt})`;
    return `${cpus[at]}, ${counted(topology.cpus, 'CPU')}${virtual}`;
  });
}
