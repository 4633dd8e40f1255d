/** An assignment's written answers, by question, with a row for every student. */
import { byLabel, type WrittenAnswer } from '../written-answers.ts';
import { answerDocuments } from './answer-documents.ts';
import type { Student } from './class-files.ts';
import { type Handout, questionIndex } from './handout-questions.ts';
import { personalName, unreadableFiles, writtenAnswers } from './student-answers.ts';
import { printableText } from './student-text.ts';

export interface SheetRow {
  readonly student: string;
  readonly name: string;
  readonly status: 'answered' | 'blank' | 'other version' | 'unreadable' | 'see file';
  /** With `see file`, this has the paths of the files, one per line. */
  readonly answer: string;
  /** With `see file`, this has the checksums of the files. */
  readonly checksums?: string;
}

export interface SheetQuestion<Row = SheetRow> {
  readonly heading: string;
  /** All versions of a question share this part of the heading. */
  readonly label: string;
  readonly question: string;
  readonly modelAnswer: string;
  readonly rows: readonly Row[];
}

export interface SheetSection<Row = SheetRow> {
  readonly title: string;
  readonly questions: readonly SheetQuestion<Row>[];
}

interface StudentAnswer extends WrittenAnswer {
  readonly student: Student;
}

export function markingSheet(students: readonly Student[], handouts: readonly Handout[]): SheetSection[] {
  const answers = students.flatMap((student) => writtenAnswers(student).map((answer) => ({ ...answer, student })));
  const byRoute = Map.groupBy(answers, ({ route }) => route);
  return handouts.map((handout) => sheetSection(handout, students, byRoute.get(handout.route) ?? []));
}

/** A question that the handout no longer asks follows the one that has its number now, or else comes last. */
function sheetSection(handout: Handout, students: readonly Student[], answers: readonly StudentAnswer[]): SheetSection {
  const byIndex = Map.groupBy(answers, (answer) => questionIndex(handout, answer));
  const others = byIndex.get(handout.questions.length) ?? [];
  const questions = handout.questions.flatMap(({ heading, question, modelAnswer }, index) => {
    const replaced = others.filter(({ label }) => label === heading);
    const rows = students.map((student) => sheetRow(student, byIndex.get(index) ?? [], replaced));
    return [{ heading, label: heading, question, modelAnswer, rows }, ...otherVersions(replaced)];
  });
  const removed = others.filter(({ label }) => !handout.questions.some(({ heading }) => heading === label));
  return { title: handout.title, questions: [...questions, ...otherVersions(removed)] };
}

/** Lists only the students who have answered: the others may never have seen these questions. */
function otherVersions(answers: readonly StudentAnswer[]): SheetQuestion[] {
  const byQuestion = Map.groupBy(answers.toSorted(byLabel), ({ label, question }) => `${label}/${question}`);
  return [...byQuestion.values()].map((group) => ({
    heading: `${printableText(group[0].label)} (other version)`,
    label: printableText(group[0].label),
    question: printableText(group[0].question),
    modelAnswer: '',
    rows: [...new Set(group.map(({ student }) => student))].map((student) => sheetRow(student, group, [])),
  }));
}

/** If a student's files have different answers, the row has them all. */
function sheetRow(student: Student, answers: readonly StudentAnswer[], replaced: readonly StudentAnswer[]): SheetRow {
  const isOwn = (answer: StudentAnswer): boolean => answer.student === student;
  const texts = new Set(answers.filter(isOwn).map(({ answer }) => printableText(answer).trimEnd()));
  const row = { student: student.name, name: personalName(student), answer: [...texts].join('\n\n') };
  if (texts.size > 0) return { ...row, status: 'answered' };
  if (replaced.some(isOwn)) return { ...row, status: 'other version' };
  if (unreadableFiles(student).length > 0) return { ...row, status: 'unreadable' };
  const documents = answerDocuments(student);
  if (documents.length === 0) return { ...row, status: 'blank' };
  return {
    ...row,
    status: 'see file',
    answer: printableText(documents.map(({ origin }) => origin).join('\n')),
    checksums: documents.map(({ checksum }) => checksum?.()).join(),
  };
}
