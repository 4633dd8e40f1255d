import { labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';

/** By lab: the question and part under which a workspace stores each prediction. */
export async function predictionKeys(): Promise<Record<string, [question: string, part: string][]>> {
  const labs = await Promise.all(labsWithQuestions().map(questionsOf));
  return Object.fromEntries(
    labs.map(({ lab, rounds, retired }) => [
      lab,
      [...rounds.flatMap(({ asked }) => asked), ...retired].map(({ question, prediction }) => [
        question.text,
        prediction.part ?? '',
      ]),
    ]),
  );
}
