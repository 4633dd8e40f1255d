/** After the predictions, the course's page shows the figures that a lab's questions are about. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { LONG, writeCourse } from './course-page.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

async function revealAll(page: Page): Promise<void> {
  const fields = page.getByRole('textbox', { name: /^Your prediction/ });
  await fields.first().waitFor();
  for (const field of await fields.all()) await field.fill('2');
  const button = page.getByRole('button', { name: 'Show the recorded result' });
  for (let left = await button.count(); left > 0; left--) await button.first().click();
}

describeInBrowser("a lab on the course's page", ({ folder, visit }) => {
  let address = '';
  beforeAll(async () => {
    address = await writeCourse(folder(), 'labs.html', 'locks', 'structures', 'counters', 'numa', 'litmus');
  }, LONG.timeout);

  test.for([
    ['locks', [/^Contended.*: Fairness/]],
    ['structures', [/^Queue: Throughput/]],
    ['counters', [/Throughput/, /^Lost updates/, /^Retries/]],
    ['numa', [/^Random load/, /^Memory latency/, /^Contended by two nodes/, /^Near and far/]],
    ['litmus', [/^Plain data under an atomic flag/]],
  ] as const)('%s shows the figures that its handout names', LONG, async ([lab, titles]) => {
    await visit(`${address}#lab/${lab}`, { bypassCSP: true, viewport: { width: 400, height: 800 } }, async (page) => {
      await revealAll(page);
      const shown = await page.locator('.round h3, .discussion h3').allTextContents();
      expect(shown).toEqual(expect.arrayContaining(titles.map((title) => expect.stringMatching(title))));
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
      expect(await violationsOf(page)).toEqual([]);
    });
  });
});
