/** What a lab's handout says after each round of questions. */
import { readFileSync } from 'node:fs';
import { answerIndex } from '../../scripts/sync/answer-keys.ts';
import { type AskedRound, questionsOf } from '../../src/course/predict/find.ts';

export interface HandoutRound extends AskedRound {
  /** The sentences of its **Look** paragraph. */
  readonly look: readonly string[];
  /** The later sentences, up to the next round's **Look**, that name a table, a chart or a map. */
  readonly mentions: readonly string[];
  /** For each of `asked`, what *Why* has in bold; empty if nothing. */
  readonly answers: readonly string[];
}

export async function handoutRounds(lab: string): Promise<HandoutRound[]> {
  const { handout, rounds } = await questionsOf(lab);
  const [, ...rests] = readFileSync(handout, 'utf8').replaceAll('\r\n', '\n').split('**Look**');
  return rounds.map((round, at) => {
    const [look, ...why] = rests[at].split('</details>')[0].split('\n\n');
    const answers = round.asked.map(({ question }, nth) => {
      const position = round.asked.slice(0, nth).filter((one) => one.question.number === question.number).length;
      const parts = round.asked
        .filter((one) => one.question.number === question.number)
        .map((one) => one.prediction.part);
      return answerIn(why.join('\n'), question.number, parts, position);
    });
    const later = rests[at].split('\n\n').slice(1).flatMap(sentencesOf);
    const mentions = later.filter((sentence) => /\b(?:table|chart|map)s?,? \*[A-Z]/.test(sentence));
    return { ...round, look: sentencesOf(look), mentions, answers };
  });
}

/** `4. **ticket: 3 %; futex: 85 %.**` names the parts of a question, or has them in order under other labels. A remark in parentheses may follow an answer. */
function answerIn(why: string, number: number, parts: readonly (string | undefined)[], position: number): string {
  const [, bold = ''] = new RegExp(`^${number}\\. \\*\\*([^*]+)\\.\\*\\*`, 'm').exec(why) ?? [];
  const answers = inOneLine(bold).split('; ');
  const index = answerIndex(answers, parts, position);
  return index === undefined ? '' : answers[index].split(': ').at(-1)!.split(' (')[0];
}

function sentencesOf(paragraph: string): string[] {
  return inOneLine(paragraph).split(/(?<=[.?]) /);
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}
