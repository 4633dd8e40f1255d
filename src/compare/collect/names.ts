/** The names of a collection's machines, and of their kinds. */
import { counted } from '../../io/counted.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cpuName, distinctCpuNames } from '../shared/runs/machine-identity.ts';
import { distinctNames } from '../shared/runs/side-names.ts';

/** What a collection knows about one of its machines. */
interface Machine {
  readonly machine: LabResult['machine'];
  readonly student: string;
  readonly files: ReadonlySet<string>;
  readonly records: readonly LabResult[];
}

/** Returns each student's name, with the label if it differs. A student's machines with one label also get their CPU or file. */
export function machineNames(machines: readonly Machine[]): string[] {
  const hasOwnName = ({ student, machine }: Machine): boolean => machine.label?.toLowerCase() === student.toLowerCase();
  const selfLabelled = new Set(machines.filter(hasOwnName).map(({ student }) => student));
  const names = machines.map((row) => {
    const label = row.machine.label ?? (selfLabelled.has(row.student) ? 'no label' : null);
    return label === null || hasOwnName(row) ? row.student : `${row.student} (${label})`;
  });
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

/** Returns a name such as `AMD EPYC, 2 CPUs, virtual (kvm)` for each kind. */
export function kindNames(kinds: readonly Pick<Machine, 'machine'>[]): string[] {
  const cpus = distinctCpuNames(kinds.map(({ machine }) => machine));
  return kinds.map(({ machine: { topology, os } }, at) => {
    const virtual = os.virt === null ? '' : `, virtual (${os.virt})`;
    return `${cpus[at]}, ${counted(topology.cpus, 'CPU')}${virtual}`;
  });
}
