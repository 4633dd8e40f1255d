import { expect, test } from 'vitest';
import { findExercises } from '../../../src/course/find.ts';
import { isNamedFor } from '../../../src/course/grade/file-names.ts';

test("no exercise's file is taken for another exercise", async () => {
  const all = await findExercises();
  for (const found of all) {
    const matching = all.filter((other) => isNamedFor(other, `workspace/${found.name}.ts`));
    expect(matching.map(({ name }) => name)).toEqual([found.name]);
  }
});
