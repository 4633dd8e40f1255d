import { expect, test } from 'vitest';
import { carryMarks } from '../../../src/course/grade/carry-marks.ts';
import { markingSheet } from '../../../src/course/grade/marking-sheet.ts';
import { markTotals } from '../../../src/course/grade/marking-totals.ts';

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
