/** The questions of a lab: their text from its handout, and what they ask for from its `predictions.ts`. */

import { existsSync, globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readText } from '../../io/user-file.ts';
import { PROJECT } from '../../kernel/registry.ts';
import type { Prediction, Predictions, RetiredQuestion } from '../../lab/conclude/predictions.ts';
import { importLabFile } from '../../lab/find.ts';
import { type Question, type Round, roundsOf } from './handout.ts';

/** One answer that a question asks for. */
export interface Asked {
  readonly question: Question;
  readonly prediction: Prediction;
}

export interface AskedRound extends Omit<Round, 'questions'> {
  readonly asked: readonly Asked[];
}

export interface LabQuestions {
  readonly lab: string;
  readonly handout: string;
  readonly rounds: readonly AskedRound[];
  /** Released handouts asked these in place of today's questions with the same numbers. */
  readonly retired: readonly Asked[];
}

/** The folder is the list. */
export function labsWithQuestions(): string[] {
  return globSync('labs/*/predictions.ts', { cwd: PROJECT })
    .map((path) => basename(dirname(path)))
    .sort();
}

export async function questionsOf(lab: string): Promise<LabQuestions> {
  const folder = join(PROJECT, 'labs', lab);
  const handout = join(folder, 'README.md');
  const predictions = await importLabFile<Predictions>(join(folder, 'predictions.ts'));
  const rounds = roundsOf(readText(handout)).map(({ questions, ...round }) => ({
    ...round,
    asked: questions.flatMap((question) =>
      (predictions[question.number] ?? []).map((prediction) => ({ question, prediction })),
    ),
  }));
  return { lab, handout, rounds, retired: await retiredQuestions(join(folder, 'retired-questions.ts')) };
}

async function retiredQuestions(path: string): Promise<Asked[]> {
  const retired = existsSync(path) ? await importLabFile<readonly RetiredQuestion[]>(path) : [];
  return retired.flatMap(({ predictions, ...question }) => predictions.map((prediction) => ({ question, prediction })));
}
