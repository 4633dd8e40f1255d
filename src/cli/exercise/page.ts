/** `npm run exercise -- page FILE.html`: writes the course as one web page. */
import { isOfCourse } from '../../course/handed-out.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted, listed } from '../../io/counted.ts';
import { backupsOf, originOf } from '../../io/earlier-file.ts';
import { PAGE } from '../../io/file-formats.ts';
import { writePage } from '../../io/write-page.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { OWN_SOLUTIONS_FLAG, PUBLIC_SOLUTIONS } from './assignment.ts';
import { EXERCISES_FLAG } from './choose.ts';
import { pageContents } from './page-contents.ts';
import { showsSolutions } from './starter-repository.ts';

const FLAGS = {
  'no-solutions': { type: 'boolean', what: "leave out the solutions and answers of crosscore's exercises and labs" },
  'own-solutions': { ...OWN_SOLUTIONS_FLAG, what: `${OWN_SOLUTIONS_FLAG.what}, and the answers in their handouts` },
  exercises: EXERCISES_FLAG,
} as const satisfies Flags;

export const page = {
  summary: 'write the course as one web page',
  usage: 'page FILE.html [EXERCISE…] [lab:NAME…] [lesson:NUMBER…] [flags]',
  flags: FLAGS,
  examples: ['page course.html', 'page week-1.html lesson:1 6.1 lab:ladder 0.2 --no-solutions'],
  notes: [
    'The page has the handouts, an editor and the graders, and works offline. Unless you name its contents, it has all exercises, the lessons, and the labs with recorded results.',
    `Students download their answers as a zip file for ${commandLine('exercise', 'grade')}, which also runs the stages that need Node.js.`,
  ],
  run,
};

async function run(args: Arguments): Promise<number> {
  const [typed, ...words] = args.words;
  if (!/\.html?$/i.test(typed ?? ''))
    throw new UsageError(`Name the HTML file to write, as in ${commandLine('exercise', page.examples[0])}.`);
  const path = fromCaller(typed);
  rejectEarlierPages(path);
  const isWhole = words.length === 0;
  const { exercises, labs, lessons } = await pageContents(words, args);
  // The other subcommands start faster without these.
  const { browserCourse } = await import('../../course/browser/write/course-page.ts');
  const { recordedRuns } = await import('./recorded-runs.ts');
  const records = await Promise.all(labs.map(recordedRuns));
  const solutions = { ofCourse: !args.has('no-solutions') && showsSolutions(), ofTeacher: args.has('own-solutions') };
  const { text, omitted } = await browserCourse({ exercises, records, lessons, isWhole, solutions });
  writePage(path, text);

  const output = new Output(false, new AbortController());
  const size = `${(Buffer.byteLength(text) / 1e6).toFixed(1)} MB`;
  const counts = Object.entries({ lesson: lessons.length, lab: records.length, exercise: exercises.length });
  const parts = counts.filter(([, count]) => count > 0).map(([kind, count]) => counted(count, kind));
  const hasPublic = records.length > 0 || exercises.some(isOfCourse);
  const contents = hasPublic ? `${listed(parts)}, ${solutions.ofCourse ? 'with' : 'without'} solutions` : listed(parts);
  paragraph(
    output,
    `Wrote ${toCaller(path)}: ${contents}, ${size}. Open it in a browser, or put it on any web server.`,
  );
  if (!exercises.every(isOfCourse))
    paragraph(
      output,
      `It ${solutions.ofTeacher ? 'includes' : 'leaves out'} the solutions and answers of your own exercises.`,
    );
  for (const { id, addresses } of omitted) {
    const advice =
      "To hand out a file of the exercise's folder, add it to `files` in exercise.ts and use a Markdown link. The solution needs --own-solutions. An image must be a local file.";
    paragraph(
      output,
      `The page leaves out what the handout of ${id} refers to: ${listed(addresses)}. ${advice}`,
      'yellow',
    );
  }
  paragraph(output, `To grade what students download from it: ${commandLine('exercise', 'grade DIR')}`);
  if (hasPublic && !solutions.ofCourse) paragraph(output, PUBLIC_SOLUTIONS);
  await output.flush();
  return EXIT.done;
}

/** The page's folder is published, so a backup there would hand out the solutions that an earlier page has. */
function rejectEarlierPages(path: string): void {
  if (originOf(path, PAGE) === 'unknown')
    throw new UsageError(
      `${toCaller(path)} has been edited, or is from an older release, and may contain solutions. Delete it or move it out of the folder that you publish, and run the command again.`,
    );
  const backups = backupsOf(path).map(toCaller);
  if (backups.length > 0)
    throw new UsageError(
      `A backup of an earlier page may contain solutions. Delete ${listed(backups)} from the folder that you publish, and run the command again.`,
    );
}
