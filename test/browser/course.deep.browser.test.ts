/** The page of an attempt in a browser: readable, by keyboard as well, and a step shows its causes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { counterexamplePage } from '../../src/course/counterexample/page.ts';
import { playableOf } from '../../src/course/counterexample/playable.ts';
import { coursePage } from '../../src/course/page.ts';
import type { Run } from '../../src/net/trace.ts';
import { failed, passed } from '../course/attempt.ts';
import { exerciseOf, withFailure } from '../course/variants.ts';
import { gridRun, paxosRun } from '../net/runs.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

describeInBrowser('the page of an attempt in a browser', ({ folder, visit }) => {
  const addresses: Record<string, string> = {};

  beforeAll(() => {
    const story = (run: Run) => failed({ story: { kind: 'network', ...run } });
    for (const [name, source] of Object.entries({
      paxos: story(paxosRun(3)),
      grid: story(gridRun()),
      pass: passed(),
    })) {
      const path = join(folder(), `${name}.html`);
      writeFileSync(path, coursePage(source));
      addresses[name] = pathToFileURL(path).href;
    }
  });

  test("a learner's counterexample opens at its end, and the page checks another order itself", async () => {
    const { exercise } = await exerciseOf('1.1');
    const { replace } = exercise.mistakes.find(({ name }) => name === 'publishes before the slot is written')!;
    const playable = await withFailure('1.1', { replace }, /^two threads$/, (one) =>
      playableOf(exercise, one!.story!, one!.sentence, ''),
    );
    const path = join(folder(), 'play.html');
    writeFileSync(path, await counterexamplePage(playable!));
    await visit(pathToFileURL(path).href, {}, async (page) => {
      const message = page.locator('.message');
      expect(await message.textContent()).toContain('it read a slot before the item was in it');
      await page.locator('.steps li button').first().click();
      expect(await page.locator('.steps li').count()).toBe(1);
      await page.getByRole('button', { name: 'Can it still go wrong?' }).click();
      await message.getByText('Yes,').waitFor();
    });
  });

  test.for([
    ['paxos', 'light'],
    ['paxos', 'dark'],
    ['pass', 'dark'],
  ] as const)('axe finds no violation (%s, %s)', async ([name, colorScheme]) => {
    await visit(addresses[name], { colorScheme, bypassCSP: true }, async (page) => {
      await page.evaluate(() => {
        for (const details of document.querySelectorAll('details')) details.open = true;
      });
      expect(await violationsOf(page)).toEqual([]);
    });
  });

  test('on a phone all nodes are in sight, and the console stays empty', async () => {
    for (const address of Object.values(addresses)) {
      const { messages, requests } = await visit(address, { viewport: { width: 400, height: 800 } }, async (page) => {
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
        const names = await page.locator('.space-time .name:visible').all();
        expect(names.length > 0).toBe(address !== addresses.pass);
        for (const name of names) {
          const { x, width } = (await name.boundingBox()) as { x: number; width: number };
          expect(x + width).toBeLessThan(400);
          expect(width).toBeGreaterThan(10); // not shrunk to fit
        }
      });
      expect([...messages, ...requests]).toEqual([]);
    }
  });

  test('on a phone a table with long headings shows its last column', async () => {
    const head = ['design', 'if independent', 'simulated', 'records per loss'];
    const tables = [{ title: 'Losses', head, rows: [['3 replicas in 3 racks, nightly backup', '211', '1,209', '5']] }];
    const path = join(folder(), 'table.html');
    writeFileSync(path, coursePage({ ...passed(), tables }));
    await visit(pathToFileURL(path).href, { viewport: { width: 400, height: 800 } }, async (page) => {
      const { x, width } = (await page.getByText(head[3]).boundingBox()) as { x: number; width: number };
      expect(x + width).toBeLessThanOrEqual(400);
    });
  });

  test('a step that was touched stays marked', async () => {
    await visit(addresses.paxos, { viewport: { width: 400, height: 800 }, hasTouch: true }, async (page) => {
      await page.locator('.narrow .step circle').first().tap();
      expect(await page.locator('.marked').count()).toBe(1);
    });
  });

  const counts = (page: Page) =>
    page.evaluate(() =>
      ['before', 'chosen', 'after', 'concurrent'].map(
        (kind) => document.querySelectorAll(`.step[data-is="${kind}"]`).length,
      ),
    );

  test('arrow keys go from step to step, and each shows what came before it and after it', async () => {
    await visit(addresses.paxos, {}, async (page) => {
      const said = () => page.locator('.wide .pointed').textContent();
      const all = await page.locator('.wide .step').count();
      await page.locator('.wide .scroll').focus();
      await page.keyboard.press('Home');
      expect(await said()).toMatch(
        /^p1 at 0 ms: sends prepare ballot 1 to a1, a2, a3\. 0 steps before it, \d+ after it/,
      );
      await page.keyboard.press('ArrowRight');
      expect(await said()).toMatch(/^p2 at 0 ms/);
      await page.keyboard.press('ArrowDown');
      const [before, chosen, after, concurrent] = await counts(page);
      expect([chosen, before + chosen + after + concurrent]).toEqual([1, all]);
      expect(Math.min(before, after, concurrent)).toBeGreaterThan(0);
      await page.keyboard.press('Escape');
      expect(await page.locator('.marked').count()).toBe(0);
    });
  });

  test('pointing at a step marks as well, and one window of time is open', async () => {
    await visit(addresses.grid, {}, async (page) => {
      const isOpen = () =>
        page.evaluate(() => [...document.querySelectorAll('.wide details')].map((one) => one.hasAttribute('open')));
      await page.locator('.wide summary').first().click();
      expect((await isOpen()).filter(Boolean)).toHaveLength(1);
      expect((await isOpen())[0]).toBe(true);
      await page.locator('.wide [open] .step circle').nth(5).hover();
      expect((await counts(page))[1]).toBe(1);
    });
  });
});
