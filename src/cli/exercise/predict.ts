/** `npm run exercise -- predict LAB`: asks the questions of a lab's handout before the run, and marks the answers after it. */

import { join } from 'node:path';
import { Answers } from '../../course/predict/answers.ts';
import { type LabQuestions, labsWithQuestions, questionsOf } from '../../course/predict/find.ts';
import { resultsAfter } from '../../course/predict/results.ts';
import { Runs } from '../../course/predict/runs.ts';
import { commandLine } from '../../io/command-line.ts';
import { UnreadableFile } from '../../io/user-file.ts';
import { discover } from '../../kernel/registry.ts';
import { findLab } from '../../lab/find.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import { type Arguments, type Flags, knownName } from '../terminal/arguments.ts';
import { toCaller, WORK_FOLDER } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { askRound } from './predict-ask.ts';
import { type MarkOutput, markAnswers, summaryOf } from './predict-mark.ts';
import { TypedLines } from './typed-lines.ts';

const FLAGS = {
  again: { type: 'boolean', what: 'ask all questions again; old answers are kept' },
  json: { type: 'boolean', what: 'print the grades as NDJSON on stdout, everything else on stderr' },
} as const satisfies Flags;

const NOTES = [
  'It asks the questions of the handout. Run the lab, then this command again. Enter skips a question. A reason may follow an answer: 4x, because …',
  "Each answer is graded against the newest run in reports/ that started after you answered and can decide it; real runs come before simulated ones. A number is compared with the run's estimate. A ranking is wrong only if the lab would call the reverse order clear. A run on a busy machine decides nothing.",
  'Answers are in workspace/predictions.ndjson, each with its time.',
];

const ANSWERS = join('workspace', 'predictions.ndjson');

export const predict = {
  summary: 'predict what a lab will measure',
  usage: 'predict LAB [flags]',
  flags: FLAGS,
  examples: ['predict ringbuf'],
  notes: NOTES,
  run,
};

async function run(args: Arguments): Promise<number> {
  const labs = labsWithQuestions();
  const [typed, ...more] = args.words;
  if (typed === undefined || more.length > 0)
    throw new UsageError(`Name exactly one lab after predict: ${labs.join(', ')}.`);
  const questions = await questionsOf(knownName('lab after predict', typed, labs));
  const output = new Output(args.has('json'), new AbortController());
  const lines = new TypedLines(args.has('json') ? process.stderr : process.stdout);
  try {
    return await askAndMark(output, lines, questions, { again: args.has('again'), folder: WORK_FOLDER });
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new UsageError(`Expected your answers in ${ANSWERS}, found ${error.message}: move it to another folder.`);
  } finally {
    lines.close();
    await output.flush();
  }
}

/** Marks the rounds that a run has followed, and asks the next one. @param folder - has `workspace/` and `reports/`. */
export async function askAndMark(
  output: MarkOutput,
  lines: Pick<TypedLines, 'next' | 'interrupted'>,
  { lab, handout, rounds, retired }: LabQuestions,
  { again, folder }: { readonly again: boolean; readonly folder: string },
): Promise<number> {
  const answers = new Answers(join(folder, ANSWERS), lab);
  const repeat = commandLine('exercise', `predict ${lab}`);
  for (const [at, round] of rounds.entries()) {
    const questions = again ? round.asked : answers.withRetired(round.asked, retired);
    const open = questions.filter((one) => again || !answers.find(one));
    if (open.length > 0 && !(await askRound(output, lines, round, open, answers))) {
      output.line();
      output.line(`Your answers are kept. Go on with ${repeat}`);
      return lines.interrupted ? EXIT.interrupted : EXIT.done;
    }
    const given = questions.flatMap((asked) => {
      const answer = answers.find(asked);
      return answer ? [{ asked, answer }] : [];
    });
    const last = given.reduce((time, { answer }) => (answer.answeredAt > time ? answer.answeredAt : time), '');
    const results = [...resultsAfter(join(folder, 'reports', lab), last)];
    if (results.length > 0) {
      const subjects = withOwn(await findLab(lab), await discover()).subjects.map(({ spec }) => spec);
      const verdicts = markAnswers(output, given, new Runs(results, subjects));
      output.line(`${summaryOf(verdicts)} Why: ${toCaller(handout)}`);
      output.line();
    } else if (rounds[at + 1]?.command !== round.command) {
      output.line(`Now run:  ${round.command}`);
      output.line(`Then:     ${repeat}`);
      return EXIT.done;
    }
  }
  return EXIT.done;
}
