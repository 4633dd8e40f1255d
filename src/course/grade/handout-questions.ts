/** The questions of a handout, with the labels and texts under which the course's page stores their answers. */

import { marked, type Token, type Tokens } from 'marked';
import { readText } from '../../io/user-file.ts';
import type { FoundExercise } from '../find.ts';
import { questionsOf } from '../predict/find.ts';
import { currentWording } from '../predict/reworded.ts';
import { splitAnswers, withoutAnswers } from '../without-answers.ts';
import {
  type HandoutQuestion,
  isSameQuestion,
  labExplanation,
  labPrediction,
  nextLabel,
  QUESTION_SECTION,
} from '../written-answers.ts';

export interface NumberedQuestion extends HandoutQuestion {
  /** The label with the question's number, which that of a lab's prediction lacks. */
  readonly heading: string;
  /** This is empty if the handout has none. */
  readonly modelAnswer: string;
}

/** A question or an answer. Its number is empty if it is not in a numbered list. */
interface Item {
  /** The index of its section in the handout. */
  readonly section: number;
  readonly number: string;
  readonly text: string;
}

interface ModelAnswer extends Item {
  /** The text before its numbered list. In a lab's handout, it names the machine that was measured. */
  readonly preamble: string;
}

export interface Handout {
  readonly route: string;
  readonly title: string;
  readonly questions: readonly NumberedQuestion[];
}

interface Discussion {
  readonly questions: readonly HandoutQuestion[];
  /** The items of the next `details` element in the section, in the order of the questions. */
  readonly modelAnswers: readonly string[];
}

/** In a lab's handout, this matches the start of a list of questions that need no prediction. */
export const DISCUSSION: RegExp = /(?<=Explain\s+what\s+you\s+see:\s*\n)(?=- )/;

/** The characters that marked escapes. */
const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
};

/** Finds the same questions in the Markdown as `addAnswerFields` does in the page. */
export function exerciseHandout({ exercise: { id: route, title }, handout }: FoundExercise): Handout {
  const markdown = readText(handout);
  const asked = splitSections(withoutAnswers(markdown)).flatMap(([heading, ...blocks], section) => {
    const kind = QUESTION_SECTION.exec(plainText([heading]))?.[1];
    return kind ? listItems(blocks, section).map((item) => ({ ...item, kind })) : [];
  });
  const answers = modelAnswers(markdown);
  const questions: NumberedQuestion[] = [];
  for (const item of asked) {
    const label = nextLabel(item.kind, item.number, questions);
    const texts = answers.filter((answer) => isAnswerTo(answer, item, asked)).map(({ text }) => text);
    questions.push({ route, label, heading: label, question: item.text, modelAnswer: texts.join('\n') });
  }
  return { route, title: `${route} ${title}`, questions };
}

export async function labHandout(lab: string): Promise<Handout> {
  const route = `lab/${lab}`;
  const { rounds, handout } = await questionsOf(lab);
  const markdown = readText(handout);
  const answers = modelAnswers(markdown);
  const answerTo = (number: number): ModelAnswer | undefined =>
    answers.find((answer) => answer.number === String(number));
  const questions = rounds.flatMap(({ asked }) => {
    const predictions = asked.map(({ question, prediction: { part = '' } }) => ({
      ...labPrediction(route, question.text, part),
      heading: `Predict ${question.number}${part && ` (${part})`}`,
      modelAnswer: withPreamble(answerTo(question.number)?.text ?? '', answerTo(question.number)),
    }));
    const numbers = [...new Set(asked.map(({ question }) => question.number))];
    const explanation = labExplanation(route, numbers);
    const texts = numbers.map((number) => `${number}. ${answerTo(number)?.text ?? ''}`);
    const modelAnswer = withPreamble(texts.join('\n'), answerTo(numbers[0]));
    return [...predictions, { ...explanation, heading: explanation.label, modelAnswer }];
  });
  const open = discussionsIn(markdown, route).flatMap((discussion) =>
    discussion.questions.map((asked, index) => ({
      ...asked,
      heading: asked.label,
      modelAnswer: discussion.modelAnswers[index] ?? '',
    })),
  );
  return { route, title: `Lab ${lab}`, questions: [...questions, ...open] };
}

/** Returns each list of questions that follows "Explain what you see:" in a lab's handout. */
export function discussionsIn(markdown: string, route: string): Discussion[] {
  const discussions: Discussion[] = [];
  for (const [heading, ...blocks] of splitSections(markdown)) {
    const [, after] = blocks
      .map(({ raw }) => raw)
      .join('')
      .split(DISCUSSION);
    if (after === undefined) continue;
    // A slash would end the label in the key of a stored answer.
    const title = plainText([heading]).replaceAll('/', '-');
    const questions = firstListIn(after).map((question, index) => ({
      route,
      label: `Explain (${title}) ${index + 1}`,
      question,
    }));
    const [answers = ''] = splitAnswers(after).answers;
    discussions.push({ questions, modelAnswers: firstListIn(answers) });
  }
  return discussions;
}

/** Returns the text of each item. */
function firstListIn(markdown: string): string[] {
  const list = marked.lexer(markdown).find((block): block is Tokens.List => block.type === 'list');
  return list?.items.map(({ tokens }) => plainText(tokens)) ?? [];
}

/** A row of the marking sheet is read alone, so each names the machine of its figures. */
function withPreamble(text: string, answer: ModelAnswer | undefined): string {
  return answer?.preamble ? `${text}\n${answer.preamble}` : text;
}

/** Returns the index of the question that was answered, or the number of questions if the handout no longer asks it. */
export function questionIndex({ questions }: Handout, answered: HandoutQuestion): number {
  const reworded = { ...answered, question: currentWording(answered.question) };
  const index = questions.findIndex((asked) => isSameQuestion(reworded, asked));
  return index < 0 ? questions.length : index;
}

function modelAnswers(markdown: string): ModelAnswer[] {
  const { kept, answers } = splitAnswers(markdown);
  return answers.flatMap((answer, index) => {
    const section = splitSections(kept.slice(0, index + 1).join('\n\n')).length - 1;
    const blocks = marked.lexer(answer.replace(/<summary\b.*?<\/summary>/is, ''));
    const preamble = plainText(blocks.slice(0, Math.max(0, blocks.findIndex(isNumberedList))));
    return listItems(blocks, section).map((item) => ({ ...item, preamble }));
  });
}

/** Numbers may start anew, so an answer is for the last question with its number. Whatever has no number stands for its whole section. */
function isAnswerTo(answer: Item, question: Item, asked: readonly Item[]): boolean {
  if (answer.number === '' || question.number === '') return answer.section === question.section;
  const last = asked.findLast(({ section, number }) => section <= answer.section && number === answer.number);
  return last === question;
}

/** Returns the items of the numbered lists, or else the whole text as one item. */
function listItems(blocks: Token[], section: number): Item[] {
  const lists = blocks.filter(isNumberedList);
  if (lists.length === 0) return [{ section, number: '', text: plainText(blocks) }];
  return lists.flatMap(({ items, start }) =>
    items.map(({ tokens }, index) => ({ section, number: String(Number(start) + index), text: plainText(tokens) })),
  );
}

function isNumberedList(block: Token): block is Tokens.List {
  return block.type === 'list' && block.ordered;
}

/** Each section begins with its heading of level 2. */
function splitSections(markdown: string): Token[][] {
  const sections: Token[][] = [];
  for (const block of marked.lexer(markdown)) {
    if (block.type === 'heading' && block.depth === 2) sections.push([]);
    sections.at(-1)?.push(block);
  }
  return sections;
}

function plainText(blocks: Token[]): string {
  return marked
    .parser(blocks)
    .replaceAll(/<!--[\s\S]*?-->|<[^>]*>/g, '')
    .replaceAll(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity)
    .replaceAll(/\s+/g, ' ')
    .trim();
}
