/** Which file is whose, in the layouts in which teachers receive submissions. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { FoundExercise } from '../../../src/course/find.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { type Submitted, submissionOf } from '../../../src/course/grade/submission.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { folderWith, type Tree, tarOf, zipOf } from './tree.ts';

const ALL = ['3.1-reliable-link', '13.1-units-per-worker'].map(
  (name) => ({ name, folder: join(PROJECT, 'labs', name), exercise: { id: name.split('-')[0] } }) as FoundExercise,
);
const FILE = '3.1-reliable-link.ts';
const [A, B] = ["export default 'a';", "export default 'b';"];

/** By student: the text that is graded for 3.1, or why there is none. */
async function graded(tree: Tree, inside = '', isOnly = true): Promise<Record<string, string>> {
  const { students } = await classFiles(join(folderWith(tree), inside), ALL, false);
  return Object.fromEntries(
    students.map((student) => {
      const one = submissionOf(student, ALL[0], ALL, isOnly);
      return [student.name, 'status' in one ? one.status : String(one.files.get(one.main))];
    }),
  );
}

test.for<[string, string, string, string?, string?]>([
  ['a folder each', `ada/${FILE}`, `bob/deep/er/${FILE}`],
  ['clones', `ada/workspace/${FILE}`, `bob/workspace/${FILE}`],
  ['wrapped twice', `all/week 3/ada/${FILE}`, `all/week 3/bob/${FILE}`],
  ['a file each', 'ada.ts', 'bob-3.1.ts'],
  ['other names', 'ada/ex3_1.TS', 'bob/ReliableLink.ts.txt'],
  ['a folder for the exercise', 'ada/3.1/main.ts', 'bob/solution.js'],
  ['Canvas', `ada_101_9001_${FILE}`, 'bob_LATE_102_9002_3.1-reliable-link-2.ts', 'ada_101', 'bob_102'],
  ['Moodle', `Ada L_11_assignsubmission_file_/${FILE}`, `Bob_12_assignsubmission_file_${FILE}`, 'Ada L_11', 'Bob_12'],
  [
    'Blackboard',
    `HW 3_ada_attempt_2026-01-02-10-00-00_${FILE}`,
    'HW 3_b_ada_attempt_2026-01-02-11-00-00_my_link.ts',
    'ada',
    'b_ada',
  ],
  [
    'Brightspace',
    `1-2 - ada - Jan 2, 2026 1015 AM/${FILE}`,
    `3-2 - bob - Jan 2, 2026 915 PM - ${FILE}`,
    '1-2 - ada',
    '3-2 - bob',
  ],
])('%s, as a folder, a zip file and a tar file', async ([, a, b, ada = 'ada', bob = 'bob']) => {
  const tree = { [a]: A, [b]: B, 'index.html': '', '.DS_Store': '', [`__MACOSX/${a}`]: 'junk' };
  expect(await graded(tree)).toEqual({ [ada]: A, [bob]: B });
  expect(await graded({ 'all.zip': await zipOf(tree) }, 'all.zip')).toEqual({ [ada]: A, [bob]: B });
  expect(await graded({ 'all.tar.gz': tarOf(tree) }, 'all.tar.gz')).toEqual({ [ada]: A, [bob]: B });
});

test.for([
  ['anon_aB3xZ', 'anon_aB3xZ_900#_'],
  ['anon_Qw7pL', 'LATE_anon_Qw7pL_900#_'],
  ['anon_12345', 'anon_12345_900#_'],
  ['team_a_101', 'team_a_LATE_101_900#_'],
  ['ada_7', 'ada_7_#_'],
  ['Participant_11', 'Participant_11_assignsubmission_file_'],
  ['1-2 - ada', '1-2 - ada - 2 janvier 2026 14h1# - '],
])('%s has one row for several files', async ([student, prefix]) => {
  const files = Object.entries({ [FILE]: A, '13.1-units-per-worker.ts': B, 'queue.ts': '', 'notes.pdf': '' });
  const tree = Object.fromEntries(files.map(([name, text], at) => [prefix.replace('#', String(at)) + name, text]));
  expect(await graded(tree, '', false)).toEqual({ [student]: A });
});

test('a text entry or a URL in Canvas has a row', async () => {
  const tree = { [`ada_101_9001_${FILE}`]: A, 'bob_LATE_102_text.html': '', 'anon_aB3xZ_link.html': '' };
  expect(await graded(tree)).toEqual({ ada_101: A, bob_102: 'missing', anon_aB3xZ: 'missing' });
});

test("an exercise's number is not taken for Canvas's IDs", async () => {
  expect(await graded({ 'ada_3_1_reliable_link.ts': A, 'bob_3_1_reliable_link.ts': B })).toEqual({ ada: A, bob: B });
});

test('every student has a row, whatever they handed in', async () => {
  const zip = await zipOf({ [`homework/${FILE}`]: A });
  const tree = {
    'zipped.zip': zip,
    'twice.zip': zip,
    [`twice/homework/${FILE}`]: `${A}\r\n`,
    'cut.zip': zip.subarray(0, 60),
    'text.zip': 'no zip file',
    'other.rar': 'Rar!',
    'empty/': '',
    'essay/essay.pdf': '',
    'wrong/13.1-units-per-worker.ts': A,
    [`two/${FILE}`]: A,
    'two/3.1-reliable-link (1).ts': B,
    [`backup/workspace/${FILE}`]: A,
    [`backup/old/${FILE}`]: B,
    [`huge/${FILE}`]: A.padEnd(2 ** 20 + 1),
    [FILE]: 'the stub',
  };
  expect(await graded(tree)).toEqual({
    ...{ zipped: A, twice: `${A}\r\n`, backup: A, two: 'ambiguous' },
    ...{ cut: 'unreadable', text: 'unreadable', other: 'unreadable', huge: 'unreadable' },
    ...{ empty: 'missing', essay: 'missing', wrong: 'missing' },
  });
});

test('tar files are read under their usual names, and a damaged one is not taken for an empty one', async () => {
  const work = { [`${'long-'.repeat(30)}é/${FILE}`]: A, 'vendor/crosscore.tgz': tarOf({ [FILE]: B }) };
  const [packed, plain] = [tarOf(work), tarOf(work, '-c')];
  const tree = {
    'ada.tar.gz': packed,
    'bob.TGZ': packed,
    'cy.tar': plain,
    'di.tar (1).gz': packed,
    'nested.zip': await zipOf({ 'work.tar.gz': packed }),
    'renamed.tar.gz': await zipOf({ [FILE]: A }),
    'cut.tar.gz': packed.subarray(0, packed.length >> 1),
    'short.tar': plain.subarray(0, 700),
    'text.tgz': 'no tar file',
    'other.tar.xz': 'xz',
    'empty.tar.gz': tarOf({}),
  };
  const read = ['ada', 'bob', 'cy', 'di', 'nested', 'renamed'].map((name) => [name, A]);
  const unread = ['cut', 'short', 'text', 'other'].map((name) => [name, 'unreadable']);
  expect(await graded(tree)).toEqual({ ...Object.fromEntries([...read, ...unread]), empty: 'missing' });
  const all = tarOf({ [`ada/${FILE}`]: A, 'bob/': '' });
  expect(await graded({ 'all.tgz': all }, 'all.tgz')).toEqual({ ada: A, bob: 'missing' });
});

test('one student is not taken for a class', async () => {
  expect(await graded({ [`ada/workspace/${FILE}`]: A, 'ada/notes/x.md': '' })).toEqual({ ada: A });
  expect(await graded({ [`ada/${FILE}`]: A, 'ada/lib.ts': '' }, 'ada')).toEqual({ ada: A });
  expect(await graded({ 'ada.zip': await zipOf({ [`homework/${FILE}`]: A }) })).toEqual({ ada: A });
});

test('with several exercises, a file without the name of one is not guessed at', async () => {
  expect(await graded({ 'ada/homework.ts': A, [`bob/${FILE}`]: B }, '', false)).toEqual({ ada: 'ambiguous', bob: B });
});

test('a reference solution in a checkout or a starter repository is not the work of the student', async () => {
  const tree = {
    'ada/labs/distributed/links/exercises/3.1-reliable-link/solution.ts': A,
    'bob/exercises/3.1-reliable-link/solution.ts': A,
    'bob/exercises/3.1-reliable-link/exercise.ts': B,
    'bob/vendor/crosscore.tgz': '',
  };
  expect(await graded(tree)).toEqual({ ada: 'missing', bob: 'missing' });
});

test('encodings make no difference', async () => {
  const text = `// é\n${A}`;
  const tree = {
    'bom.ts': `\ufeff${text}`,
    'utf16.ts': Buffer.from(`\ufeff${text}`, 'utf16le'),
    'ansi.ts': Buffer.from(text, 'latin1'),
  };
  expect(await graded(tree)).toEqual({ bom: text, utf16: text, ansi: text });
});

test('a file that is no text is unreadable, and the others are graded', async () => {
  const tree = { 'ada.ts': A, 'unmarked.ts': Buffer.from(A, 'utf16le') };
  expect(await graded(tree)).toEqual({ ada: A, unmarked: 'unreadable' });
});

test('imported modules come along, but neither a copy of crosscore nor what lies outside', async () => {
  const imports = ['./3.1-lib.ts', '../src/mine.ts', '../src/atomics/layout.ts', '../../bob/secret.ts'];
  const root = folderWith({
    'ada/homework/3.1.ts': `${imports.map((path) => `import * as x from '${path}';`).join('\n')}${A}`,
    'ada/homework/3.1-lib.ts': `export * from './more.ts';${B}`,
    'ada/homework/more-1.ts': '',
    'ada/homework/unused.ts': '',
    'ada/src/mine.ts': '',
    'ada/src/atomics/layout.ts': '',
    'bob/secret.ts': '',
  });
  const { students } = await classFiles(root, ALL, false);
  const { files } = submissionOf(students[0], ALL[0], ALL, true) as Submitted;
  expect([...files.keys()]).toEqual(['homework/3.1.ts', 'homework/3.1-lib.ts', 'src/mine.ts', 'homework/more.ts']);
});

test('an entry that leads out of its zip file is reported, and becomes nobody’s file', async () => {
  const zip = await zipOf({ [`xx/bob/${FILE}`]: A, [FILE]: A });
  const leaving = Buffer.from(zip.toString('latin1').replaceAll('xx/bob', '../bob'), 'latin1');
  const tree = { 'ada.zip': leaving, [`bob/${FILE}`]: B };
  expect(await graded(tree)).toEqual({ ada: A, bob: B });
  expect((await classFiles(folderWith(tree), ALL, false)).ignored).toEqual([`ada.zip/../bob/${FILE}`]);
});

test('a student’s folder or workspace may be a link', async () => {
  const folder = folderWith({ [`kept/ada/workspace/${FILE}`]: A, [`kept/bob/${FILE}`]: B, 'class/bob/notes.md': '' });
  symlinkSync(join(folder, 'kept/ada'), join(folder, 'class/ada.l'), 'junction');
  symlinkSync(join(folder, 'kept/bob'), join(folder, 'class/bob/workspace'), 'junction');
  const { students } = await classFiles(join(folder, 'class'), ALL, false);
  expect(
    students.map((student) => [student.name, (submissionOf(student, ALL[0], ALL, true) as Submitted).origin]),
  ).toEqual([
    ['ada.l', `ada.l/workspace/${FILE}`],
    ['bob', `bob/workspace/${FILE}`],
  ]);
});
