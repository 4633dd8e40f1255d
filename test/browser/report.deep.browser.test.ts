import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { writeIndex } from '../../src/compare/index-page/write-index.ts';
import { writeWhole } from '../../src/io/write.ts';
import { writeReport } from '../../src/report/page/write-report.ts';
import { sampleRecord } from '../results/sample.ts';
import { describeInBrowser, unfold, violationsOf } from './pages.ts';

describeInBrowser('the report in a browser', ({ folder, visit }) => {
  let report = '';
  let index = '';

  beforeAll(async () => {
    const path = join(folder(), 'ringbuf/run.json');
    writeWhole(path, JSON.stringify(sampleRecord()));
    report = pathToFileURL(await writeReport(path)).href;
    index = pathToFileURL(writeIndex(folder())).href;
  });

  /** Share of the chart's pixels that are not its background. */
  const inked = (page: Page) =>
    page.evaluate(() =>
      [...document.querySelectorAll('canvas')].map((canvas) => {
        const { data } = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height) ?? { data: [] };
        let drawn = 0;
        for (let at = 3; at < data.length; at += 4) if (data[at] > 0) drawn += 1;
        return drawn / (data.length / 4);
      }),
    );

  test.for(['light', 'dark'] as const)(
    'opens from a file without a message or a request, charts drawn (%s)',
    async (colorScheme) => {
      const { messages, requests } = await visit(report, { colorScheme }, async (page) => {
        await unfold(page);
        const shares = await inked(page);
        expect(shares).toHaveLength(5);
        for (const share of shares) expect(share).toBeGreaterThan(0.01);
      });
      expect(messages).toEqual([]);
      expect(requests).toEqual([]);
    },
  );

  test.for(['light', 'dark'] as const)(
    'has no violation that axe can find, tables unfolded (%s)',
    async (colorScheme) => {
      for (const address of [report, index]) {
        await visit(address, { colorScheme, bypassCSP: true }, async (page) => {
          await unfold(page);
          expect(await violationsOf(page)).toEqual([]);
        });
      }
    },
  );

  test.for([360, 1180])('does not scroll sideways at %i px', async (width) => {
    for (const address of [report, index]) {
      await visit(address, { viewport: { width, height: 800 } }, async (page) => {
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      });
    }
  });

  test.for([320, 400, 1180])('the title is larger than the headings below it at %i px', async (width) => {
    await visit(report, { viewport: { width, height: 800 } }, async (page) => {
      const [title, section, part] = await page.evaluate(() =>
        ['h1', 'h2', 'h3'].map((name) =>
          Number.parseFloat(getComputedStyle(document.querySelector(name) as Element).fontSize),
        ),
      );
      expect(title).toBeGreaterThan(section);
      expect(section).toBeGreaterThan(part);
    });
  });

  test.for([400, 1280])('the navigation stays in view and marks the current part at %i px', async (width) => {
    await visit(report, { viewport: { width, height: 800 } }, async (page) => {
      await page.getByRole('link', { name: 'Round trips' }).click();
      const current = page.locator('nav [aria-current]');
      await expect.poll(() => current.textContent(), { timeout: 20_000 }).toBe('Round trips');
      const link = await current.boundingBox();
      const heading = await page.getByRole('heading', { name: 'Round trips' }).boundingBox();
      for (const box of [link, heading]) expect(box?.y).toSatisfy((y: number) => y >= 0 && y < 400);
      expect(link?.x).toSatisfy((x: number) => x >= 0 && x < width);
    });
  });

  test('charts follow the colour scheme while the page is open', async () => {
    await visit(report, { colorScheme: 'light' }, async (page) => {
      const picture = () => page.evaluate(() => document.querySelector('canvas')?.toDataURL());
      const light = await picture();
      await page.emulateMedia({ colorScheme: 'dark' });
      await expect.poll(picture, { timeout: 20_000 }).not.toBe(light);
    });
  });

  test('without scripts, and in print, there are pictures instead of canvases', async () => {
    const visible = (page: Page, selector: string) => page.locator(selector).filter({ visible: true }).count();
    await visit(report, { javaScriptEnabled: false }, async (page) => {
      expect([await visible(page, 'figure img'), await visible(page, 'canvas')]).toEqual([4, 0]);
    });
    await visit(report, {}, async (page) => {
      await unfold(page);
      expect([await visible(page, 'figure img'), await visible(page, 'canvas')]).toEqual([0, 5]);
      await page.emulateMedia({ media: 'print' });
      expect([await visible(page, 'figure img'), await visible(page, 'canvas')]).toEqual([5, 0]);
    });
  });

  test('the first stop of the keyboard is the skip link, and it shows', async () => {
    await visit(report, {}, async (page) => {
      await page.keyboard.press('Tab');
      const box = await page.evaluate(() => {
        const { className } = document.activeElement ?? {};
        return { className, top: document.activeElement?.getBoundingClientRect().top };
      });
      expect(box.className).toBe('skip');
      expect(box.top).toBeGreaterThanOrEqual(0);
    });
  });
});
