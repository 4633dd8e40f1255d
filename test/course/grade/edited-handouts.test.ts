import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answerDocuments } from '../../../src/course/grade/answer-documents.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { starterFiles } from '../../../src/course/starter.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { exerciseOf } from '../variants.ts';

const EXERCISES = await Promise.all(['0.1', '6.1', '3.1'].map(exerciseOf));
const HANDOUT = 'handouts/0.1-pass-it-on.md';
const IN_CHECKOUT = 'labs/distributed/nodes/exercises/0.1-pass-it-on/README.md';
const HANDED_OUT = {
  template: Object.fromEntries(
    [...starterFiles(EXERCISES.slice(0, 2), 'git+file:///crosscore')].map(([path, text]) => [path, String(text)]),
  ),
  checkout: {
    'src/cli/crosscore.mjs': '',
    'README.md': '# crosscore',
    [IN_CHECKOUT]: readFileSync(EXERCISES[0].handout, 'utf8'),
  } as Record<string, string>,
};

async function flagged(files: Record<string, string>, exercises = EXERCISES): Promise<string[]> {
  const { students } = await classFiles(temporaryFolder(files), exercises, true);
  return answerDocuments(students[0]).map(({ origin }) => origin);
}

test.for([
  ['template', HANDOUT],
  ['template', 'README.md'],
  ['checkout', IN_CHECKOUT],
] as const)('in a %s, an answer in %s is flagged, but other line breaks are not', async ([kind, path]) => {
  const files = HANDED_OUT[kind];
  expect(await flagged({ ...files, [path]: `${files[path]}\n32\n` })).toEqual([path]);
  expect(await flagged({ ...files, [path]: `\ufeff${files[path].replaceAll('\n', '\r\n')}` })).toEqual([]);
});

test("a template's README may name another version of Node.js", async () => {
  const readme = HANDED_OUT.template['README.md'].replace(/You need .*/, 'You need Node.js 22.15 or newer.');
  expect(await flagged({ ...HANDED_OUT.template, 'README.md': readme })).toEqual([]);
});

test("a student's README is flagged also if only labs are marked", async () => {
  expect(await flagged({ 'README.md': 'Predict 1: 20 times.' }, [])).toEqual(['README.md']);
});

test("a file of the teacher's own exercise is flagged only if the student has changed or added it", async () => {
  const [figure, sheet, added] = ['img/figure.svg', 'sheet.txt', 'mine.txt'].map(
    (name) => `exercises/20.1-own/${name}`,
  );
  const files = { 'exercises/20.1-own/exercise.ts': '', [figure]: '<svg/>\n', [sheet]: 'Hops:\n' };
  const own = { ...EXERCISES[0], name: '20.1-own', folder: join(temporaryFolder(files), 'exercises/20.1-own') };
  expect(await flagged({ ...files, [figure]: '<svg/>\r\n' }, [own])).toEqual([]);
  expect(await flagged({ ...files, [sheet]: 'Hops: 32\n', [added]: '32' }, [own])).toEqual([added, sheet]);
  expect(await flagged(files)).toEqual([]);
});
