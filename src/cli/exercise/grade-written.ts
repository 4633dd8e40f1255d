/** The part of `exercise grade` that gathers written answers for the teacher to mark. */
import type { FoundExercise } from '../../course/find.ts';
import { answerDocuments } from '../../course/grade/answer-documents.ts';
import type { Student } from '../../course/grade/class-files.ts';
import { type WrittenSheet, writeMarkingSheet, writeWrittenAnswers } from '../../course/grade/grade-files.ts';
import { exerciseHandout, type Handout, labHandout } from '../../course/grade/handout-questions.ts';
import { hasInvalidMark, markTotals, needsMark } from '../../course/grade/marking-totals.ts';
import { personalName, unreadableFiles, writtenAnswers } from '../../course/grade/student-answers.ts';
import { labsWithQuestions } from '../../course/predict/find.ts';
import { counted, listed } from '../../io/counted.ts';
import { printable } from '../../io/printable.ts';
import { shellWord } from '../../io/shell-word.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';
import { showsSolutions } from './starter-repository.ts';

export async function namedHandouts(exercises: readonly FoundExercise[], labs: readonly string[]): Promise<Handout[]> {
  return [...exercises.map(exerciseHandout), ...(await Promise.all([...new Set(labs)].map(labHandout)))];
}

/** Returns the handouts of the graded exercises, and all others for which a student has an answer. */
export async function submittedHandouts(
  students: readonly Student[],
  graded: readonly FoundExercise[],
  all: readonly FoundExercise[],
): Promise<Handout[]> {
  const routes = answeredRoutes(students, []);
  const known = await namedHandouts(
    all.filter((found) => graded.includes(found) || routes.includes(found.exercise.id)),
    labsWithQuestions().filter((lab) => routes.includes(`lab/${lab}`)),
  );
  // A teacher's own exercise is unknown without --exercises, but its answers have their questions.
  const unknown = answeredRoutes(students, known).map((route) => ({ route, title: printable(route), questions: [] }));
  return [...known, ...unknown];
}

/** Writes the marking sheet and each student's text, and says what they lack. */
export function gatherWritten(
  output: TextOutput,
  folder: string,
  students: readonly Student[],
  handouts: readonly Handout[],
): void {
  // In a template repository, students run this command too.
  const shown = showsSolutions() ? handouts : handouts.map(withoutModelAnswers);
  const sheet = writeMarkingSheet(folder, students, shown);
  printSheet(output, folder, sheet);
  for (const [name, namesakes] of Map.groupBy(students, personalName)) {
    if (name === '' || namesakes.length < 2) continue;
    const submissions = listed(namesakes.map((student) => printable(student.name)));
    paragraph(
      output,
      `${submissions} have the same name, ${name}. If one is a resubmission, remove the other.`,
      'yellow',
    );
  }
  const texts = writeWrittenAnswers(folder, students, handouts);
  if (texts !== null) output.line(`Predictions and explanations by student: ${toCaller(texts)}`);
  const others = answeredRoutes(students, handouts).map((route) => printable(route).replace(/^lab\//, 'lab:'));
  if (others.length > 0)
    paragraph(output, `There are also answers for ${listed(others)}. Name those that you want to mark.`);
  printDocuments(output, students, sheet);
  const unreadable = students.flatMap(unreadableFiles);
  if (unreadable.length > 0) paragraph(output, 'Written answers may be missing:', 'yellow');
  for (const sentence of unreadable) paragraph(output, printable(sentence), 'yellow');
}

/** Leaves out the files whose rows all have a mark. */
function printDocuments(output: TextOutput, students: readonly Student[], { rows }: WrittenSheet): void {
  const fileRows = rows.filter(({ status }) => status === 'see file');
  const byStudent = Map.groupBy(fileRows, ({ student }) => student);
  const documents = students
    .filter(({ name }) => byStudent.get(name)?.some(needsMark) ?? true)
    .flatMap(answerDocuments);
  if (documents.length === 0) return;
  paragraph(
    output,
    'These files may have written answers. Read them, and mark the rows with the status "see file":',
    'yellow',
  );
  for (const { origin } of documents) output.line(`  ${printable(origin)}`);
}

function withoutModelAnswers(handout: Handout): Handout {
  return { ...handout, questions: handout.questions.map((question) => ({ ...question, modelAnswer: '' })) };
}

function printSheet(output: TextOutput, folder: string, sheet: WrittenSheet): void {
  const { rows, unmatched } = sheet;
  const warn = (text: string): void => paragraph(output, printable(text), 'yellow');
  output.line(`Marking sheet: ${toCaller(sheet.pagePath)}`);
  if (sheet.isEarlierUnreadable)
    warn(
      'No marks were kept, because the earlier sheet is not valid CSV or lacks its column headings. Repair it, save it as marking.csv in UTF-8, and grade again.',
    );
  const kept = rows.filter(({ mark }) => mark !== '').length;
  if (kept > 0) output.line(`Kept ${counted(kept, 'mark')}. Totals: ${toCaller(sheet.totalsPath)}`);
  const unmarked = markTotals(rows).reduce((sum, total) => sum + total.unmarked, 0);
  if (unmarked > 0)
    paragraph(
      output,
      `Mark ${counted(unmarked, 'answer')} in marking.csv. To keep the marks and add them up, grade again with --out ${shellWord(toCaller(folder))}`,
    );
  const changed = new Set(rows.filter(({ review }) => review !== '').map(({ student }) => student));
  if (changed.size > 0)
    warn(`Answers of ${listed([...changed])} have changed. They are flagged in the column "review".`);
  const invalid = rows.filter(hasInvalidMark);
  if (invalid.length > 0) {
    const [{ mark, student, handout, number }] = invalid;
    warn(
      `The totals leave out ${counted(invalid.length, 'non-numeric mark')}, such as "${mark}" for ${student} in ${handout}, ${number}.`,
    );
  }
  if (unmatched.length > 0)
    warn(
      `The totals leave out ${counted(unmatched.length, 'earlier row')} at the end of marking.csv. Such a row is a duplicate, or its answer is not in this run.`,
    );
}

function answeredRoutes(students: readonly Student[], except: readonly Handout[]): string[] {
  const routes = new Set(students.flatMap(writtenAnswers).map(({ route }) => route));
  for (const { route } of except) routes.delete(route);
  return [...routes].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}
