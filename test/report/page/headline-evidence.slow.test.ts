import { expect, test } from 'vitest';
import { readGallery } from '../../../src/cli/lab/gallery.ts';
import { renderReport } from '../../../src/report/page/page.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';

const gallery = await readGallery();

async function reportOf(lab: string, change = (record: LabResult) => record) {
  const { record } = gallery.find((one) => one.record.lab.name === lab)!;
  return { headline: record.headline, ...(await renderReport(change(record), { fileName: 'run.json', sha256: '' })) };
}

test('a chart that lacks a case of the headline does not carry the headline', async () => {
  const { headline, chart } = await reportOf('counters', (record) => {
    const [first, ...others] = record.sections;
    const cells = first.cells.filter((id) => id !== record.highlight?.cells[1]);
    return { ...record, sections: [{ ...first, cells }, ...others] };
  });
  expect(chart?.findings?.join()).not.toContain(headline);
  expect((await reportOf('counters')).chart?.findings?.join()).toContain(headline);
});

test('the table of the headline stands before the next section of the page', async () => {
  const { headline, page } = await reportOf('locks');
  const start = page.indexOf('<h1');
  expect(headline).toMatch(/share CPUs|Oversubscribed/);
  expect(page.slice(start, page.indexOf('<h2', start))).toContain('Oversubscribed');
});
