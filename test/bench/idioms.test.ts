import { expect, test } from 'vitest';
import { isAcceptable } from '../../bench/idioms.ts';
import type { Warning } from '../../src/results/format/schema.ts';

test.for<[number, string, string, boolean]>([
  [125, 'unchecked', 'row', true],
  [80, 'unchecked', 'row', true],
  [135, 'unchecked', 'row', false],
  [75, 'unchecked', 'row', false],
  [50, 'background-work', 'row', true],
  [50, 'background-work', 'other', false],
  [200, 'background-work', 'row', false],
])('%i ns against 100, with the warning %s about %s, passes: %s', ([labNs, code, subject, passes]) => {
  const evidence = { subjects: [subject] };
  const warning: Warning = { code: `scenario/${code}`, severity: 'warn', message: '', cure: null, evidence };
  expect(isAcceptable({ name: 'row', labNs, plainNs: 100, warnings: [warning] })).toBe(passes);
});
