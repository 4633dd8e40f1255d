/** The table of a class's grades, and what needs the teacher's attention. */

import type { CopyCheck } from '../../course/grade/copies.ts';
import { type Grade, totalOf } from '../../course/grade/grade.ts';
import type { PersonalName } from '../../course/grade/grade-files.ts';
import { counted } from '../../io/counted.ts';
import { table } from '../../io/table.ts';
import { printable } from '../../io/text-width.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

const MAX_IGNORED = 5;

export function printGrades(output: TextOutput, all: readonly Grade[], names: readonly PersonalName[]): void {
  const withName = (student: string): string => {
    const name = names.find((typed) => typed.student === student)?.name;
    return name && name !== student ? `${student} (${name})` : student;
  };
  const students = [...Map.groupBy(all, ({ student }) => student)];
  const ids = students[0][1].map(({ exercise }) => exercise);
  const { columns } = output;
  const hasMessages = ids.length === 1 || students.length === 1;
  if (hasMessages) {
    const rows = all.map((one) => [
      ids.length === 1 ? withName(one.student) : one.exercise,
      scoreText(one),
      one.status,
      one.message,
    ]);
    const head = ids.length === 1 ? ['student', ids[0]] : ['exercise', 'score'];
    const align = ['left', 'right', 'left'] as const;
    for (const line of table([[...head, 'status', ''], ...rows], { columns, align, wrapLast: true })) output.line(line);
  } else {
    const rows = students.map(([student, grades]) => [
      withName(student),
      ...[totalOf(grades), ...grades].map(scoreText),
    ]);
    // A cut score would be a wrong one, so a wide table is not fitted.
    for (const line of table([['student', 'total', ...ids], ...rows])) output.line(line);
  }

  const open = all.filter(({ score }) => score === null);
  if (open.length > 0) {
    output.line();
    const verb = open.length === 1 ? 'has' : 'have';
    paragraph(output, `${counted(open.length, 'submission')} ${verb} no score (?), which is not a zero.`, 'yellow');
    for (const { student, exercise, status, message } of hasMessages ? [] : open)
      if (status !== 'interrupted') paragraph(output, `${student}, ${exercise}, ${status}: ${message}`);
  }
}

export function printIgnored(output: TextOutput, ignored: readonly string[]): void {
  if (ignored.length > 0) {
    const more = ignored.length > MAX_IGNORED ? ` and ${ignored.length - MAX_IGNORED} more` : '';
    output.line();
    paragraph(output, `Ignored files, which belong to no student: ${ignored.slice(0, MAX_IGNORED).join(', ')}${more}`);
  }
}

export function printCopies(output: TextOutput, { copies, tooShort }: CopyCheck, isClass: boolean): void {
  if (copies.length > 0) {
    output.line();
    paragraph(output, 'Possible copies. No score is changed, and similarity is no proof: read the files.', 'yellow');
  }
  for (const { exercise, students, similarities, ofSolution } of copies) {
    const names = students.map((student, at) => `${printable(student)} (${Math.round(100 * similarities[at])}%)`);
    paragraph(output, `${exercise}, like ${ofSolution ? 'the reference solution' : 'each other'}: ${names.join(', ')}`);
  }
  if (tooShort.length > 0 && isClass) {
    output.line();
    paragraph(
      output,
      `Not checked for copies, because independent solutions this short are alike: ${tooShort.join(', ')}`,
    );
  }
}

function scoreText({ score, maxScore }: Pick<Grade, 'score' | 'maxScore'>): string {
  return `${score ?? '?'}/${maxScore}`;
}
