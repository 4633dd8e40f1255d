/** The page of a collection: nothing in a file that people hand in becomes more than text. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { runOf, sped } from '../compare/class.ts';
import { runOn } from '../compare/series.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

const HOSTILE = [
  '<img src=http://127.0.0.1:9/x onerror=alert(1)>',
  '"><svg onload=alert(2)>',
  '</title></script><script>alert(3)</script>',
  "' onmouseover='alert(4)",
  '<iframe src="javascript:alert(5)"></iframe><!--',
  '\u202e=cmd()\u0000\u2028',
];

describeInBrowser('a collection in a browser', ({ folder, visit }) => {
  let address = '';

  beforeAll(async () => {
    const handedIn = join(folder(), 'class');
    mkdirSync(handedIn);
    for (const [i, text] of HOSTILE.entries()) {
      const run = runOf(text, { runId: `${i}${text}`, lab: { ...runOf('').lab, name: text } });
      const { machine, sections, cells } = run;
      const hostile = {
        ...sped(run, i === 0 ? 0.1 : 1),
        machine: { ...machine, profile: text, cpu: { ...machine.cpu, model: text } },
        sections: sections.map((section) => ({ ...section, title: text, question: text })),
        cells: cells.map((cell) => ({ ...cell, checks: { invariantsHeld: i !== 1, details: [text] } })),
      };
      writeFileSync(join(handedIn, `${i}.json`), JSON.stringify(hostile));
      writeFileSync(join(handedIn, `<img src=x onerror=alert(${i})>.json`), '{"schema": "lab-result", <b>');
    }
    const page = join(folder(), 'collection.html');
    writeFileSync(page, renderCollection(await collect([handedIn], new AbortController().signal, () => {})));
    address = pathToFileURL(page).href;
  });

  test('hostile names of machines start no script, no request and no dialog', async () => {
    const dialogs: string[] = [];
    const { messages, requests } = await visit(address, {}, async (page) => {
      page.on('dialog', (dialog) => {
        dialogs.push(dialog.message());
        void dialog.dismiss();
      });
      await page.reload();
      for (const details of await page.locator('details').all()) await details.locator('summary').click();
      await page.locator('circle').last().hover({ force: true });
      expect(await page.locator('script, img, iframe, [onload], [onerror], [onmouseover]').count()).toBe(0);
      expect(await page.locator('main').textContent()).toContain(HOSTILE[0]);
    });
    expect({ dialogs, messages, requests }).toEqual({ dialogs: [], messages: [], requests: [] });
  });

  test('a click on a column sorts the machines, and those without a value stay last', async () => {
    const fleet = join(folder(), 'fleet');
    mkdirSync(fleet);
    for (const [label, ns] of Object.entries({ a: 100, b: 2000, c: 100, d: 400 })) {
      const run = runOn({ label, cpus: 4, sweep: label === 'a' ? [1] : [1, 4], costNs: () => ns });
      writeFileSync(join(fleet, `${label}.json`), JSON.stringify(run));
    }
    const file = join(folder(), 'fleet.html');
    writeFileSync(file, renderCollection(await collect([fleet], new AbortController().signal, () => {})));
    const { messages } = await visit(pathToFileURL(file).href, {}, async (page) => {
      for (const [name, order] of [
        ['4 threads', 'cdba'],
        ['4 threads', 'bdca'],
        ['Machine', 'abcd'],
      ]) {
        await page.getByRole('button', { name }).click();
        const names = await page.locator('.sortable tbody b').allTextContents();
        expect(names.join('').replaceAll(' (outlier)', '')).toBe(order);
      }
    });
    expect(messages).toEqual([]);
  });

  test.for(['light', 'dark'] as const)(
    'axe finds nothing, and a phone does not scroll sideways (%s)',
    async (colorScheme) => {
      await visit(address, { colorScheme, bypassCSP: true, viewport: { width: 400, height: 800 } }, async (page) => {
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
        expect(await violationsOf(page)).toEqual([]);
      });
    },
  );
});
