/** The names of a collection's machines, and of their kinds. */
import { counted } from '../../io/counted.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cpuName, distinctCpuNames, machineName } from '../machines.ts';
import { distinctNames } from '../names.ts';
import type { Student } from './origin.ts';

/** What a collection knows about one of its machines. */
interface Machine {
  readonly machine: LabResult['machine'];
  readonly student: Student | null;
  readonly files: ReadonlySet<string>;
  readonly records: readonly LabResult[];
}

/** Returns a distinct name for each machine. A student's name stays on all of that student's machines. */
export function machineNames(machines: readonly Machine[]): string[] {
  const names = machines.map(({ machine }) => machineName(machine));
  const origins = machines.map(({ files: [path], records }) => ({ path, records }));
  const ofStudents = [...machines.keys()].filter((at) => machines[at].student !== null);
  for (const own of Map.groupBy(ofStudents, (at) => JSON.stringify([machines[at].student, names[at]])).values()) {
    if (own.length === 1) continue;
    const details = distinctNames(
      own.map((at) => cpuName(machines[at].machine)),
      own.map((at) => origins[at]),
    );
    for (const [nth, at] of own.entries()) names[at] += ` (${details[nth]})`;
  }
  // A course platform's number tells namesakes apart.
  for (const namesakes of Map.groupBy(ofStudents, (at) => names[at]).values())
    if (namesakes.length > 1)
      for (const at of namesakes) names[at] = `${names[at]} ${machines[at].student?.id}`.trimEnd();
  return distinctNames(names, origins);
}

/** Returns a name such as `AMD EPYC, 2 CPUs, virtual (kvm)` for each kind. */
export function kindNames(kinds: readonly Pick<Machine, 'machine'>[]): string[] {
  const cpus = distinctCpuNames(kinds.map(({ machine }) => machine));
  return kinds.map(({ machine: { topology, os } }, at) => {
    const virtual = os.virt === null ? '' : `, virtual (${os.virt})`;
    return `${cpus[at]}, ${counted(topology.cpus, 'CPU')}${virtual}`;
  });
}
