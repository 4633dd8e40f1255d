import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { MarkedRow } from '../../../src/course/grade/carry-marks.ts';
import { classFiles } from '../../../src/course/grade/class-files.ts';
import { writeMarkingSheet } from '../../../src/course/grade/grade-files.ts';
import { markTotals } from '../../../src/course/grade/marking-totals.ts';
import { folderWith } from './tree.ts';

const LABEL = 'Explain 1–2';
/** The columns are those that 0.9.0 wrote. */
const MARKED = `handout,number,question,student,name,status,answer,mark
Mine,${LABEL},Why?,007,007,answered,0.50,1
Mine,${LABEL},Why?,zoë,zoë,answered,"'- a\n'- b",2
`;
const CLASS = { '007': '0.50', zoë: '- a\n- b' };

/** Returns each student's mark or flag. A student's typed name is the first word of their folder. */
async function grade(out: string, answers: Record<string, string>, question = 'Why?'): Promise<string[]> {
  const files = Object.entries(answers).map(([student, answer]) => [
    `${student}/workspace/page.json`,
    JSON.stringify({
      name: student.split(' ')[0],
      [`question/20.1/${LABEL}`]: 'Why?',
      [`written/20.1/${LABEL}`]: answer,
    }),
  ]);
  const { students } = await classFiles(folderWith(Object.fromEntries(files)), [], false);
  const questions = [{ route: '20.1', label: LABEL, heading: LABEL, question, modelAnswer: '' }];
  const { rows } = writeMarkingSheet(out, students, [{ route: '20.1', title: 'Mine', questions }]);
  return rows.map(({ mark, review }) => mark + review);
}

function edit(out: string, text: string, replacement: string): void {
  const path = join(out, 'marking.csv');
  const csv = readFileSync(path, 'utf8');
  expect(csv).toContain(text);
  writeFileSync(path, csv.replace(text, replacement));
}

test.for<[string, string | Buffer]>([
  ['unchanged', `\ufeff${MARKED}`],
  [
    'sorted with its header',
    MARKED.split(/^(?=Mine)/m)
      .toReversed()
      .join(''),
  ],
  ['with semicolons and decimal commas', MARKED.replaceAll(',', ';').replace('0.50', '0,5')],
  ['without leading zeros and apostrophes', MARKED.replaceAll(/00|'/g, '')],
  ['with a percentage', MARKED.replace('0.50', '50.0%')],
  ['in Windows-1252', Buffer.from(MARKED.replaceAll('–', '\x96').replaceAll('\n', '\r\n'), 'latin1')],
  ['in UTF-16 with tabs', Buffer.from(`\ufeff${MARKED.replaceAll(',', '\t')}`, 'utf16le')],
])('marks survive a late submission if the sheet was saved %s', async ([, saved]) => {
  expect(await grade(folderWith({ 'marking.csv': saved }), { ...CLASS, late: '0.50' })).toEqual(['1', '', '2']);
});

test.for<[string, string, BufferEncoding]>([
  ['Windows-1252', ',', 'latin1'],
  ['Windows-1252 with semicolons', ';', 'latin1'],
  ['UTF-8 without a mark', ',', 'utf8'],
])('a note keeps its letters if the sheet was saved in %s', async ([, delimiter, encoding]) => {
  const noted = MARKED.replace('mark\n', 'mark,Notiz für mich\n').replace('0.50,1', '0.50,1,größer – 5 €');
  const text = encoding === 'latin1' ? noted.replaceAll('–', '\x96').replace('€', '\x80') : noted;
  const out = folderWith({ 'marking.csv': Buffer.from(text.replaceAll(',', delimiter), encoding) });
  expect(await grade(out, CLASS)).toEqual(['1', '2']);
  expect(readFileSync(join(out, 'marking.csv'), 'utf8')).toMatch(/Notiz für mich.*größer – 5 €/s);
});

test('a mark survives if a spreadsheet turns its answer into a date', async () => {
  const out = folderWith({});
  await grade(out, { ...CLASS, zoë: '1/2' });
  edit(out, '1/2,', '02-Jan,-1');
  await grade(out, { ...CLASS, zoë: '1/2' });
  expect(await grade(out, { ...CLASS, zoë: '1/2' })).toEqual(['', '-1']);
});

test('marks follow the visible cells if the sheet was sorted without its ids', async () => {
  const out = folderWith({ 'marking.csv': MARKED });
  await grade(out, CLASS);
  const path = join(out, 'marking.csv');
  const csv = readFileSync(path, 'utf8');
  const ids = csv.match(/r\w{12}-\w{12}/g)!;
  writeFileSync(
    path,
    csv.replaceAll(/r\w{12}-\w{12}/g, () => ids.pop()!),
  );
  expect(await grade(out, CLASS)).toEqual(['1', '2']);
});

test('marks return after runs in which a submission was unreadable', async () => {
  const out = folderWith({ 'marking.csv': MARKED });
  const { students } = await classFiles(folderWith({ '007.zip': 'PK', 'zoë/workspace/page.json': '{' }), [], false);
  const questions = [{ route: '20.1', label: LABEL, heading: LABEL, question: 'Why?', modelAnswer: '' }];
  for (let run = 0; run < 2; run++) writeMarkingSheet(out, students, [{ route: '20.1', title: 'Mine', questions }]);
  expect(await grade(out, CLASS)).toEqual(['1', '2']);
});

test('a changed answer is flagged until it has a new mark', async () => {
  const out = folderWith({ 'marking.csv': MARKED });
  for (const zoë of ['new', 'new', 'newer'])
    expect(await grade(out, { ...CLASS, zoë })).toEqual(['1', 'changed (earlier mark: 2)']);
  edit(out, 'newer,', 'newer,0');
  expect(await grade(out, { ...CLASS, zoë: 'newer' })).toEqual(['1', '0']);
});

test('a resubmission under another name inherits the marks once the first is removed', async () => {
  const out = folderWith({ 'marking.csv': MARKED });
  expect(await grade(out, { ...CLASS, 'zoë again': CLASS.zoë })).toEqual(['1', '2', '']);
  expect(await grade(out, { '007': '0.50', 'zoë again': CLASS.zoë })).toEqual(['1', '2']);
});

test('marks and comments outlast a run without their students, and follow a replaced question', async () => {
  const out = folderWith({ 'marking.csv': MARKED.replace('mark\n', 'mark,comment\n').replace(',1\n', ',1,Good\n') });
  expect(await grade(out, { al: 'x', bo: 'y' })).toEqual(['', '']);
  expect(await grade(out, CLASS, 'How?')).toEqual(['', '', '1', '2']);
  expect(readFileSync(join(out, 'marking.csv'), 'utf8')).toMatch(/,007,answered,.*,Good\n/);
  expect(readFileSync(join(out, 'marking-totals.csv'), 'utf8')).toBe(
    '\ufeffstudent,name,total,unmarked\n007,007,1,0\nzoë,zoë,2,0\n',
  );
});

test('a total adds the numbers, and counts the answers that lack one', () => {
  const row = { student: 'al', name: 'Al', status: 'answered', review: '' };
  const rows = [...['0.1', '0,2', '1/2', ''].map((mark) => ({ ...row, mark })), { ...row, status: 'blank', mark: '' }];
  expect(markTotals(rows as MarkedRow[])).toEqual([{ student: 'al', name: 'Al', total: 0.3, unmarked: 2 }]);
});
