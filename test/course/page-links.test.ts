/** The course's page has the files that an exercise lists and its handout links to. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Handouts } from '../../src/course/browser/write/handouts.ts';
import { findExercises } from '../../src/course/find.ts';
import { listedFiles } from '../../src/course/grader-files.ts';
import { readText } from '../../src/io/user-file.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const exercises = await findExercises();

function render(folder: string, hasSolutions: boolean, files: string[]) {
  const path = join(folder, 'README.md');
  const handouts = new Handouts(new Map([[path, 'route']]));
  const linksSources = hasSolutions ? 'all' : 'no-algorithms';
  const { html } = handouts.handout(path, readText(path), { hasSolutions, linksSources, files });
  return { html, documents: handouts.linkedDocuments(), omitted: [...(handouts.omitted.get(path) ?? [])] };
}

function titlesFor(id: string): string[] {
  const found = exercises.find(({ exercise }) => exercise.id === id)!;
  return render(found.folder, false, listedFiles(found)).documents.map(({ title }) => title);
}

test("no link to a file in an exercise's folder is left as text", () => {
  const omitted = exercises.flatMap((found) => render(found.folder, false, listedFiles(found)).omitted);
  expect(omitted.filter((address) => !address.startsWith('../'))).toEqual([]);
});

test('without solutions, a page has the code that an exercise builds on, but not the algorithm that it asks for', () => {
  expect(titlesFor('16.4')).toContain('version1.ts');
  expect(titlesFor('12.1')).toContain('src/replication/kv.ts');
  expect(titlesFor('12.1')).not.toContain('src/replication/protocols/raft.ts');
  expect(titlesFor('2.6')).not.toContain('src/locks/futex.ts');
});

test("a teacher's listed files are shown or downloaded, and the other links are named", () => {
  const root = temporaryFolder({
    'own/README.md': `[a](old%20code.ts) [b](data/cases.csv) [c](notes.md) [d](solution.ts) [e](exercise.ts) [f](../marks.csv)
[h](walk-through.md) ![i](walk-through.md) <a href="key.pdf">j</a>

<details>

[g](second.ts)

</details>`,
    'own/old code.ts': 'const a = "<b>";',
    'own/data/cases.csv': '1,2',
    'own/notes.md': '# Notes\n\n[k](more.md) [l](key.md)\n\n<details>secretAnswer</details>',
    'own/more.md': '# More',
    'own/key.md': 'secretKey',
    'own/walk-through.md': 'secretWalk',
    'own/solution.ts': 'secretSolution',
    'own/exercise.ts': 'secretMistake',
    'own/second.ts': 'secretSecond',
    'marks.csv': 'secretMarks',
  });
  const names = ['old code.ts', 'data/cases.csv', 'notes.md', 'more.md', 'second.ts', 'solution.ts'];
  const files = names.map((name) => join(root, 'own', name));
  const { html, documents, omitted } = render(join(root, 'own'), false, files);
  expect(html).toContain('href="#route/old%20code.ts"');
  expect(html).toContain(`base64,${btoa('1,2')}" download="cases.csv"`);
  expect(documents.map(({ route }) => route)).toEqual(['route/old%20code.ts', 'route/notes.md', 'route/more.md']);
  expect(documents[0].html).toContain('&lt;b&gt;');
  expect(JSON.stringify(documents)).not.toContain('secret');
  const unlisted = ['../marks.csv', 'walk-through.md', 'key.pdf', 'key.md'];
  expect(omitted).toEqual(['solution.ts', 'exercise.ts', ...unlisted]);
  expect(render(join(root, 'own'), true, files).omitted).toEqual(unlisted);
});

test.each(['absent.csv', '../README.md', '.'])('a list with %s is rejected', (name) => {
  const [found] = exercises;
  expect(() => listedFiles({ ...found, exercise: { ...found.exercise, files: [name] } })).toThrow(`'${name}'`);
});
