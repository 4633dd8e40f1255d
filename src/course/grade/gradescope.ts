/** A student's results.json, as in "Autograder Specifications" in Gradescope's documentation. */
import { type Grade, stagePoints, sumOfPoints } from './grade.ts';

const NO_SCORE = 'This is no final score: it counts only the stages that passed. Submit again, or ask your instructor.';

/** The format cannot say "no score", so a grade without one gets the points that are certain, and a note. */
export function gradescopeResults(grades: readonly Grade[]): object {
  const tests = grades.flatMap(({ exercise, stages, maxScore, message: reason }) =>
    stages.map(({ name, status, message, trace }, at) => {
      const untried = at === 0 ? `Not tried. ${reason}`.trimEnd() : 'Not tried.';
      const points = stagePoints(stages.length, maxScore)[at];
      return {
        name: `${exercise} ${name}`,
        number: `${exercise}.${at + 1}`,
        score: status === 'passed' ? points : 0,
        max_score: points,
        output:
          status === 'not tried'
            ? untried
            : [status === 'not started' && 'Not started.', message, trace].filter(Boolean).join('\n\n'),
      };
    }),
  );
  const lines = grades.map(({ exercise, status, message }) => {
    const reason = status === 'interrupted' ? 'Grading was stopped before its end, for example by a timeout.' : message;
    return `${exercise} ${status}. ${reason}`.trimEnd();
  });
  if (grades.some(({ score }) => score === null)) lines.push(NO_SCORE);
  // Diagnoses quote the student's code, which must not be read as HTML.
  const formats = { output_format: 'text', test_output_format: 'text' };
  return { score: sumOfPoints(tests.map(({ score }) => score)), output: lines.join('\n'), ...formats, tests };
}

/** For a grader that has ended without results. */
export const UNFINISHED_RESULTS: object = {
  score: 0,
  output: `The grader ended without a result, for example because it ran out of time or memory. ${NO_SCORE}`,
};
