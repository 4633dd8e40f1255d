/** The index of a results folder in a browser: filtered, and two runs marked for `compare`. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { writeIndex } from '../../src/compare/index-page/write-index.ts';
import { writeWhole } from '../../src/io/write.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { hostileSides, seriesRun } from '../compare/series.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

const HOSTILE_FILE = `<img src=x onerror=alert(3)> '$(id)'.json`;

describeInBrowser('the index in a browser', ({ folder, visit }) => {
  let address = '';

  beforeAll(() => {
    const write = (path: string, record: LabResult) => writeWhole(join(folder(), path), JSON.stringify(record));
    write('ringbuf/old.json', seriesRun({ name: 'old', runs: 1, machine: { label: 'desk' } }, 0));
    write('ringbuf/new.json', seriesRun({ name: 'new', runs: 1, machine: { label: 'lap' } }, 1));
    const [one, other] = hostileSides().map(({ runs }) => runs[0].record);
    write('locks/one.json', one);
    write(`locks/${HOSTILE_FILE}`, other);
    address = pathToFileURL(writeIndex(folder())).href;
  });

  const rows = (page: Page) => page.locator('.runs > li').filter({ visible: true });
  const comparison = (page: Page) => page.locator('.comparison');

  test('lab, machine and date filter the rows', async () => {
    const { messages, requests } = await visit(address, {}, async (page) => {
      const count = async (filter: Readonly<Record<string, string>>) => {
        for (const id of ['lab', 'machine']) await page.selectOption(`#${id}`, filter[id] ?? '');
        for (const id of ['from', 'to']) await page.fill(`#${id}`, filter[id] ?? '');
        return rows(page).count();
      };
      const [desk] = await page.locator('#machine option', { hasText: 'desk' }).allTextContents();
      expect(await count({})).toBe(4);
      expect(await count({ lab: 'ringbuf' })).toBe(2);
      expect(await count({ machine: desk })).toBe(1);
      expect(await count({ lab: 'ringbuf', from: '2026-12-02' })).toBe(1);
      expect(await count({ lab: 'ringbuf', to: '2026-12-01' })).toBe(1);
      expect(await page.locator('#status').textContent()).toMatch(/^1 of 4 runs/);
    });
    expect({ messages, requests }).toEqual({ messages: [], requests: [] });
  });

  test('two runs are marked by keyboard, which shows the command that compares them and no ratio', async () => {
    const { messages, requests } = await visit(address, {}, async (page) => {
      await page.selectOption('#lab', 'ringbuf');
      const [first, second] = await rows(page).locator('input').all();
      await first.focus();
      await page.keyboard.press('Space');
      expect(await comparison(page).textContent()).toMatch(/another.*ringbuf/);
      expect(await page.locator('.runs input:disabled').count()).toBe(2);
      await second.focus();
      await page.keyboard.press('Space');
      const text = await comparison(page).textContent();
      expect(text).not.toMatch(/\dx\b/);
      expect(text).toContain(`npm run compare -- ${folder()}/ringbuf/old.json ${folder()}/ringbuf/new.json`);
      await comparison(page).locator('button').press('Enter');
      await comparison(page).getByText('Copied').waitFor();
    });
    expect({ messages, requests }).toEqual({ messages: [], requests: [] });
  });

  test('hostile names of machines, labs and files start no script, no request and no dialog, and the command quotes them', async () => {
    const dialogs: string[] = [];
    const { messages, requests } = await visit(address, {}, async (page) => {
      page.on('dialog', (dialog) => {
        dialogs.push(dialog.message());
        void dialog.dismiss();
      });
      for (const box of await page.locator('.runs input[name^="locks/"]').all()) await box.check();
      expect(await page.locator('img, [onerror], main script').count()).toBe(0);
      const quoted = HOSTILE_FILE.replaceAll("'", "'\\''");
      expect(await comparison(page).locator('code').textContent()).toContain(`'${folder()}/locks/${quoted}'`);
    });
    expect({ dialogs, messages, requests }).toEqual({ dialogs: [], messages: [], requests: [] });
  });

  test('without scripts there is the list, and nothing that needs them', async () => {
    await visit(address, { javaScriptEnabled: false }, async (page) => {
      expect(await rows(page).count()).toBe(4);
      expect(await page.locator('input, select').filter({ visible: true }).count()).toBe(0);
    });
  });

  test.for(['light', 'dark'] as const)(
    'axe finds nothing in a comparison, and a phone does not scroll sideways (%s)',
    async (colorScheme) => {
      await visit(address, { colorScheme, bypassCSP: true, viewport: { width: 400, height: 800 } }, async (page) => {
        for (const box of await page.locator('.runs input[name^="ringbuf/"]').all()) await box.check();
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
        expect(await violationsOf(page)).toEqual([]);
      });
    },
  );
});
