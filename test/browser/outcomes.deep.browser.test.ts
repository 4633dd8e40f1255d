/** The report of a litmus run in a browser: readable in both colour schemes, and on a phone. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { renderPage } from '../../src/report/page/page.ts';
import { outcomeCell } from '../report/outcome-cells.ts';
import { recordOf } from '../report/thread-cells.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

describeInBrowser('outcomes in a browser', (pages) => {
  let address = '';

  beforeAll(async () => {
    const cells = (['js', 'wasm'] as const).flatMap((backend) => [
      outcomeCell('sb', 'interesting', 50_000, backend),
      outcomeCell('mp', 'forbidden', 0, backend),
    ]);
    const path = join(pages.folder(), 'outcomes.html');
    const record = recordOf(cells, { x: null, views: ['outcomes'] });
    writeFileSync(path, await renderPage(record, { fileName: 'run.json', sha256: 'f00d' }));
    address = pathToFileURL(path).href;
  });

  test.for(['light', 'dark'] as const)('axe finds no violation (%s)', async (colorScheme) => {
    await pages.visit(address, { colorScheme, bypassCSP: true }, async (page) => {
      expect(await violationsOf(page)).toEqual([]);
    });
  });

  test('at 400 px the table scrolls, not the page', async () => {
    const { messages } = await pages.visit(address, { viewport: { width: 400, height: 800 } }, async (page) => {
      const [content, window] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
      expect(content).toBeLessThanOrEqual(window);
    });
    expect(messages).toEqual([]);
  });
});
