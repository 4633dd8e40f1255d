/** A week's page: its lesson, its puzzles, and what a teacher marks. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { unzipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { readMarkingCsv } from '../../src/course/grade/marking-table.ts';
import { download, exercise, goTo, grade, LONG, PASS_ON, tokenRing, writeCourse } from './course-page.ts';
import { describeInBrowser, violationsOf } from './pages.ts';

describeInBrowser("a week's page", ({ folder, visit }) => {
  let address = '';
  beforeAll(async () => {
    address = await writeCourse(folder(), 'week.html', 'lesson:0', '0.1', 'ladder', '2.4', '--no-solutions');
  }, LONG.timeout);

  test('it opens with a lesson, whose program can be broken', LONG, async () => {
    const { messages } = await visit(address, { bypassCSP: true }, async (page) => {
      const scheduler = page.frameLocator('.lesson iframe');
      for (const thread of [0, 0, 1, 1, 0]) await scheduler.locator('.step').nth(thread).click();
      await scheduler.getByText('The cache holds 10, but the price is 12.').waitFor();
      expect(await violationsOf(page)).toEqual([]);
    });
    expect(messages).toEqual([]);
  });

  test('the philosophers show their own code on a small screen', LONG, async () => {
    await visit(`${address}#2.4`, { viewport: { width: 1366, height: 680 } }, async (page) => {
      const scheduler = page.frameLocator('.bench iframe');
      await scheduler.locator('select').selectOption({ label: 'Dining philosophers' });
      const card = scheduler.locator('.step').first();
      await card.click();
      expect(await card.locator('.current').textContent()).toBe('lock(words, right);');
      expect(await card.locator('code').textContent()).toBe('lock(FORK_1)');
      const box = await card.boundingBox();
      expect(box && box.y + box.height).toBeLessThan(680);
      expect(await scheduler.locator('main').textContent()).not.toMatch(/compareExchange|park\(/);
    });
  });

  test('an answer to a replaced question stays with it, and a lab is gathered without code', LONG, async () => {
    const old = { 'question/2.4/Predict 1': 'An old question?', 'written/2.4/Predict 1': 'An old answer' };
    await visit(`${address}#2.4`, {}, async (page) => {
      const field = page.getByLabel('Your prediction for question 1');
      await field.fill('A new answer');
      const buffer = Buffer.from(JSON.stringify(old));
      await page.locator('input[type=file]').setInputFiles({ name: 'page.json', mimeType: 'text/plain', buffer });
      await page.locator('.earlier').waitFor();
      expect(await page.locator('.earlier > *').allTextContents()).toEqual([
        'Predict 1: An old question?',
        'An old answer',
      ]);
      expect(await field.inputValue()).toBe('A new answer');
      await download(page, join(folder(), 'no-code', 'bo.zip'));
    });
    const sheet = (): string => readFileSync(join(folder(), 'sheet/marking.csv'), 'utf8');
    expect((await exercise(folder(), 'grade', 'no-code', '--out', 'sheet')).code).toBe(0);
    expect(sheet()).toMatch(/,Predict 1,.*,A new answer,.*\n.*,An old question\?,bo,,answered,An old answer,/);
    const { text } = await exercise(folder(), 'grade', 'no-code', 'lab:ladder', '--out', 'sheet');
    expect(text).toContain('There are also answers for 2.4.');
    const rows = readMarkingCsv(Buffer.from(sheet()))?.map(
      ({ handout, student, status }) => `${handout}, ${student}, ${status}`,
    );
    expect(new Set(rows)).toEqual(new Set(['Lab ladder, bo, blank']));
  });

  test.for([
    { userAgent: 'Mozilla/5.0 Gecko/20100101 Firefox/140.0', notices: 1 },
    { userAgent: 'Mozilla/5.0 (KHTML, like Gecko) Chrome/140.0.0.0', notices: 0 },
  ])('only Firefox is told about its storage: $userAgent', async ({ userAgent, notices }) => {
    await visit(`${address}#0.1`, { userAgent }, async (page) => {
      await page.getByLabel('Your name').waitFor();
      expect(await page.getByRole('status').filter({ hasText: 'Firefox' }).count()).toBe(notices);
    });
  });

  test('written answers reach the teacher, can be cleared, and come back from unzipped files', LONG, async () => {
    const path = join(folder(), 'class', 'ada.zip');
    await visit(`${address}#0.1`, {}, async (page) => {
      const [name, prediction] = [page.getByLabel('Your name'), page.getByLabel(/^Your prediction/).first()];
      await name.fill('Ada L.');
      await prediction.fill('Twelve hops');
      await grade(page, tokenRing(PASS_ON));
      await page.evaluate(() => location.assign('#lab/ladder'));
      await page.getByLabel('Your prediction for question 1').and(page.locator('.prediction')).first().fill('7 ns');
      await goTo(page, '0.1');
      await download(page, path);

      page.once('dialog', (dialog) => dialog.dismiss());
      await page.getByRole('button', { name: 'Clear work' }).click();
      expect(await prediction.inputValue()).toBe('Twelve hops');
      page.once('dialog', (dialog) => dialog.accept());
      await page.getByRole('button', { name: 'Clear work' }).click();
      await page.getByText('0 of 2 passed').waitFor();
      expect([await name.inputValue(), await prediction.inputValue()]).toEqual(['', '']);
      expect(await page.evaluate(() => Object.values(localStorage).join(''))).toBe('');

      await prediction.fill('A second thought');
      const files = Object.entries(unzipSync(readFileSync(path))).map(([entry, bytes]) => ({
        name: basename(entry),
        mimeType: 'text/plain',
        buffer: Buffer.from(bytes),
      }));
      await page.locator('input[type=file]').setInputFiles(files);
      await page.getByText('Loaded 0.1.').waitFor();
      await page.getByText('1 of 2 passed').waitFor();
      expect([await name.inputValue(), await prediction.inputValue()]).toEqual([
        'Ada L.',
        'A second thought\n\nTwelve hops',
      ]);
    });
    await exercise(folder(), 'grade', 'class', '--out', 'grades');
    const written = readFileSync(join(folder(), 'grades/written/ada.txt'), 'utf8');
    expect(written).toMatch(/Name: Ada L\.\n\n\[0\.1\] Predict.*\w.*\n {4}Twelve hops\n\n\[lab\/ladder\] .*\n {4}7 ns/);
  });
});
