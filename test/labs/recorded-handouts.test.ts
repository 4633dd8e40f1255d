/** The course's page shows a recorded run below each part of a handout. The text and the answers must fit those figures. */
import { describe, expect, test } from 'vitest';
import { recordedRuns } from '../../src/cli/exercise/recorded-runs.ts';
import { figureReferences, findingsIn, recordedFigures } from '../../src/course/browser/write/recorded-figures.ts';
import { labsWithQuestions, questionsOf } from '../../src/course/predict/find.ts';
import { judge } from '../../src/course/predict/judge.ts';
import { readText } from '../../src/io/user-file.ts';
import { entriesOf, gridsOf } from '../../src/lab/conclude/overview-tables.ts';
import type { Measured, Prediction } from '../../src/lab/conclude/predictions.ts';
import { findLab } from '../../src/lab/find.ts';
import { backendName } from '../../src/results/text/series-style.ts';
import { subjectName } from '../../src/results/text/subject-name.ts';
import { subjects } from './invented-runs.ts';

describe.for(labsWithQuestions())('%s', async (lab) => {
  const { handout, rounds } = await questionsOf(lab);
  const parts = readText(handout)
    .replaceAll('\r\n', '\n')
    .split(/^(?=## )/m)
    .filter((part) => figureReferences(part).length > 0);
  let runs: ReturnType<typeof recordedRuns> | undefined;

  test('the recorded figures have the titles and the rows that the handout names', async () => {
    runs ??= recordedRuns(lab);
    const { real } = await runs;
    const rows = new Set([...subjects.map(({ name }) => name), ...real.cells.map((cell) => subjectName(cell.subject))]);
    for (const part of parts) {
      const { html, charts } = await recordedFigures(part, await runs, 'part');
      const shown = html + JSON.stringify(charts);
      const text = part.split('<!-- recorded:')[0].replaceAll(/\s+/g, ' ');
      const headings = [...html.matchAll(/<h3[^>]*>(.*?)<\/h3>/g)].map(([, heading]) => heading);
      for (const [, title] of text.matchAll(/(?<!\*)[*“]([A-Z][^*”]+)[*”]/g))
        expect.soft(headings.join(' | '), title).toContain(title);
      // The next test covers the numbered questions, which may name the algorithm behind a row.
      const prose = part.split('<!-- recorded:')[0].replaceAll(/^\d+\. .*(?:\n {3}.*)*/gm, '');
      for (const sentence of prose.split(/(?<=[.?])\s+|\n\n/)) {
        const names = [...sentence.matchAll(/`([^`]+)`/g)].map(([, name]) => name);
        const named = /\b(?:row|column)s? `/.test(sentence) ? names : names.filter((name) => rows.has(name));
        expect
          .soft(
            named.filter((name) => !shown.includes(name)),
            sentence,
          )
          .toEqual([]);
      }
    }
  });

  test('each question names its backend, and no text beside a figure sends the reader to the terminal', async () => {
    runs ??= recordedRuns(lab);
    const found = await findingsIn((await runs).real);
    for (const { intro, asked } of rounds)
      for (const { question, prediction } of asked.filter(({ prediction }) => !prediction.lacks?.(found))) {
        const ids = measurementsOf(prediction).flatMap((of) => judge(found, of, {}).figure?.cells ?? []);
        const backends = new Set(found.record.cells.filter(({ id }) => ids.includes(id)).map(backendName));
        const named = [...backends].filter((backend) => [...intro, question.text].join().includes(backend));
        // The size of a cache line is the same in both backends.
        if (backends.size > 0 && prediction.asks !== 'bytes') expect.soft(named, question.text).not.toEqual([]);
      }
    for (const part of parts) expect.soft(part).not.toMatch(/the terminal/);
  });

  test('each recorded answer comes from cases that its figures show', async () => {
    runs ??= recordedRuns(lab);
    const found = await findingsIn((await runs).real);
    const grids = gridsOf(found, (await findLab(lab)).overview?.tables ?? []);
    for (const [at, part] of parts.filter((text) => text.includes('**Look**')).entries()) {
      const shown = figureReferences(part).flatMap(({ table, section, isSimulated }) => {
        if (isSimulated) return [];
        if (table === undefined) return found.record.sections.find(({ id }) => id === section)!.cells;
        const entries = entriesOf(grids.find(({ spec }) => spec.id === table)!);
        return entries.flatMap(({ row, figure }) => [row.cell.id, ...(figure?.cells ?? [])]);
      });
      for (const { question, prediction } of rounds[at].asked) {
        if (prediction.lacks?.(found)) continue;

        for (const of of measurementsOf(prediction)) {
          const cells = judge(found, of, {}).figure?.cells ?? [];
          const missing = cells.filter((id) => !shown.includes(id));
          // A table shows a value that is fitted to many cases, without showing each of them.
          const isFit = cells.length > 2 && missing.length < cells.length;
          if (!isFit) expect.soft(missing, `question ${question.number}: ${missing}`).toEqual([]);
        }
      }
    }
  });
});

function measurementsOf(prediction: Prediction): Measured[] {
  if ('of' in prediction) return [prediction.of];
  return 'among' in prediction ? Object.values(prediction.among).map((rows) => ({ rows })) : [];
}
