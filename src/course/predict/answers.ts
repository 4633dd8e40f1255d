/** A learner's predictions: one JSON text per line, the newest last. Lines are only added, so old answers stay. */
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { decodeText, readUserFile } from '../../io/user-file.ts';
import { updateFile } from '../../io/write.ts';
import type { Asked } from './find.ts';
import { formOf } from './form.ts';
import { currentWording } from './reworded.ts';

const answer = z.object({
  lab: z.string(),
  /** As it was asked. A question with another text is another question, unless reworded.ts lists it. */
  question: z.string(),
  /** Which of several answers to the question; empty where there is one. */
  part: z.string(),
  /** As it was typed; empty: skipped. */
  answer: z.string(),
  answeredAt: z.iso.datetime(),
});

export type Answer = Readonly<z.infer<typeof answer>>;

export class Answers {
  readonly #path: string;
  readonly #lab: string;

  constructor(path: string, lab: string) {
    this.#path = path;
    this.#lab = lab;
  }

  /** The last one that this version can read. */
  find({ question, prediction }: Asked): Answer | undefined {
    const { part = '' } = prediction;
    const form = formOf(prediction);
    return answersIn(this.#text())
      .filter((one) => one.lab === this.#lab && currentWording(one.question) === question.text && one.part === part)
      .findLast(({ answer }) => answer === '' || form.read(answer) !== null);
  }

  /** Returns the questions of a round, with a retired one in place of its successor if only the retired one has an answer. */
  withRetired(asked: readonly Asked[], retired: readonly Asked[]): Asked[] {
    return [...Map.groupBy(asked, ({ question }) => question.number)].flatMap(([number, current]) => {
      const answered = retired.filter((old) => old.question.number === number && this.find(old));
      return answered.length > 0 && !current.some((part) => this.find(part)) ? answered : current;
    });
  }

  add({ question, prediction: { part = '' } }: Asked, answer: string): void {
    const text = this.#text();
    const one: Answer = {
      ...{ lab: this.#lab, question: question.text, part, answer },
      answeredAt: new Date().toISOString(),
    };
    updateFile(this.#path, `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${JSON.stringify(one)}\n`);
  }

  /** @throws UnreadableFile rather than lose what is there. */
  #text(): string {
    return existsSync(this.#path) ? decodeText(readUserFile(this.#path)) : '';
  }
}

export function answersIn(text: string): Answer[] {
  return text.split('\n').flatMap((line) => parsed(line) ?? []);
}

/** A damaged line, or one of a later version, counts as none, and is kept. */
function parsed(line: string): Answer | null {
  try {
    return answer.parse(JSON.parse(line));
  } catch {
    return null;
  }
}
