import { expect, test } from 'vitest';
import { carryMarks } from '../../../src/course/grade/carry-marks.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { markingSheet } from '../../../src/course/grade/marking-sheet.ts';
import { markTotals } from '../../../src/course/grade/marking-totals.ts';
import { folderWith, type Tree, tarOf, zipOf } from './tree.ts';

const QUESTION = { route: '2.5', label: 'Explain 1', heading: 'Explain 1', question: 'Why?', modelAnswer: '' };

test.for([
  ['workspace/answers.md', 1],
  ['report.pdf', 1],
  ['workspace/progress.json', 0],
] as const)('a submission with only %s leaves %i rows to mark', ([path, unmarked]) => {
  const student = { name: 'tia', files: [{ path, origin: `tia/${path}`, content: null }] };
  const sheet = markingSheet([student], [{ route: '2.5', title: '2.5', questions: [QUESTION] }]);
  expect(markTotals(carryMarks(sheet, []).rows)).toMatchObject([{ total: 0, unmarked }]);
});

const PACKINGS: Record<string, (path: string, text: string) => Promise<Tree>> = {
  folder: async (path, text) => ({ [`tia/${path}`]: text }),
  zip: async (path, text) => ({ 'tia.zip': await zipOf({ [path]: text }) }),
  tar: async (path, text) => ({ 'tia.tgz': tarOf({ [path]: text }) }),
};

async function sheetOf(tree: Tree) {
  const { students } = await classFiles(folderWith({ ...tree, 'bo/': '' }), [], false);
  const tia = students.filter(({ name }) => name === 'tia');
  return markingSheet(tia, [{ route: '2.5', title: '2.5', questions: [QUESTION] }]);
}

test.for([
  ['folder', 'answers.md'],
  ['folder', 'README.md'],
  ['zip', 'report.pdf'],
  ['tar', 'photo.jpg'],
])('a mark lasts only until the answer changes: %s with %s', async ([packing, path]) => {
  const pack = PACKINGS[packing];
  const marked = carryMarks(await sheetOf(await pack(path, 'Yes.')), []).rows.map((row) => ({ ...row, mark: '2' }));
  expect(carryMarks(await sheetOf(await pack(path, 'Yes.')), marked).rows).toMatchObject([{ mark: '2', review: '' }]);
  expect(carryMarks(await sheetOf(await pack(path, 'Not.')), marked).rows).toMatchObject([
    { mark: '', review: expect.stringContaining('2') },
  ]);
});

test('a sheet without checksums keeps its marks', async () => {
  const sheet = await sheetOf({ 'tia/answers.md': 'Yes.' });
  const [row] = carryMarks(sheet, []).rows;
  const earlier = { ...row, id: row.id.split('-', 2).join('-'), mark: '2' };
  expect(carryMarks(sheet, [earlier]).rows).toMatchObject([{ id: row.id, mark: '2', review: '' }]);
});
