import { expect, test } from 'vitest';
import barrierAsync from '../../bench/adapters/barrier-async.ts';
import lockAsync from '../../bench/adapters/lock-async.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { readResultFile, resultText } from '../../src/results/format/result-file.ts';
import { recordedPath } from '../results/recorded-runs.ts';

// These loops lack parameters of the loops that they extend, and JSON stores the resulting NaN as null.
test('the limits of the async lock and barrier loops are numbers', () => {
  expect(lockAsync.limits({ threads: 2, insideNs: 200, outsideNs: 1000 })).toMatchObject({
    workNs: 1200,
    serialNs: 200,
  });
  expect(barrierAsync.limits({ threads: 2 })).toEqual({ workNs: 0, serialNs: 0 });
});

test('a result file in which these limits are null opens', () => {
  const stored = JSON.parse(resultText(readResultFile(recordedPath('locks'))));
  const intact = readResult(JSON.stringify(stored));
  for (const cell of stored.cells) cell.limits = { workNs: null, serialNs: null };
  const opened = readResult(JSON.stringify(stored));
  expect(opened.cells.map(({ trials }) => trials)).toEqual(intact.cells.map(({ trials }) => trials));
});
