/** The figures in the handouts' model answers: what `predict` measures in the reference machine's run, or else in the simulated one. */

import { readFileSync } from 'node:fs';
import { recordedRuns } from '../../src/cli/exercise/recorded-runs.ts';
import { hasLabRun } from '../../src/cli/lab/gallery.ts';
import { findingsIn } from '../../src/course/browser/write/recorded-figures.ts';
import { type Asked, labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { judge } from '../../src/course/predict/judge.ts';
import { timeText } from '../../src/course/predict/time-units.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { LOWER_BOUND_MARK } from '../../src/lab/conclude/overview-values.ts';
import type { NumberAsked, Prediction } from '../../src/lab/conclude/predictions.ts';

/** These answers follow from a calculation, which the handout shows. */
const CALCULATED = ['replication 2', 'replication 3', 'tail 1', 'tail 4'];

/** Matches the bold key that opens an answer, such as `4. **ticket: 3; futex: 85.**`. */
const KEY = /^(\d+)\. \*\*([^*]+)\.\*\*/gm;

const FORMATS: Readonly<Record<NumberAsked['asks'], (value: number) => string>> = {
  factor: (value) => `${rounded(value)}x`,
  change: changeText,
  time: (ns) => timeText(ns, rounded),
  'of 100': (share) => rounded(100 * share),
  bytes: (bytes) => `${bytes} bytes`,
  number: rounded,
};

/** Returns each lab's handout with current keys. A key that the run does not measure stays as it was written. */
export function handoutFiles(): Promise<[path: string, text: string][]> {
  return Promise.all(
    labsWithQuestions()
      .filter((lab) => hasLabRun(lab, 'real'))
      .map(async (lab): Promise<[string, string]> => {
        const { handout, rounds } = await questionsOf(lab);
        const measured = rounds
          .flatMap(({ asked }) => asked)
          .filter(({ question }) => !CALCULATED.includes(`${lab} ${question.number}`));
        const { real, simulated } = await recordedRuns(lab);
        const found = await Promise.all([real, simulated].flatMap((run) => (run ? findingsIn(run) : [])));
        return [`labs/${lab}/README.md`, withKeys(readFileSync(handout, 'utf8'), measured, ...found)];
      }),
  );
}

/** Each key comes from the first run whose machine has what the question needs. */
export function withKeys(markdown: string, asked: readonly Asked[], ...runs: readonly Findings[]): string {
  return markdown.replaceAll(KEY, (_, number: string, key: string) => {
    const own = asked.filter(({ question }) => question.number === Number(number));
    const parts = own.map(({ prediction }) => prediction.part);
    const answers = key.split(/;\s+/);
    for (const [position, { prediction }] of own.entries()) {
      const index = answerIndex(answers, parts, position);
      const found = runs.find((run) => !prediction.lacks?.(run));
      const value = found && isNumeric(prediction) ? measuredText(prediction, found) : undefined;
      if (index === undefined || value === undefined) continue;
      answers[index] = answers[index].split(': ').with(-1, value).join(': ');
    }
    return `${number}. **${answers.join('; ')}.**`;
  });
}

/** Finds the answer to one part of a question. A key names the parts, or has them in order under other labels. */
export function answerIndex(
  answers: readonly string[],
  parts: readonly (string | undefined)[],
  position: number,
): number | undefined {
  const labelled = parts.map((part) => answers.findIndex((answer) => answer.startsWith(`${part}: `)));
  if (labelled[position] >= 0) return labelled[position];
  // A part that the handout leaves out must not take the answer of another.
  return position < answers.length && !labelled.includes(position) ? position : undefined;
}

export function isNumeric(prediction: Prediction): prediction is NumberAsked {
  return prediction.asks in FORMATS;
}

function measuredText({ asks, of, times = 1 }: NumberAsked, found: Findings): string | undefined {
  const { figure } = judge(found, of, {});
  if (figure === undefined) return undefined;
  const text = FORMATS[asks](figure.estimate * times);
  return figure.isLowerBound ? `${LOWER_BOUND_MARK} ${text}` : text;
}

function changeText(speedup: number): string {
  const factor = rounded(Math.max(speedup, 1 / speedup));
  return factor === '1' ? 'equal' : `${factor}x ${speedup > 1 ? 'faster' : 'slower'}`;
}

function rounded(value: number): string {
  return value.toLocaleString('en-GB', { maximumSignificantDigits: 2 });
}
