/** The names in Gradescope's export, and archives that cannot be read. */
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { personalName, unreadableFiles } from '../../../src/course/grade/student-answers.ts';
import { MAX_DATA_BYTES, MAX_TEXT_BYTES } from '../../../src/io/limits.ts';
import { folderWith, type Tree, zipOf } from './tree.ts';

const METADATA = `---
submission_11:
  :submitters:
  - :name: Zoë Ng
    :sid: '007'
    :email: zoe@example.edu
  :created_at: 2026-04-26 17:34:00.861687000 Z
  :results:
    output: |-
      :name: not a student
  :history:
  - :submitters:
    - :name: Earlier Partner
submission_12:
  :submitters:
  - :name: 'No'
  - :name: Null
  - :email: cy@example.edu
submission_13:
  :submitters: []
`;
const TYPED = JSON.stringify({ name: 'Typed' });

async function namesIn(tree: Tree, inside = ''): Promise<Record<string, string>> {
  const { students, ignored, warning } = await classFiles(join(folderWith(tree), inside), [], false);
  expect({ ignored, warning }).toEqual({ ignored: [], warning: undefined });
  return Object.fromEntries(students.map((student) => [student.name, personalName(student)]));
}

test("Gradescope's export names each submitter, and a student's own file of that name does not", async () => {
  const names = await namesIn({
    'submission_metadata.yml': METADATA,
    'submission_11/page.json': TYPED,
    'submission_12/answers.md': '',
    'submission_13/page.json': TYPED,
    'submission_13/submission_metadata.yml': 'submission_13:\n  :submitters:\n  - :name: Forged\n',
  });
  expect(names).toEqual({
    submission_11: 'Zoë Ng',
    submission_12: 'No / Null / cy@example.edu',
    submission_13: 'Typed',
  });
});

test.for(['...\n', '---\n', '...\n---\n'])('the metadata may have several documents, split by %j', async (marker) => {
  const entry = (id: number, name: string) =>
    `submission_${id}:\n  :submitters:\n  - :name: ${name}\n  :output: |+\n    Done\n\n`;
  const names = await namesIn({
    'submission_metadata.yml': `---\n${entry(11, 'Zoë')}${marker}${entry(12, 'Ben')}${marker}`,
    'submission_11/answers.md': '',
    'submission_12/answers.md': '',
  });
  expect(names).toEqual({ submission_11: 'Zoë', submission_12: 'Ben' });
});

test('an alias may refer to an anchor before the end of a document', async () => {
  const names = await namesIn({
    'submission_metadata.yml':
      'submission_11:\n  :submitters:\n  - :name: Zoë\n  :zone: &1 UTC\n...\nsubmission_12:\n  :submitters:\n  - :name: Ben\n  :zone: *1\n',
    'submission_11/answers.md': '',
    'submission_12/answers.md': '',
  });
  expect(names).toEqual({ submission_11: 'Zoë', submission_12: 'Ben' });
});

test('an export is found in its zip file, even with one submission', async () => {
  const zip = await zipOf({
    'assignment_5_export/submission_metadata.yml': METADATA,
    'assignment_5_export/submission_11/workspace/page.json': TYPED,
  });
  expect(await namesIn({ 'export.zip': zip }, 'export.zip')).toEqual({ submission_11: 'Zoë Ng' });
});

test.for([
  ['a: [', 'invalid YAML in line 1'],
  ['a: b', 'does not list the submitters'],
])('the metadata %j costs only the names, and the cause is given', async ([metadata, cause]) => {
  const root = folderWith({ 'submission_metadata.yml': metadata, 'submission_11/answers.md': '' });
  const { students, warning } = await classFiles(root, [], false);
  expect(students.map(({ name }) => name)).toEqual(['submission_11']);
  expect(warning).toContain(cause);
});

test("a class's archive above a limit is refused with that limit, and is no student", async () => {
  const archive = join(folderWith({ 'class.tar': '' }), 'class.tar');
  truncateSync(archive, MAX_DATA_BYTES + 1);
  await expect(classFiles(archive, [], false)).rejects.toThrow(/class\.tar.*limit is 256 MiB/);
  const { students } = await classFiles(archive, [], true);
  expect(students.flatMap(unreadableFiles)).toEqual([expect.stringContaining('limit is 256 MiB')]);
});

test("a student's archive or written answers above a limit are reported with that limit", async () => {
  const root = folderWith({ 'ada.tar': '', 'bob/page.json': '', 'cy/page.json': '{' });
  truncateSync(join(root, 'ada.tar'), MAX_DATA_BYTES + 1);
  truncateSync(join(root, 'bob/page.json'), MAX_TEXT_BYTES + 1);
  const { students } = await classFiles(root, [], false);
  expect(students.flatMap(unreadableFiles)).toEqual([
    expect.stringMatching(/ada\.tar.*limit is 256 MiB/),
    expect.stringMatching(/bob.page\.json.*limit is 32 MiB/),
    expect.stringMatching(/cy.page\.json is damaged/),
  ]);
});
