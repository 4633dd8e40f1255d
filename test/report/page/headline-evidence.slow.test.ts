import { expect, test } from 'vitest';
import { readGallery } from '../../../src/cli/lab/gallery.ts';
import { shortTimes } from '../../../src/io/quantity.ts';
import { tableBars } from '../../../src/report/charts/table-bars.ts';
import { renderReport } from '../../../src/report/page/page.ts';

const gallery = await readGallery();

async function reportOf(lab: string) {
  const { record } = gallery.find((one) => one.record.lab.name === lab)!;
  return { headline: record.headline, ...(await renderReport(record, { fileName: 'run.json', sha256: '' })) };
}

test.each([
  ['ringbuf', ['spsc-lamport', 'spsc-cached']],
  ['latency', ['cas-one-line', 'compare-and-swap on a local line']],
])('the slide of %s colours the two rows of the headline, whose bars have its ratio', async (lab, names) => {
  const { headline, page, table: slide } = await reportOf(lab);
  const bars = tableBars(slide!.table, slide!.compared);
  expect(slide!.table.rows.filter((_, at) => bars[at].isCompared).map(({ name }) => name)).toEqual(names);
  const [short, long] = bars.filter(({ isCompared }) => isCompared).sort((a, b) => a.share - b.share);
  expect([short.label, long.label]).toEqual(['', shortTimes(long.share / short.share)]);
  expect(headline).toContain(long.label);
  expect(page).toContain(`>${long.label}</text>`);
});

test('a sweep that a table of speedups shows has no chart of times', async () => {
  const { page } = await reportOf('speedup');
  expect(page).not.toMatch(/<figure id="s-(unit-length|loops)-/);
});

test('no heading stands over folds alone', async () => {
  const { page } = await reportOf('locks');
  expect(page).not.toMatch(/<\/h2>\s*(<div class="folds">)?<details/);
});

test('the table of the headline stands before the next section of the page', async () => {
  const { headline, page } = await reportOf('locks');
  const start = page.indexOf('<h1');
  expect(headline).toMatch(/was typically overtaken/);
  expect(page.slice(start, page.indexOf('<h2', start))).toMatch(/<th[^>]*>(?:<[^>]+>)*times overtaken/);
});
