/** The page of `npm run compare` in a browser. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { shownComparison } from '../compare/lab-screens.ts';
import { hostileSides } from '../compare/series.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

describeInBrowser('a comparison in a browser', (pages) => {
  test('a hostile machine name brings no script, request or dialog; the page fits a phone and reads well in both themes', async () => {
    const path = join(pages.folder(), 'comparison.html');
    writeFileSync(path, (await shownComparison(hostileSides())).page());
    const address = pathToFileURL(path).href;
    const dialogs: string[] = [];
    const visit = await pages.visit(address, { viewport: { width: 400, height: 800 } }, async (page) => {
      page.on('dialog', (dialog) => dialogs.push(dialog.message()));
      await page.waitForTimeout(100);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
    });
    expect({ ...visit, dialogs }).toEqual({ messages: [], requests: [], dialogs: [] });
    for (const colorScheme of ['light', 'dark'] as const)
      await pages.visit(address, { colorScheme, bypassCSP: true }, async (page) => {
        expect(await violationsOf(page)).toEqual([]);
      });
  });

  test('on a phone, the summary shows both machines without scrolling', async () => {
    const path = join(pages.folder(), 'phone.html');
    const labs = new Set(['counters', 'numa']);
    const sides = ['epyc-kvm-2c', 'xeon-kvm-2c'].map((name) => referenceSide(name, labs)!);
    writeFileSync(path, (await shownComparison(sides)).page());
    await pages.visit(
      pathToFileURL(path).href,
      { viewport: { width: 400, height: 800 }, bypassCSP: true },
      async (page) => {
        const column = await page.locator('.series').first().locator('thead th').last().boundingBox();
        expect(column!.x + column!.width).toBeLessThanOrEqual(400);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
        expect(await violationsOf(page)).toEqual([]);
      },
    );
  });

  test('printing leaves the folds as they are, and prints no heading without its content', async () => {
    const path = join(pages.folder(), 'paper.html');
    const sides = ['epyc-kvm-2c', 'xeon-kvm-2c'].map((name) => referenceSide(name, new Set(['counters']))!);
    writeFileSync(path, (await shownComparison(sides)).page());
    await pages.visit(pathToFileURL(path).href, { bypassCSP: true }, async (page) => {
      await page.click('#machines summary');
      await page.emulateMedia({ media: 'print' });
      await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
      const shown = ['#machines table', '#cases h2', '#cases h3'].map((part) => page.locator(part).first().isVisible());
      expect(await Promise.all(shown)).toEqual([true, false, false]);
      const title = page.locator('figure > .caption').first();
      expect(await title.evaluate((element) => getComputedStyle(element).breakAfter)).toBe('avoid');
    });
  });

  test('the first screen has the ring, the lock, the counter and the barrier of four suites', async () => {
    const path = join(pages.folder(), 'four-suites.html');
    const labs = new Set(['latency', 'ringbuf', 'locks', 'counters', 'barriers', 'speedup']);
    const sides = ['zen3', 'zen5', 'zen1', 'xeon'].map((name) => referenceSide(`${name}-kvm-2c`, labs)!);
    writeFileSync(path, (await shownComparison(sides)).page());
    await pages.visit(pathToFileURL(path).href, { viewport: { width: 1280, height: 800 } }, async (page) => {
      const table = page.locator('.opening .series').first();
      const row = table.locator('tbody tr').nth(3);
      expect(await row.locator('th b').textContent()).toMatch(/^barrier/);
      const [cell, frame] = [await row.locator('td').nth(3).boundingBox(), await table.boundingBox()];
      expect(cell!.y + cell!.height).toBeLessThanOrEqual(800);
      expect(cell!.x + cell!.width).toBeLessThanOrEqual(frame!.x + frame!.width + 1);
    });
  });

  test('the first screen has both machines, the answer and its bars', async () => {
    const path = join(pages.folder(), 'two-machines.html');
    const sides = ['xeon-kvm-2c', 'laptop.simulated'].map(
      (name) => referenceSide(name, new Set(['counters', 'numa']))!,
    );
    writeFileSync(path, (await shownComparison(sides)).page());
    const visit = await pages.visit(
      pathToFileURL(path).href,
      { viewport: { width: 1280, height: 800 } },
      async (page) => {
        expect(await page.locator('.opening .sides li').count()).toBe(2);
        const chart = await page.locator('.opening .series-bar rect').first().boundingBox();
        expect(chart?.width).toBeGreaterThan(50);
        expect((chart?.y ?? 0) + (chart?.height ?? 0)).toBeLessThanOrEqual(800);
      },
    );
    expect(visit.messages).toEqual([]);
  });
});
