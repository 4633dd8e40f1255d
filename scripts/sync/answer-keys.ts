/** The figures in the handouts' model answers: the range that `predict` measures over the gallery's real machines. */

import { readFileSync } from 'node:fs';
import { readRealRuns } from '../../src/cli/lab/gallery.ts';
import { type Asked, labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { judge } from '../../src/course/predict/judge.ts';
import { timeText } from '../../src/course/predict/time-units.ts';
import type { Registry } from '../../src/kernel/registry.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { LOWER_BOUND_MARK } from '../../src/lab/conclude/overview-values.ts';
import type { NumberAsked, Prediction } from '../../src/lab/conclude/predictions.ts';
import { findLab } from '../../src/lab/find.ts';
import { withOwn } from '../../src/lab/plan/own-registry.ts';
import { atDistance, atOneDistance, roundTripsOf } from '../../src/results/values/trials-at-distance.ts';

/** These answers follow from a calculation, which the handout shows. */
const CALCULATED = ['pinning 1', 'replication 2', 'replication 3', 'tail 1', 'tail 4'];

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

/** Returns each lab's handout with current keys. A key that no run measures stays as it was written. */
export function handoutFiles(registry: Registry): Promise<[path: string, text: string][]> {
  return Promise.all(
    labsWithQuestions().map(async (lab): Promise<[string, string]> => {
      const { handout, rounds } = await questionsOf(lab);
      const measured = rounds
        .flatMap(({ asked }) => asked)
        .filter(({ question }) => !CALCULATED.includes(`${lab} ${question.number}`));
      const runs = await galleryFindings(lab, registry);
      return [`labs/${lab}/README.md`, withKeys(readFileSync(handout, 'utf8'), measured, runs)];
    }),
  );
}

/** Returns every real run of a lab, once for each distance that its CPUs had. */
export async function galleryFindings(lab: string, registry: Registry): Promise<Findings[]> {
  const subjects = withOwn(await findLab(lab), registry).subjects.map(({ spec }) => spec);
  const records = readRealRuns(lab).flatMap((record) => {
    const roundTripsNs = roundTripsOf(record);
    return roundTripsNs.length < 2 ? atOneDistance(record) : roundTripsNs.map((ns) => atDistance(record, ns));
  });
  return records.map((record) => new Findings(record, subjects));
}

export function withKeys(markdown: string, asked: readonly Asked[], runs: readonly Findings[]): string {
  return markdown.replaceAll(KEY, (_, number: string, key: string) => {
    const own = asked.filter(({ question }) => question.number === Number(number));
    const parts = own.map(({ prediction }) => prediction.part);
    const answers = key.split(/;\s+/);
    for (const [position, { prediction }] of own.entries()) {
      const index = answerIndex(answers, parts, position);
      const range = isNumeric(prediction) ? rangeText(prediction, runs) : undefined;
      if (index === undefined || range === undefined) continue;
      answers[index] = answers[index].split(': ').with(-1, range).join(': ');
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

function rangeText({ asks, of, times = 1, lacks }: NumberAsked, runs: readonly Findings[]): string | undefined {
  const figures = runs
    .filter((found) => !lacks?.(found))
    .flatMap((found) => judge(found, of, {}).figure ?? [])
    .sort((a, b) => a.estimate - b.estimate);
  if (figures.length === 0) return undefined;
  const [low, high] = [figures[0], figures[figures.length - 1]].map(({ estimate, isLowerBound }) => {
    const text = FORMATS[asks](estimate * times);
    return isLowerBound ? `${LOWER_BOUND_MARK} ${text}` : text;
  });
  return low === high ? low : `${low} to ${high}`;
}

function changeText(speedup: number): string {
  const factor = rounded(Math.max(speedup, 1 / speedup));
  return factor === '1' ? 'equal' : `${factor}x ${speedup > 1 ? 'faster' : 'slower'}`;
}

function rounded(value: number): string {
  return value.toLocaleString('en-GB', { maximumSignificantDigits: 2 });
}
