import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/io/paths.mjs';
import { renderPage } from '../../../src/report/page/page.ts';
import { renderSummary } from '../../../src/report/page/suite/summary.ts';
import { readResults } from '../../../src/results/format/read-result.ts';
import { readResultFile } from '../../../src/results/format/result-file.ts';

const SOURCE = { fileName: 'suite.json', sha256: 'f00d' };
const { suite, runs } = readResults(readResultFile(join(PROJECT, 'reports/gallery/xeon-2s.simulated/suite.json.gz')));

const chartsOf = (page: string) => Object.values(JSON.parse(/id="charts"[^>]*>(.*?)<\/script>/s.exec(page)![1]));

test('every chart of a summary stands unchanged in a lab’s report', async () => {
  const summary = chartsOf(await renderSummary(suite!, SOURCE, () => 'report.html'));
  const reports = await Promise.all(runs.map((record) => renderPage(record, SOURCE)));
  expect(summary).not.toEqual([]);
  expect(reports.flatMap(chartsOf)).toEqual(expect.arrayContaining(summary));
});
