import { expect, test } from 'vitest';
import { renderPage } from '../../../src/report/page/page.ts';
import { renderSummary } from '../../../src/report/page/suite/summary.ts';
import { readResults } from '../../../src/results/format/read-result.ts';
import { readResultFile } from '../../../src/results/format/result-file.ts';
import { labsAtOneDistance } from '../../../src/results/values/trials-at-distance.ts';
import { recordedPath } from '../../results/recorded-runs.ts';

const SOURCE = { fileName: 'suite.json', sha256: 'f00d' };
const stored = readResults(readResultFile(recordedPath('xeon-2s.suite')));
const runs = labsAtOneDistance(stored.runs);
const suite = { ...stored.suite!, runs };

const chartsOf = (page: string) => Object.values(JSON.parse(/id="charts"[^>]*>(.*?)<\/script>/s.exec(page)![1]));

test('every chart of a summary stands unchanged in a lab’s report', async () => {
  const summary = chartsOf(await renderSummary(suite, SOURCE, () => 'report.html'));
  const reports = await Promise.all(runs.map((record) => renderPage(record, SOURCE)));
  expect(summary).not.toEqual([]);
  expect(reports.flatMap(chartsOf)).toEqual(expect.arrayContaining(summary));
});
