/** The page's bundler reads a teacher's code with a parser. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { graderScript, sourcesFor } from '../../src/course/browser/write/grader-script.ts';
import { exerciseIn } from '../../src/course/find.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const HINT = 'Use new URL(import.meta.url), or return import(name).';
const MISTAKES = "[{ name: 'triples', replace: [['2 * secretly', '3']], rung: 'a', says: 'b' }]";
const FIELDS = `id: '20.1', title: 'Double', task: 'Double it.', minutes: 1, writes: 'program',
  rungs: [{ name: 'a', property: 'b', try: () => ({ verdict: 'pass' }) }], hints: ["${HINT}", 'b', 'c']`;

async function scriptFor(declaration: string) {
  const folder = temporaryFolder({
    '20.1-double/README.md': '# Double\n',
    '20.1-double/exercise.ts': declaration,
    '20.1-double/solution.ts': `export const usage = \`
import x from './missing.ts'\`;
export default (secretly) => {\n// #hole double it\nreturn 2 * secretly;\n// #end\n};\n`,
  });
  const exercises = [await exerciseIn(join(folder, '20.1-double'))];
  const solutions = { ofCourse: false, ofTeacher: false };
  return (await graderScript(exercises, sourcesFor(exercises, solutions), solutions)).script;
}

test('a hint stays as it is, and the mistakes go', { timeout: TIMEOUT_MS }, async () => {
  const script = await scriptFor(
    `const list = ${MISTAKES};\nconst exercise = { ${FIELDS}, 'mistakes': list };\nexport default exercise;`,
  );
  expect(script.includes(HINT)).toBe(true);
  expect(script.includes('2 * secretly')).toBe(false);
});

test('mistakes that cannot be removed are rejected', { timeout: TIMEOUT_MS }, async () => {
  const declaration = `const exercise = { ${FIELDS} };\nexercise.mistakes = ${MISTAKES};\nexport default exercise;`;
  await expect(scriptFor(declaration)).rejects.toThrow("would give its solution away in the mistake 'triples'");
});
