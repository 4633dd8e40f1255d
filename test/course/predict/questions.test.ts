/** Handouts and `predictions.ts` stay together: the same numbers, and rows of the subjects that a question names. */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { labHandout } from '../../../src/course/grade/handout-questions.ts';
import { labsWithQuestions, questionsOf } from '../../../src/course/predict/find.ts';
import { importUrl } from '../../../src/io/paths.mjs';
import { discover } from '../../../src/kernel/registry.ts';
import type { Rows } from '../../../src/lab/conclude/findings.ts';
import type { Prediction, Predictions } from '../../../src/lab/conclude/predictions.ts';
import { findLabs } from '../../../src/lab/find.ts';

const subjects = (await discover()).subjects.map(({ spec }) => spec);
const labs = await findLabs();

test('every lab has questions', () => {
  expect(labsWithQuestions()).toEqual([...labs.keys()]);
});

test.for(labsWithQuestions())('the questions of %s ask for what its handout asks', async (lab) => {
  const { handout, rounds } = await questionsOf(lab);
  const { default: predictions }: { default: Predictions } = await import(
    importUrl(join(dirname(handout), 'predictions.ts'))
  );
  const text = readFileSync(handout, 'utf8');
  const numbers = [...text.matchAll(/^(\d+)\. /gm)].map(([, number]) => number);
  expect(Object.keys(predictions)).toEqual([...new Set(numbers)]);
  expect(new Set(rounds.flatMap(({ asked }) => asked.map(({ question }) => String(question.number))))).toEqual(
    new Set(numbers),
  );
  for (const { command } of rounds) expect(command).toMatch(new RegExp(`^npm run lab:${lab}( "?--"? --.*)?$`));

  const kinds = new Set(labs.get(lab)?.sections.map(({ kind }) => kind));
  const names = subjects.filter(({ kind }) => kinds.has(kind)).map(({ name }) => name);
  for (const [number, answers] of Object.entries(predictions)) {
    const rows = answers.flatMap(rowsOf);
    if (rows.length === 0) continue; // the lab's own figures
    const [question] = text.split(new RegExp(`^${number}\\. `, 'm'))[1].split(/\n(?=\d+\. |\n)/);
    const asked = [...question.matchAll(/`([\w-]+)`/g)].map(([, word]) => word).filter((word) => names.includes(word));
    const compared = subjects.filter((one) => rows.some(({ subjects: fits }) => fits?.(one))).map(({ name }) => name);
    expect(
      asked.filter((name) => !compared.includes(name)),
      `question ${number}`,
    ).toEqual([]);
  }
});

test.for(labsWithQuestions())('each model answer of %s says where its figures are from', async (lab) => {
  const { questions } = await labHandout(lab);
  // The answers to open questions, whose labels name their section, have no measured values.
  const keyed = questions.filter(({ label }) => !label.startsWith('Explain ('));
  const unnamed = keyed.filter(({ modelAnswer }) => !/\n.*reference machine.*$/.test(modelAnswer));
  expect(unnamed.map(({ heading }) => heading)).toEqual([]);
});

test.for(labsWithQuestions())('each open question of %s, which gets an answer field, asks something', async (lab) => {
  const { questions } = await labHandout(lab);
  const open = questions.filter(({ label }) => label.startsWith('Explain ('));
  expect(open.filter(({ question }) => !question.includes('?'))).toEqual([]);
});

function rowsOf(prediction: Prediction): Rows[] {
  if (prediction.asks === 'text') return [];
  if (!('of' in prediction)) return Object.values(prediction.among);
  const { of } = prediction;
  return typeof of === 'function' ? [] : [of.rows, ...(of.than ? [of.than] : [])];
}
