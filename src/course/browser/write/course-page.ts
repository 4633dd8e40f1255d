/** Writes the course as one HTML file, which needs neither Node.js nor a network. */

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { playData } from '../../../check/play/write/play-data.ts';
import { renderDocument } from '../../../io/html/document.ts';
import { type Html, html } from '../../../io/html/html.ts';
import { hashSource, pageStyle } from '../../../io/html/page-assets.ts';
import { inlineSafe } from '../../../io/html/page-script.ts';
import { PROJECT } from '../../../io/paths.mjs';
import { readText } from '../../../io/user-file.ts';
import { chartLibraries } from '../../../report/page/chart-scripts.ts';
import { inSuggestedOrder, isOnCorePath } from '../../core-path.ts';
import { exerciseFolders, type FoundExercise } from '../../find.ts';
import { listedFiles } from '../../grader-files.ts';
import { isOfCourse } from '../../handed-out.ts';
import { MAX_SECONDS } from '../../judge.ts';
import { type Lesson, lessonPrograms } from '../../lessons.ts';
import { SHEETS } from '../../page.ts';
import { labsWithQuestions, questionsOf } from '../../predict/find.ts';
import { type FoundPuzzle, plannedOf } from '../../puzzle.ts';
import { solvedStub } from '../../stub.ts';
import type { CourseData, PageExercise, PageLab, PageLesson, PagePuzzles } from '../data.ts';
import { BROWSER, bundle, quoted, type Sources } from './bundle.ts';
import { graderScript, hasSolution, type Solutions, sourcesFor, stubFor } from './grader-script.ts';
import { Handouts } from './handouts.ts';
import { licences } from './licences.ts';
import type { RecordedRuns } from './recorded-figures.ts';
import { recordedLab } from './recorded-lab.ts';

const SYLLABUS = join(PROJECT, 'labs/README.md');
/** In a lesson's Markdown, this block says how to get the page. */
const SCHEDULER = /<!-- scheduler -->.*?<!-- \/scheduler -->/s;
/** The sentence that replaces a section's paragraphs when the lesson is projected. */
const SLIDE = /^<!-- slide: (.+) -->$/gm;
const TERM = /^<!-- term: (.+?): (.+) -->$/gm;
const CONTROLS = `<p class="controls">On this page, your file is in the editor. <strong>Run</strong> grades it and
shows the report below it, in place of the file after <code>Page:</code>. <strong>Hint</strong> does what <code>--hint</code> does. Other commands and flags, and lines such as <code>Replay</code>,
need crosscore on Node.js. <strong>Download answers</strong> gives you the folder <code>workspace</code> for them.</p>`;
const PUZZLE_CONTROLS = `<p class="controls">On this page, you need no commands. Play in the scheduler, which writes each answer into your
file, so there is no link to copy. <strong>Run</strong> grades that file and shows the report below it.</p>`;

export interface Course {
  readonly exercises: readonly FoundExercise[];
  /** The recorded runs of each lab in the page. */
  readonly records: readonly RecordedRuns[];
  readonly lessons: readonly Lesson[];
  /** Otherwise the page is an assignment, without the course's outline. */
  readonly isWhole: boolean;
  readonly solutions: Solutions;
}

export interface CoursePage {
  readonly text: string;
  /** The links and images in a teacher's own handouts that the page lacks. */
  readonly omitted: readonly Omission[];
}

interface Omission {
  readonly id: string;
  readonly addresses: readonly string[];
}

/** @throws ContractError if solutions are off, but a grader needs one. */
export async function browserCourse(course: Course): Promise<CoursePage> {
  const { solutions } = course;
  const exercises = inSuggestedOrder(course.exercises, ({ exercise }) => exercise.id);
  const sources = sourcesFor(exercises, solutions);
  const pageBundle = (entry: string) => bundle(entry, sources, { minify: true });
  const bundles = await Promise.all([
    graderScript(exercises, sources, solutions),
    pageBundle(`import ${quoted(BROWSER, 'page/main.ts')};`),
    pageBundle(`import ${quoted(BROWSER, 'frames/sandbox.ts')};`),
    pageBundle(schedulerEntry(exercises, course.lessons)),
  ]);
  const [main, sandbox, scheduler] = bundles.slice(1).map(({ script }) => inlineSafe(script));
  const { documents, omitted, ...handouts } = await handoutsOf({ ...course, exercises }, sources);
  const schedulerSheets = [join(PROJECT, 'src/check/play/page/page.css'), join(BROWSER, 'frames/scheduler.css')];
  const schedulerStyle = [pageStyle(), ...schedulerSheets.map((path) => readFileSync(path, 'utf8'))].join('\n');
  const data: CourseData = {
    ...handouts,
    fileNames: fileNamesById(exercises),
    documents: [...documents, licences(bundles.flatMap(({ inputs }) => inputs))],
    opening: course.isWhole ? undefined : handouts.lessons.at(0)?.route,
    maxSeconds: MAX_SECONDS.default,
    frames: { sandbox, scheduler, schedulerStyle },
  };
  const scripts = [...chartLibraries(), main];
  const body = html`<div id="crosscore-course"><p class="notice">Loading the course. It needs JavaScript and a browser of 2025 or later.</p></div>
${packed('course', JSON.stringify(data))}
${packed('grader', bundles[0].script)}`;
  const text = renderDocument({
    title: 'crosscore course',
    sheets: [...SHEETS, new URL('../page/page.css', import.meta.url), new URL('../page/lesson.css', import.meta.url)],
    body,
    scripts,
    policy: policyFor([...scripts, sandbox, scheduler]),
  });
  return { text, omitted };
}

/**
 * Frames and workers inherit it, and it allows no address on a network. The model checker compiles with `Function`, the
 * learner's module is a blob, and CodeMirror adds its own styles.
 */
function policyFor(scripts: readonly string[]): string {
  const code = `script-src ${scripts.map(hashSource).join(' ')} 'unsafe-eval' blob:; worker-src blob:`;
  return `default-src 'none'; ${code}; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'`;
}

function fileNamesById(exercises: readonly FoundExercise[]): Record<string, string> {
  const names = [...exerciseFolders(), ...exercises.map(({ folder }) => folder)].map((folder) => basename(folder));
  return Object.fromEntries(names.map((name) => [name.split('-')[0], name]));
}

function packed(id: string, text: string): Html {
  return html`<script type="application/gzip" id="${id}">${gzipSync(text, { level: 9 }).toString('base64')}</script>`;
}

/** Puzzles have functions, so they are bundled, by their names. */
function schedulerEntry(exercises: readonly FoundExercise[], lessons: readonly Lesson[]): string {
  const puzzles = exercises.flatMap(({ exercise: { id, puzzles = [] } }) =>
    puzzles.map(({ name, path }) => ({ key: `${id}/${name}`, path })),
  );
  const programs = lessons.flatMap((lesson) =>
    lesson.programPath === null ? [] : { key: routeOf(lesson), path: lesson.programPath },
  );
  return `import { start } from ${quoted(BROWSER, 'frames/scheduler.ts')};
${puzzles.map(({ path }, at) => `import puzzle${at} from ${quoted(path)};`).join('\n')}
${programs.map(({ path }, at) => `import lesson${at} from ${quoted(path)};`).join('\n')}
start(
  { ${puzzles.map(({ key }, at) => `${JSON.stringify(key)}: puzzle${at}`)} },
  { ${programs.map(({ key }, at) => `${JSON.stringify(key)}: lesson${at}`)} },
);`;
}

async function handoutsOf(
  { exercises, records, lessons, isWhole, solutions }: Course,
  sources: Sources,
): Promise<Pick<CourseData, 'exercises' | 'labs' | 'lessons' | 'documents'> & Pick<CoursePage, 'omitted'>> {
  const recorded = labsWithQuestions().flatMap((lab) => records.find(({ real }) => real.lab.name === lab) ?? []);
  const questions = await Promise.all(recorded.map(({ real }) => questionsOf(real.lab.name)));
  const routes = new Map([
    ...exercises.map(({ handout, exercise }) => [handout, exercise.id] as const),
    ...questions.map(({ handout, lab }) => [handout, `lab/${lab}`] as const),
    ...lessons.map((lesson) => [lesson.path, routeOf(lesson)] as const),
    ...(isWhole ? [[SYLLABUS, 'about'] as const] : []),
  ]);
  const handouts = new Handouts(routes);
  // Labs come first: without solutions, only they add algorithms, which other handouts may then link to.
  const labs: PageLab[] = [];
  for (const [at, record] of recorded.entries())
    labs.push(await recordedLab(questions[at], record, handouts, solutions.ofCourse));
  const shown = exercises.map((found) => pageExercise(found, handouts, sources, hasSolution(found, solutions)));
  const options = { hasSolutions: solutions.ofCourse, linksSources: 'none' } as const;
  const about = isWhole && { ...handouts.handout(SYLLABUS, readFileSync(SYLLABUS, 'utf8'), options), isListed: true };
  const pageLessons = await Promise.all(lessons.map((lesson) => pageLesson(lesson, handouts)));
  const documents = [...(about ? [about] : []), ...handouts.linkedDocuments()];
  const omitted = exercises
    .filter((found) => !isOfCourse(found) && handouts.omitted.has(found.handout))
    .map(({ exercise, handout }) => ({ id: exercise.id, addresses: [...(handouts.omitted.get(handout) ?? [])] }));
  return { exercises: shown, labs, lessons: pageLessons, documents, omitted };
}

function routeOf({ number }: Lesson): string {
  return `lesson/${number}`;
}

/** A lesson solves no exercise, so it is the same with and without solutions. */
async function pageLesson(lesson: Lesson, handouts: Handouts): Promise<PageLesson> {
  const markdown = readFileSync(lesson.path, 'utf8')
    .replace(SCHEDULER, '<div class="scheduler"></div>')
    .replaceAll(SLIDE, '<div class="takeaway">\n\n$1\n\n</div>\n')
    .replaceAll(TERM, '<div class="definition">\n\n**$1:** $2\n\n</div>\n');
  const document = handouts.handout(lesson.path, markdown, { hasSolutions: true, linksSources: 'none' });
  if (lesson.programPath === null) return { ...document, programs: null };
  return { ...document, programs: compiled(await lessonPrograms(lesson), `lesson ${lesson.number}`, 'Program') };
}

function pageExercise(found: FoundExercise, handouts: Handouts, sources: Sources, hasSolutions: boolean): PageExercise {
  const { exercise, name, folder, handout, solution } = found;
  const { id, title, task, minutes, hints, rungs, parts, puzzles } = exercise;
  const controls = puzzles ? PUZZLE_CONTROLS : CONTROLS;
  const linksSources = hasSolutions ? 'all' : 'no-algorithms';
  const options = { hasSolutions, linksSources, files: listedFiles(found), controls } as const;
  return {
    ...handouts.handout(handout, readText(handout), options),
    id,
    title,
    task,
    minutes,
    hints,
    name,
    folder: sources.virtualPath(folder) as string,
    isCore: isOnCorePath(exercise),
    rungs: rungs.map(({ name, property, budget = {}, needs }) => ({ name, property, budget, ...(needs && { needs }) })),
    ...(parts && { parts }),
    stub: stubFor(found),
    solution: hasSolutions ? solvedStub({ path: solution, text: readFileSync(solution, 'utf8') }, null) : null,
    puzzles: puzzlesOf(found, hasSolutions),
  };
}

function puzzlesOf(
  { exercise: { id, title, puzzles } }: FoundExercise,
  showsSolutions: boolean,
): PageExercise['puzzles'] {
  if (!puzzles) return null;
  const { names, written } = compiled(puzzles, id, title);
  return { names, written: { ...written, data: { ...written.data, exercise: { showsSolutions } } } };
}

function compiled(puzzles: readonly FoundPuzzle[], name: string, title: string): PagePuzzles {
  const plans = puzzles.map((puzzle, index) => ({ planned: plannedOf(puzzle), index }));
  return { names: puzzles.map((puzzle) => puzzle.name), written: playData({ spec: { name, title } }, plans) };
}
