import { expect, test } from 'vitest';
import { printProse } from '../../../src/cli/lab/prose.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';

test('the line breaks of an error become spaces, and other control characters are replaced', () => {
  const lines: string[] = [];
  const output = { columns: 80, line: (text = '') => lines.push(text) } as unknown as Output;
  printProse(output, 'It failed: Expected equal values:\r\n\n\t1 !== 2\u001b[2J');
  expect(lines).toEqual(['It failed: Expected equal values: 1 !== 2\ufffd[2J']);
});
