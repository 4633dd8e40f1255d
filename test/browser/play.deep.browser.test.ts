/** The page of `npm run play` in a browser: a lock is broken by keyboard, a link leads to a step, and text stays text. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { playData } from '../../src/check/play/write/play-data.ts';
import { playPage } from '../../src/check/play/write/play-page.ts';
import { programsFor } from '../../src/check/programs-for.ts';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { plannedOf } from '../../src/course/puzzle.ts';
import { puzzlePage } from '../../src/course/puzzle-page.ts';
import { judgeSchedule } from '../../src/course/schedule-rung.ts';
import { subjectAt } from '../../src/kernel/registry.ts';
import { FLAG_LOCK, HOSTILE } from '../check/play/flag-lock.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

const BROKEN = 'Broken. Threads 0 and 1 are in the critical section at the same time.';

describeInBrowser('the page of npm run play in a browser', ({ folder, visit }) => {
  let address = '';

  beforeAll(async () => {
    const file = join(folder(), 'flag.ts');
    writeFileSync(file, FLAG_LOCK);
    const subject = await subjectAt(file);
    const plans = await programsFor(subject);
    if (typeof plans === 'string') throw new Error(plans);
    const shown = plans.slice(0, 2).map((planned, index) => ({ planned, index }));
    const page = join(folder(), 'flag.html');
    writeFileSync(page, await playPage(subject, playData(subject, shown)));
    address = pathToFileURL(page).href;
  });

  const said = (page: Page) => page.getByRole('status').textContent();

  test('by keyboard alone both threads get inside, and the link leads there', async () => {
    let link = '';
    const { messages, requests } = await visit(address, {}, async (page) => {
      await page.getByRole('combobox').focus(); // as after a program has been chosen
      for (const key of '01010') await page.keyboard.press(key);
      expect(await said(page)).toContain(BROKEN);
      await expect.poll(() => said(page)).toContain('It can be done with 2.');
      await expect.poll(() => page.url()).toMatch(/AAEAAQA$/);
      link = page.url();
      await page.keyboard.press('ArrowLeft');
      expect(await said(page)).not.toContain('Broken');
      await page.keyboard.press('B'); // Caps Lock
      await expect.poll(() => said(page)).toMatch(/2 preemptions.*no schedule/);
    });
    expect([...messages, ...requests]).toEqual([]);
    await visit(link, {}, async (page) => expect(await said(page)).toContain(BROKEN));
    await visit(link.replace(/\/[0-9a-f]{12}/, '/000000000000'), {}, async (page) =>
      expect(await said(page)).toContain('another version'),
    );
  });

  test.for(['light', 'dark'] as const)(
    'on a phone nothing sticks out, and axe finds no violation (%s)',
    async (colorScheme) => {
      await visit(
        address,
        { viewport: { width: 400, height: 800 }, colorScheme, hasTouch: true, bypassCSP: true },
        async (page) => {
          await page.getByRole('combobox').selectOption({ index: 1 });
          await page.getByRole('button', { name: /^2/ }).tap();
          await page.getByRole('button', { name: 'Run to its next wait' }).first().tap();
          expect(await page.locator('li[aria-current]').count()).toBe(1);
          expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(400);
          expect(await page.locator('label').textContent()).toContain(HOSTILE);
          expect(await violationsOf(page)).toEqual([]);
        },
      );
    },
  );
});

describeInBrowser('the page of an exercise on schedules', ({ folder, visit }) => {
  async function exercisePage(only?: string, showsSolutions = true) {
    const folderOf61 = exerciseFolders().find((path) => path.includes('/6.1-')) ?? '';
    const { id, puzzles: all = [] } = (await exerciseIn(folderOf61)).exercise;
    const puzzles = all.filter(({ name }) => name === (only ?? name));
    const shown = puzzles.map((puzzle, index) => ({ index, planned: plannedOf(puzzle) }));
    const file = join(folder(), 'exercise.html');
    writeFileSync(file, await puzzlePage(id, puzzles, shown, showsSolutions));
    return { puzzles, url: pathToFileURL(file).href };
  }

  test('says that the bug has happened before the last thread has ended', async () => {
    await visit((await exercisePage('ring')).url, {}, async (page) => {
      for (const key of '0111') await page.keyboard.press(key);
      expect(await page.getByRole('status').textContent()).toContain('Keep running thread 0');
    });
  });

  test('with solutions off, no button or key solves a puzzle', async () => {
    await visit((await exercisePage('flag-lock', false)).url, { reducedMotion: 'reduce' }, async (page) => {
      expect(await page.getByRole('button', { name: /Shortest|still go wrong/ }).count()).toBe(0);
      for (const key of 'bw') {
        const press = (key: string): boolean => dispatchEvent(new KeyboardEvent('keydown', { key, cancelable: true }));
        expect(await page.evaluate(press, key), `${key} is ignored`).toBe(true);
      }
      await page.keyboard.press('h');
      await page.getByText('A schedule with 2 preemptions breaks it.').waitFor();
      expect(await page.locator('header').textContent()).toContain('0 solved');
    });
  });

  test("the player's own answers are there at the next visit", async () => {
    const { puzzles, url } = await exercisePage();
    await visit(url, { reducedMotion: 'reduce' }, async (page) => {
      for (const key of '011100') await page.keyboard.press(key);
      for (const [index, name, said] of [
        [1, 'It holds', 'Nothing breaks it.'],
        [2, 'Shortest way', 'Broken.'],
      ] as const) {
        await page.getByRole('combobox').selectOption({ index });
        await page.getByRole('button', { name }).click();
        await page.getByRole('status').getByText(said).waitFor();
      }
      await page.goto(url);
      expect(await page.locator('option', { hasText: '✓' }).allTextContents()).toEqual([
        'Flag lock ✓',
        'Exchange lock ✓',
      ]);
      await page.getByRole('button', { name: 'My answer' }).click();
      await expect.poll(() => judgeSchedule(puzzles[0], page.url()).verdict).toBe('pass');
    });
  });

  test('what is broken there counts in the exercise', async () => {
    const { puzzles, url } = await exercisePage();
    const { messages } = await visit(url, {}, async (page) => {
      for (const key of '011100') await page.keyboard.press(key);
      expect(await page.getByRole('status').textContent()).toContain('Broken. Both threads are inside. Score: 2');
      const judged = () => judgeSchedule(puzzles[0], page.url());
      await expect.poll(judged).toEqual({ verdict: 'pass', costs: { preemptions: 2 } });
      expect(judgeSchedule(puzzles[1], page.url())).toMatchObject({ verdict: 'fail' });
    });
    expect(messages).toEqual([]);
  });
});
