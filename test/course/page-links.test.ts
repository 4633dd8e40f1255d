/** The course's page has the files that a handout links to, except solutions. */
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { Handouts } from '../../src/course/browser/write/handouts.ts';
import { exerciseFolders } from '../../src/course/find.ts';
import { readText } from '../../src/io/user-file.ts';
import { temporaryFolder } from '../temporary-folder.ts';

function render(folder: string, hasSolutions: boolean) {
  const path = join(folder, 'README.md');
  const handouts = new Handouts(new Map([[path, 'route']]));
  const linksSources = hasSolutions ? 'all' : 'no-algorithms';
  const { html } = handouts.handout(path, readText(path), { hasSolutions, linksSources });
  return { html, documents: handouts.linkedDocuments(), omitted: [...(handouts.omitted.get(path) ?? [])] };
}

function titlesFor(id: string): string[] {
  const folder = exerciseFolders().find((path) => basename(path).startsWith(`${id}-`)) as string;
  return render(folder, false).documents.map(({ title }) => title);
}

test("no link to a file in an exercise's folder is left as text", () => {
  const omitted = exerciseFolders().flatMap((folder) => render(folder, false).omitted);
  expect(omitted.filter((address) => !address.startsWith('../'))).toEqual([]);
});

test('without solutions, a page has the code that an exercise builds on, but not the algorithm that it asks for', () => {
  expect(titlesFor('16.4')).toContain('version1.ts');
  expect(titlesFor('12.1')).toContain('src/replication/kv.ts');
  expect(titlesFor('12.1')).not.toContain('src/replication/protocols/raft.ts');
  expect(titlesFor('2.6')).not.toContain('src/locks/futex.ts');
});

test("a teacher's files are shown or downloaded, and those with answers only with the solutions", () => {
  const root = temporaryFolder({
    'own/README.md': `[a](old%20code.ts) [b](data/cases.csv) [c](notes.md) [d](solution.ts) [e](exercise.ts) [f](../marks.csv)

<details>

[g](second.ts)

</details>`,
    'own/old code.ts': 'const a = "<b>";',
    'own/data/cases.csv': '1,2',
    'own/notes.md': '# Notes\n\n<details>secretAnswer</details>',
    'own/solution.ts': 'secretSolution',
    'own/exercise.ts': 'secretMistake',
    'own/second.ts': 'secretSecond',
    'marks.csv': 'secretMarks',
  });
  const { html, documents, omitted } = render(join(root, 'own'), false);
  expect(html).toContain('href="#route/old%20code.ts"');
  expect(html).toContain(`base64,${btoa('1,2')}" download="cases.csv"`);
  expect(documents.map(({ route }) => route)).toEqual(['route/old%20code.ts', 'route/notes.md']);
  expect(documents[0].html).toContain('&lt;b&gt;');
  expect(JSON.stringify(documents)).not.toContain('secret');
  expect(omitted).toEqual(['solution.ts', 'exercise.ts', '../marks.csv']);
  expect(render(join(root, 'own'), true).omitted).toEqual(['../marks.csv']);
});
