/** A student's name, predictions and explanations, as a text to mark. */
import { printable } from '../../io/text-width.ts';
import { byLabel, type Written, type WrittenAnswer } from '../written-answers.ts';
import type { Student } from './class-files.ts';
import { type Handout, questionIndex } from './handout-questions.ts';
import { cannotRead, printableText } from './student-text.ts';

const DAMAGED = 'This file is damaged, so its written answers are missing. Ask for it again.';

/** Returns `null` if the student has written nothing. Of several downloads, each has its section. */
export function writtenText({ name, files }: Student, handouts: readonly Handout[]): string | null {
  const sections = files.flatMap(({ origin, written, fault }) => {
    if (fault) return ['', printable(cannotRead(origin, fault))];
    if (written === undefined || (written?.name === '' && written.answers.length === 0)) return [];
    return ['', `From: ${printable(origin)}`, ...(written === null ? [DAMAGED] : linesOf(written, handouts))];
  });
  return sections.length === 0 ? null : `${[`Student: ${printable(name)}`, ...sections].join('\n')}\n`;
}

function linesOf({ name, answers }: Written, handouts: readonly Handout[]): string[] {
  const assigned = handouts.flatMap((handout) => inHandoutOrder(answers, handout));
  const entries = assigned.flatMap(({ route, label, question, answer }) => [
    '',
    printable(`[${route}] ${label}: ${question}`),
    // Indented, so that an answer cannot pass for a heading.
    ...printableText(answer)
      .trim()
      .split('\n')
      .map((line) => `    ${line}`),
  ]);
  return [`Name: ${printable(name) || '(not given)'}`, ...entries];
}

function inHandoutOrder(answers: readonly WrittenAnswer[], handout: Handout): WrittenAnswer[] {
  return answers
    .filter(({ route }) => route === handout.route)
    .sort((a, b) => questionIndex(handout, a) - questionIndex(handout, b) || byLabel(a, b));
}
