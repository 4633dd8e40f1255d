import { expect, test } from 'vitest';
import { printResult } from '../../../src/cli/lab/print.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { textWidth } from '../../../src/io/text-width.ts';
import { MODEL_ERROR_SENTENCE } from '../../../src/results/caveats/model-error.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { advisedRecord, CODE, HEADLINE, HOST_WARNING, simulated } from '../../report/advised-record.ts';

function printed(record: LabResult, columns = 200, isTerminal = true): string[] {
  const lines: string[] = [];
  const output = {
    columns,
    isTerminal,
    colour: false,
    line: (text = '') => void lines.push(text),
  } as unknown as Output;
  printResult(output, record, { isWhole: true, tables: [] }, { report: 'run.html' });
  return lines.join('\n').split('\n');
}

const record = advisedRecord();
const ANSWER = [`${HEADLINE}.`, '', 'In your own program, use fast.', `  ${CODE}`];

test('in a terminal, the output ends with the answer and its code, after the path of the report', () => {
  const lines = printed(record);
  expect(lines.slice(-4)).toEqual(ANSWER);
  expect(lines.filter((line) => line.startsWith('Use fast'))).toHaveLength(1);
  expect(lines.join('\n')).toMatch(/^Report: .*run\.html\n\nUse fast/m);
});

test('in a pipe, the path of the report is the last line', () => {
  const lines = printed(record, 200, false);
  expect(lines.slice(-6)).toEqual([...ANSWER, '', expect.stringMatching(/^Report: .*run\.html$/)]);
});

test.for([30, 40, 80])('all but the path fits %i columns', (columns) => {
  const lines = printed(record, columns).filter((line) => !line.startsWith('Report: '));
  expect(lines.filter((line) => textWidth(line) > columns)).toEqual([]);
});

test('a simulated run has the model’s error, and not the host’s warnings', () => {
  const [real, model] = [record, simulated(record)].map((one) => printed(one).join('\n'));
  expect(real).toContain(HOST_WARNING);
  expect(model).not.toContain(HOST_WARNING);
  expect([real, model].map((text) => text.includes(MODEL_ERROR_SENTENCE))).toEqual([false, true]);
});
