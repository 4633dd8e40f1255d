/** The screen has at most three of a lab's findings, and the report has them all. */
import { expect, test } from 'vitest';
import barriers from '../../labs/barriers/lab.ts';
import { overview } from '../../labs/barriers/overview.ts';
import { CPU_EACH, WORKLOADS } from '../../labs/barriers/tables.ts';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import type { FindingSpec } from '../../src/lab/conclude/overview.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { renderPage } from '../../src/report/page/page.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { screenText } from './agreeing-views.ts';
import { subjects } from './invented-runs.ts';
import { inventedScreen, MACHINES } from './invented-screens.ts';

/** Leaves out the scripts, because the page embeds its result file. */
async function visiblePage(record: LabResult): Promise<string> {
  const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
  return page.replaceAll(/<script.*?<\/script>/gs, '');
}

test('a finding that is appended to a lab is in the report, and the screen keeps its three', async () => {
  const { record: before } = inventedScreen('barriers', MACHINES['two CPUs'], (name, { params, placement }) => {
    if (placement.oversubscribed) return name === 'parking' ? 1000 : 9000;
    if (params.spins === 0) return 30_000;
    return name === 'dissemination' ? 200 : 1000;
  });
  const appended: FindingSpec = {
    table: WORKLOADS,
    of: { subject: 'dissemination', ...CPU_EACH },
    than: 'central',
    sentence: (ratio) => `The appended finding has a ratio of ${ratio}`,
    cause: 'The appended finding has a cause.',
  };
  const lab = { ...barriers, overview: { ...overview, findings: [...overview.findings!, appended] } };
  const after = concluded(lab, before, subjects);

  expect(screenFindings(after.overview)).toHaveLength(3);
  expect(screenText(after)).toBe(screenText(before));
  expect((await visiblePage(after)).match(/The appended finding.*?\.(?!\d)/g)).toEqual([
    'The appended finding has a ratio of 5.0x.',
    'The appended finding has a cause.',
  ]);
});

test('the report of a published ring run says what publishing in batches gains', async () => {
  const record = await reconcluded((await readRun('reports/gallery/epyc-kvm-2c/ringbuf.json')).record);
  expect(await visiblePage(record)).toMatch(/publishing in batches makes the cached ring \d\.\dx as fast\./);
});
