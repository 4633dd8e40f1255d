/** The grades of a class as files: CSV, JSON, and for each student the results.json of Gradescope. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { JSON_OBJECT } from '../../io/file-formats.ts';
import { MAX_TEXT_BYTES } from '../../io/limits.ts';
import { requireSize } from '../../io/user-file.ts';
import { setAside, writeMarked, writeWhole } from '../../io/write.ts';
import { writePage } from '../../io/write-page.ts';
import { csvLine } from '../../results/format/csv.ts';
import type { Effort } from '../exercise.ts';
import { json } from '../handed-out.ts';
import type { Limits } from '../judge.ts';
import { carryMarks, type MarkedSheet } from './carry-marks.ts';
import type { Student } from './class-files.ts';
import type { Copies } from './copies.ts';
import { type Grade, totalOf } from './grade.ts';
import { gradescopeResults } from './gradescope.ts';
import type { Handout } from './handout-questions.ts';
import { markingPage } from './marking-page.ts';
import { markingSheet } from './marking-sheet.ts';
import { markingCsv, readMarkingCsv } from './marking-table.ts';
import { markTotals, totalsCsv } from './marking-totals.ts';
import { writtenText } from './written-text.ts';

/** `name` is from the course platform, or else the one that the student typed into the page, or empty. */
export interface PersonalName {
  readonly student: string;
  readonly name: string;
}

export interface ClassGrades {
  readonly gradedAt: string;
  readonly effort: Effort;
  readonly limits: Limits;
  readonly perPart: boolean;
  readonly grades: readonly Grade[];
  readonly ignored: readonly string[];
  readonly copies: readonly Copies[];
  readonly names: readonly PersonalName[];
}

/** `single`: Gradescope's file goes into the folder itself. `gradescope`: it does so even without a score. */
export type Layout = 'class' | 'single' | 'gradescope';

/** @throws WriteFailed */
export function writeGrades(folder: string, result: ClassGrades, layout: Layout): void {
  writeMarked(join(folder, 'grades.json'), json({ schema: 'grades', schemaVersion: '1.2', ...result }), JSON_OBJECT);
  writeWhole(join(folder, 'grades.csv'), csvOf(result));
  const taken = new Set<string>();
  for (const [student, grades] of Map.groupBy(result.grades, (grade) => grade.student)) {
    const path = join(folder, layout === 'class' ? join('gradescope', folderName(student, taken)) : '', 'results.json');
    // The format cannot say "no score", and Gradescope takes a missing file for a failure of the grader.
    if (totalOf(grades).score === null && layout !== 'gradescope') setAside(path);
    else writeWhole(path, json(gradescopeResults(grades)));
  }
}

/** Writes a text for each student who has written answers. Returns their folder, or `null` if nobody has. @throws WriteFailed */
export function writeWrittenAnswers(
  folder: string,
  students: readonly Student[],
  handouts: readonly Handout[],
): string | null {
  const taken = new Set<string>();
  for (const student of students) {
    const text = writtenText(student, handouts);
    if (text !== null) writeWhole(join(folder, 'written', `${folderName(student.name, taken)}.txt`), text);
  }
  return taken.size > 0 ? join(folder, 'written') : null;
}

export interface WrittenSheet extends MarkedSheet {
  readonly pagePath: string;
  readonly totalsPath: string;
  /** There was an earlier table, but its marks could not be read. */
  readonly isEarlierUnreadable: boolean;
}

/** Writes the sheet as a page and as a table, with the marks of the table that is there, and their totals. @throws WriteFailed */
export function writeMarkingSheet(
  folder: string,
  students: readonly Student[],
  handouts: readonly Handout[],
): WrittenSheet {
  const stem = join(folder, 'marking');
  requireSize(`${stem}.csv`, MAX_TEXT_BYTES);
  const earlier = existsSync(`${stem}.csv`) ? readFileSync(`${stem}.csv`) : null;
  const earlierRows = earlier === null ? [] : readMarkingCsv(earlier);
  const sheet = carryMarks(markingSheet(students, handouts), earlierRows ?? []);
  writeWhole(`${stem}.csv`, markingCsv([...sheet.rows, ...sheet.unmatched]));
  const pagePath = `${stem}.html`;
  const totalsPath = `${stem}-totals.csv`;
  writePage(pagePath, markingPage(sheet));
  writeWhole(totalsPath, totalsCsv(markTotals(sheet.rows)));
  return { ...sheet, pagePath, totalsPath, isEarlierUnreadable: earlierRows === null };
}

/** One that every file system takes, and that differs from those before it by more than case. */
function folderName(student: string, taken: Set<string>): string {
  const plain = student.replaceAll(/[^\p{L}\p{N}_-]+/gu, '_').slice(0, 60);
  let name = plain;
  for (let number = 2; taken.has(name.toLowerCase()); number++) name = `${plain}-${number}`;
  taken.add(name.toLowerCase());
  return name;
}

/** A row for each student, as gradebooks import it. Excel needs the byte-order mark to read names as UTF-8. */
function csvOf({ grades: all, copies, names }: ClassGrades): string {
  const students = [...Map.groupBy(all, ({ student }) => student)];
  const head = students[0][1].flatMap(({ exercise, stages }) =>
    ['score', 'status', ...stages.map(({ name }) => `stage ${name}`), 'message'].map((name) => `${exercise} ${name}`),
  );
  const rows = students.map(([student, grades]) => {
    const { score, maxScore } = totalOf(grades);
    const cells = grades.flatMap(({ score, status, stages, message }) => [
      score,
      status,
      ...stages.map((stage) => (score === null ? null : Number(stage.status === 'passed'))),
      message,
    ]);
    const name = names.find((typed) => typed.student === student)?.name;
    return [student, score, maxScore, ...cells, similarTo(student, copies), name];
  });
  return `\ufeff${[['student', 'score', 'max_score', ...head, 'similar_to', 'name'], ...rows].map(csvLine).join('')}`;
}

/** `3.1: reference solution; 4.3: ada, bob` */
function similarTo(student: string, copies: readonly Copies[]): string {
  return copies
    .filter(({ students }) => students.includes(student))
    .map(({ exercise, students, ofSolution }) => {
      const others = ofSolution ? ['reference solution'] : students.filter((other) => other !== student);
      return `${exercise}: ${others.join(', ')}`;
    })
    .join('; ');
}
