/** Decides whether a name that occurs in several folders of a class stands for one student. */
import type { Student } from './origin.ts';

/** A student as one folder shows them. */
export interface Member {
  /** The folder's path within the class. Empty for the class's own folder. */
  readonly group: string;
  /** The name of the student's entry in that folder, or the name that a course platform gives. */
  readonly entry: string;
  /** Who this is unless the name also occurs in another folder. */
  readonly student: Student;
}

export interface MemberRun {
  readonly member: Member;
  readonly lab: string;
  readonly runId: string;
  /** Equal for the runs of one machine. */
  readonly host: string;
}

/** The same name in several folders is one student if it has different labs in each, measured on one machine. */
export function studentsAmong(runs: readonly MemberRun[]): (member: Member) => Student {
  const students = new Map<string, Student>();
  for (const [entry, namesakes] of Map.groupBy(runs, ({ member }) => member.entry)) {
    if (new Set(namesakes.map(({ member }) => member.group)).size === 1) continue;
    const isOne = isOneStudent(namesakes);
    for (const { member } of namesakes)
      students.set(keyOf(member), isOne ? { name: entry, id: namesakes[0].member.student.id } : withGroup(member));
  }
  return (member) => students.get(keyOf(member)) ?? member.student;
}

function isOneStudent(runs: readonly MemberRun[]): boolean {
  const groups = new Set(runs.map(({ member }) => member.group)).size;
  if (countMembers(runs) > groups) return false;
  const sharesHost = [...Map.groupBy(runs, ({ host }) => host).values()].some((own) => countMembers(own) === groups);
  // A later submission often contains copies of the earlier runs.
  const originals = [...Map.groupBy(runs, ({ runId }) => runId).values()].map(([first]) => first);
  return sharesHost && [...Map.groupBy(originals, ({ lab }) => lab).values()].every((own) => countMembers(own) === 1);
}

function countMembers(runs: readonly MemberRun[]): number {
  return new Set(runs.map(({ member }) => keyOf(member))).size;
}

function keyOf({ group, entry, student }: Member): string {
  return JSON.stringify([group, entry, student.id]);
}

/** A name from a course platform does not yet contain its folder. */
function withGroup({ group, student }: Member): Student {
  return group === '' || student.name.startsWith(`${group}/`)
    ? student
    : { ...student, name: `${group}/${student.name}` };
}
