/** The parts that the course's exercises declare are independent, and give a stub nothing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withReplacements } from '../../../src/check/seeded-bug.ts';
import { exerciseFolders, exerciseIn, type FoundExercise, withStages } from '../../../src/course/find.ts';
import { TODO } from '../../../src/course/hole-marker.ts';
import { judgeFile } from '../../../src/course/judge-file.ts';
import { stubOf } from '../../../src/course/stub.ts';
import { listed } from '../../../src/io/counted.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { temporaryFolder } from '../../temporary-folder.ts';

const all = await Promise.all(exerciseFolders().map(exerciseIn));

async function failureOf(found: FoundExercise, text: string, stage: string): Promise<string | null> {
  const path = join(temporaryFolder({ 'mine.ts': text }), 'mine.ts');
  const [{ outcome }] = await Array.fromAsync(
    judgeFile(withStages(found, [stage]), path, { effort: 'quick', seed: 1 }),
  );
  return outcome.verdict === 'pass' ? null : outcome.sentence;
}

test.for(all.filter(({ exercise }) => exercise.parts))('$name', async (found) => {
  const { id, parts = [] } = found.exercise;
  const text = withReplacements(found.solution, readFileSync(found.solution, 'utf8'), 'mine', []);
  const [first, ...later] = parts.map(([stage]) => stage);
  const stub = stubOf(id, { path: found.solution, text }, null);
  for (const stage of [first, ...later]) expect(await failureOf(found, stub, stage), stage).toContain(TODO);

  // All parts of these exercises need the first hole.
  const hole = [...text.matchAll(/\/\/ #hole.*?\/\/ #end/gs)][['5.4', '15.2'].includes(id) ? 1 : 0][0];
  const withoutFirstPart = text.replace(hole, `throw new Error('${TODO}this');`);
  expect(await failureOf(found, withoutFirstPart, first)).toContain(TODO);
  for (const stage of later) expect(await failureOf(found, withoutFirstPart, stage), stage).toBeNull();
});

test('the reference lists the exercises that have parts', () => {
  const ids = all.flatMap(({ exercise: { id, parts } }) => (parts ? id : []));
  expect(readFileSync(join(PROJECT, 'docs/reference/grading.md'), 'utf8')).toContain(`${listed(ids)} have parts`);
});
