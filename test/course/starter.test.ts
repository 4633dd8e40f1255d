import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exerciseFolders, exerciseIn, findExercises } from '../../src/course/find.ts';
import { starterFiles } from '../../src/course/starter.ts';
import { studentExercise } from '../../src/course/student-exercise.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test('a template repository allows git dependencies only if crosscore is one', async () => {
  const exercises = [await exerciseIn(exerciseFolders()[0])];
  expect(starterFiles(exercises, 'git+file:///crosscore').get('.npmrc')).toBe('allow-git=root\n');
  expect(starterFiles(exercises, 'file:vendor/crosscore.tgz').has('.npmrc')).toBe(false);
});

test.for(['8.2-quorums', '11.3-paxos', '12.1-raft'])('a template repository has the figures of %s', async (name) => {
  const [folder] = exerciseFolders().filter((path) => path.endsWith(name));
  const files = starterFiles([await exerciseIn(folder)], 'file:vendor/crosscore.tgz');
  const figures = [...String(files.get(`handouts/${name}.md`)).matchAll(/\]\(([^)]+\.svg)\)/g)];
  expect(figures).not.toEqual([]);
  for (const [, target] of figures) expect(String(files.get(`handouts/${target}`))).toMatch(/^<svg/);
});

test('a template repository has listed Markdown without its answers and comments, unless the grader reads it', async () => {
  const markdown = '# Notes<!-- A remark. -->\n\n<details>An answer.</details>\n';
  const root = temporaryFolder({
    'own/README.md': '# Own',
    'own/solution.ts': 'export default {};',
    'own/exercise.ts': "export default { input: 'input.md', files: ['notes.md', 'input.md'] };",
    'own/notes.md': markdown,
    'own/input.md': markdown,
  });
  const [folder, solution, handout] = ['own', 'own/solution.ts', 'own/README.md'].map((path) => join(root, path));
  const exercise = { ...(await exerciseIn(exerciseFolders()[0])).exercise, files: ['notes.md', 'input.md'] };
  const { files } = await studentExercise({ exercise, name: 'own', folder, solution, handout }, true);
  expect(String(files.get('exercises/own/notes.md'))).toBe('# Notes\n');
  expect(String(files.get('exercises/own/input.md'))).toBe(markdown);
});

const EXERCISES = await findExercises();

test.for(EXERCISES)('the template of $name has the scripts and the hint of its handout', (found) => {
  const files = starterFiles([found], 'file:vendor/crosscore.tgz');
  const { scripts } = JSON.parse(String(files.get('package.json')));
  const handout = String(files.get(`handouts/${found.name}.md`));
  for (const [, name] of handout.matchAll(/npm\s+run\s+([^\s`]+)/g))
    expect(scripts[name], name).toBe(`crosscore ${name.replace('lab:', 'lab ')}`);

  const hasChallenge = found.exercise.challenge !== undefined;
  expect(handout.includes(`${found.exercise.id} --faster`)).toBe(hasChallenge);
  expect(handout.match(/(?<=<summary>)\w+/g)).toEqual(hasChallenge ? ['Hint'] : null);
});
