/** A report's first screen, its tables on a phone, and the saving of its figures. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { writeWhole } from '../../src/io/write.ts';
import { MAIN_LABS } from '../../src/lab/main-labs.ts';
import { writeReport } from '../../src/report/page/write-report.ts';
import { inventedScreen, MACHINES } from '../labs/invented-screens.ts';
import { describeInBrowser, unfold, violationsOf } from './pages.ts';

const WINDOW = { viewport: { width: 1280, height: 800 } };

async function hasColour(png: Buffer): Promise<boolean> {
  const image = await loadImage(png);
  const context = createCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const { data } = context.getImageData(0, 0, image.width, image.height);
  return data.some((red, at) => at % 4 === 0 && Math.abs(red - data[at + 2]) > 150);
}

describeInBrowser('the figures of a report', ({ folder, visit }) => {
  async function reportOf(lab: string, machine: keyof typeof MACHINES) {
    const { record } = inventedScreen(lab, MACHINES[machine], (name, { threads }) => 100 * name.length + 20 * threads);
    const path = join(folder(), `${lab}, ${machine}.json`);
    writeWhole(path, '{}');
    return { record, address: pathToFileURL(await writeReport(path, record)).href };
  }

  async function saved(page: Page, format: string): Promise<Buffer> {
    const download = page.waitForEvent('download');
    await page.getByText(`Save ${format}`).first().click();
    return readFileSync(await (await download).path());
  }

  test.for(MAIN_LABS.flatMap((lab) => [[lab, 'two CPUs'] as const, [lab, 'two L3 caches'] as const]))(
    'the first screen of %s on %s has the picture, and then what to use',
    async ([lab, machine]) => {
      const { record, address } = await reportOf(lab, machine);
      const { messages } = await visit(address, WINDOW, async (page) => {
        const picture = (await page.locator('figure').first().boundingBox())!;
        expect(picture.y + picture.height).toBeLessThanOrEqual(WINDOW.viewport.height);
        // The ring lab advises no way for messages in general.
        if (!record.overview.choice?.sentence) return expect(lab).toBe('ringbuf');
        const advice = (await page.locator('.advice').boundingBox())!;
        expect(advice.y).toBeGreaterThanOrEqual(picture.y + picture.height);
        expect(advice.y + advice.height).toBeLessThanOrEqual(WINDOW.viewport.height);
      });
      expect(messages).toEqual([]);
    },
  );

  test('a curve is saved as a picture with its lines, and as CSV with its values', async () => {
    const { record, address } = await reportOf('locks', 'two L3 caches');
    const { messages } = await visit(address, WINDOW, async (page) => {
      expect(await hasColour(await saved(page, 'PNG'))).toBe(true);
      const [{ rows, columns }] = record.overview.tables;
      const values = rows.flatMap(({ figures }) =>
        figures.filter((_, at) => columns[at].threads || columns[at].isCount),
      );
      const lines: Record<string, string>[] = parse(await saved(page, 'CSV'), { bom: true, columns: true });
      expect(lines.map((line) => Number(line.value)).sort()).toEqual(
        values.flatMap((value) => value?.estimate ?? []).sort(),
      );
    });
    expect(messages).toEqual([]);
  });

  test('a curve and its table, which have one title, are saved under different names', async () => {
    await visit((await reportOf('locks', 'two L3 caches')).address, WINDOW, async (page) => {
      const names = [];
      for (const nth of [0, 1]) {
        const download = page.waitForEvent('download');
        await page.getByText('Save CSV').nth(nth).click();
        names.push((await download).suggestedFilename());
      }
      expect(names[1]).toBe(names[0].replace('.csv', '-2.csv'));
    });
  });

  test('each file of the printed code is copied by its own button', async () => {
    const path = join(folder(), 'message.json');
    writeWhole(path, '{}');
    const { record } = await readRun('reports/gallery/zen3-kvm-2c/examples/message.json.gz');
    const address = pathToFileURL(await writeReport(path, record)).href;
    await visit(address, { ...WINDOW, permissions: ['clipboard-read', 'clipboard-write'] }, async (page) => {
      const files = [];
      for (const block of await page.locator('#choice > .code').all()) {
        await block.getByRole('button').click();
        await block.getByText('Copied').waitFor();
        files.push(await page.evaluate(() => navigator.clipboard.readText()));
      }
      expect(files).toHaveLength(2);
      expect(files.join('')).toBe(`${record.overview.choice?.code}\n`);
    });
  });

  test('a saved chart is the same on a dark, scrolled phone as in a wide window', async () => {
    const { address } = await reportOf('locks', 'two L3 caches');
    const pictures: Buffer[] = [];
    for (const options of [WINDOW, { viewport: { width: 400, height: 300 }, colorScheme: 'dark' as const }])
      await visit(address, options, async (page) => void pictures.push(await saved(page, 'PNG')));
    expect(pictures[0].equals(pictures[1])).toBe(true);
  });

  test('a table is saved only as CSV, and a diagram as an SVG file that says that it is simulated', async () => {
    const path = join(folder(), 'recorded.json');
    writeWhole(path, '{}');
    const { record } = await readRun('reports/gallery/zen5-kvm-2c/locks.json.gz');
    const { messages } = await visit(pathToFileURL(await writeReport(path, record)).href, WINDOW, async (page) => {
      expect(await page.locator('figure').first().locator('.save button').allTextContents()).toEqual(['Save CSV']);
      const svg = (await saved(page, 'SVG')).toString();
      expect(svg).toMatch(/^<svg xmlns.*class="lane".*This figure is simulated/s);
      expect(svg).not.toContain('foreignObject');
    });
    expect(messages).toEqual([]);
  });

  test('on a phone, a wide table says that it scrolls, and keeps its first column', async () => {
    const { address } = await reportOf('locks', 'two L3 caches');
    await visit(address, { viewport: { width: 400, height: 800 }, bypassCSP: true }, async (page) => {
      await unfold(page);
      const table = page.locator('.wide:has(.cases)').first();
      expect(await table.evaluate((region) => getComputedStyle(region, '::before').content)).toContain('Scroll');
      const head = table.locator('thead th').first();
      const before = await head.boundingBox();
      await table.evaluate((region) => region.scrollTo(region.scrollWidth, 0));
      expect((await head.boundingBox())?.x).toBe(before?.x);
      expect(await violationsOf(page)).toEqual([]);
    });
  });
});
