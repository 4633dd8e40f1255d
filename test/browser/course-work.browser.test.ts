/** The course's page loses none of a student's work, and leaves none for the next student. */
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync, zipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { readMarkingCsv } from '../../src/course/grade/marking-table.ts';
import { download, exercise, goTo, grade, LONG, load, tokenRing, write, writeCourse } from './course-page.ts';
import { describeInBrowser } from './pages.ts';

const editorText = (page: Page): Promise<string | null> => page.locator('.cm-content').textContent();
const notice = (page: Page): Promise<string | null> => page.locator('.notice[role=status]').textContent();
const predictions = (page: Page): Locator => page.getByRole('textbox', { name: /^Your prediction/ });

async function predictAll(page: Page, text: string): Promise<void> {
  await predictions(page).first().waitFor();
  for (const field of await predictions(page).all()) await field.fill(text);
}

async function showResults(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Show the recorded result' });
  for (let left = await button.count(); left > 0; left--) await button.first().click();
}

async function clearWork(page: Page): Promise<void> {
  page.once('dialog', (dialog) => dialog.accept());
  await page.getByRole('button', { name: 'Clear work' }).click();
}

async function expectNoUndoTo(page: Page, text: string): Promise<void> {
  for (let step = 0; step < 3; step++) {
    await page.locator('.cm-content').press('ControlOrMeta+z');
    expect(await editorText(page)).not.toContain(text);
  }
}

describeInBrowser("work on the course's page", ({ folder, visit }) => {
  let first = '';
  let second = '';
  const path = (name: string): string => join(folder(), name);

  beforeAll(async () => {
    first = await writeCourse(folder(), 'week-1.html', 'lesson:0', '0.1', '1.2', 'lab:locks');
    second = await writeCourse(folder(), 'week-2.html', '2.3');
  }, LONG.timeout);

  test('predictions that were changed in another browser keep both texts', LONG, async () => {
    await visit(`${first}#lab/locks`, {}, async (page) => {
      await predictAll(page, 'draft');
      await download(page, path('draft.zip'));
      await visit(`${first}#lab/locks`, {}, async (other) => {
        await load(other, path('draft.zip'));
        await predictAll(other, 'final');
        await showResults(other);
        await download(other, path('final.zip'));
      });
      expect(await load(page, path('final.zip'))).toContain('both texts');
      await load(page, path('final.zip'));
      for (const field of await predictions(page).all()) expect(await field.inputValue()).toBe('draft\n\nfinal');
    });
  });

  test.for([
    ['not 32 messages', '32 messages'],
    ['32 messages', 'not 32 messages'],
  ])('the answers "%s" and "%s" are both kept', LONG, async ([own, loaded]) => {
    await visit(`${first}#0.1`, {}, async (page) => {
      await predictions(page).first().fill(loaded);
      await download(page, path('answer.zip'));
      await predictions(page).first().fill(own);
      await load(page, path('answer.zip'));
      expect(await predictions(page).first().inputValue()).toBe(`${own}\n\n${loaded}`);
    });
  });

  test("it asks before it merges another student's download", LONG, async () => {
    await visit(`${first}#0.1`, {}, async (page) => {
      await page.getByLabel('Your name').fill('Bob');
      await write(page, '// by Bob');
      await download(page, path('bob.zip'));
      await page.getByLabel('Your name').fill('Ada');
      await write(page, '// by Ada');
      const stored = (): Promise<object> => page.evaluate(() => ({ ...localStorage }));
      const before = await stored();
      page.once('dialog', (dialog) => dialog.dismiss());
      await load(page, path('bob.zip'));
      expect(await stored()).toEqual(before);

      page.on('dialog', (dialog) => dialog.accept());
      await load(page, path('bob.zip'));
      expect([await editorText(page), await page.getByLabel('Your name').inputValue()]).toEqual(['// by Bob', 'Ada']);
    });
  });

  test("a week's download restores the code of other weeks after Clear work", LONG, async () => {
    await visit(`${first}#1.2`, {}, async (page) => {
      await write(page, '// week 1');
      await page.evaluate(() => localStorage.setItem('crosscore course/file/20.1', "// the teacher's own exercise"));
      await page.goto(second);
      await write(page, '// week 2');
      const stored = (): Promise<object> => page.evaluate(() => ({ ...localStorage }));
      const before = await stored();
      await download(page, path('weeks.zip'));
      const files = unzipSync(readFileSync(path('weeks.zip')));
      expect(Object.keys(files)).toContain('workspace/1.2-batch-the-barrier.ts');
      expect(strFromU8(files['workspace/2.3-barrier.ts'])).toBe('// week 2');
      await clearWork(page);
      await load(page, path('weeks.zip'));
      expect(await stored()).toEqual(before);
    });
  });

  test('after Start over and Clear work, undo brings nothing back', LONG, async () => {
    await visit(`${first}#0.1`, {}, async (page) => {
      await page.getByLabel('Your name').pressSequentially('Ada');
      await write(page, '// by Ada');
      await page.getByText('Earlier versions', { exact: true }).click();
      await page.getByRole('button', { name: 'Start over' }).click();
      await clearWork(page);
      await expectNoUndoTo(page, 'Ada');
      await page.getByLabel('Your name').press('ControlOrMeta+z');
      expect(await page.evaluate(() => Object.values(localStorage).join(''))).toBe('');
    });
  });

  test('after Clear work, a second tab has nothing to undo', LONG, async () => {
    await visit(`${first}#0.1`, {}, async (page) => {
      await write(page, '// by Ada');
      const other = await page.context().newPage();
      await other.goto(second);
      await clearWork(other);
      await page.locator('.cm-content').getByText('TODO 0.1').waitFor();
      await expectNoUndoTo(page, 'Ada');
    });
  });

  test('0.1 links its lesson, and a failed stage states its property as a requirement', LONG, async () => {
    await visit(first, {}, async (page) => {
      await goTo(page, '0.1');
      expect.soft(await page.locator('.prose a[href="#lesson/0"]').count()).toBe(1);
      await grade(page, tokenRing(''));
      expect(await page.locator('.rungs .fail p').textContent()).toMatch(/^Required: /);
    });
  });

  test('a result survives following a link and going back, but not Clear work', LONG, async () => {
    await visit(`${first}#0.1`, {}, async (page) => {
      const verdict = page.locator('.bench .result[role=status]');
      const failure = await grade(page, tokenRing(''));
      const evidence = await page.locator('.evidence').textContent();
      const leaveAndReturn = async (): Promise<void> => {
        await page.locator('.prose a[href="#lesson/0"]').click();
        await verdict.waitFor({ state: 'detached' });
        await page.goBack();
      };
      await leaveAndReturn();
      expect([await verdict.textContent(), await page.locator('.evidence').textContent()]).toEqual([failure, evidence]);
      expect(await page.locator('.outdated').count()).toBe(0);

      await write(page, '// changed');
      await leaveAndReturn();
      expect([await verdict.textContent(), await page.locator('.outdated').count()]).toEqual([failure, 1]);
      await clearWork(page);
      await page.locator('.cm-content').getByText('TODO 0.1').waitFor();
      expect(await verdict.textContent()).not.toBe(failure);
    });
  });

  test('a file that is too large is rejected with the limit', LONG, async () => {
    writeFileSync(path('0.1-pass-it-on.ts'), Buffer.alloc(2 ** 21, ' '));
    await visit(`${first}#0.1`, {}, async (page) => {
      expect(await load(page, path('0.1-pass-it-on.ts'))).toContain('found 2 MiB where the limit is 1 MiB');
    });
  });

  test('an archive that is too large, packed or unpacked, is rejected with the limit', LONG, async () => {
    writeFileSync(path('huge.zip'), '');
    truncateSync(path('huge.zip'), 2 ** 29);
    const copies = Array.from({ length: 300 }, (_, at) => [`${at}/0.1-pass-it-on.ts`, Buffer.alloc(2 ** 20, ' ')]);
    writeFileSync(path('copies.zip'), zipSync(Object.fromEntries(copies), { level: 1 }));
    await visit(`${first}#0.1`, {}, async (page) => {
      expect(await load(page, path('huge.zip'))).toContain('found 512 MiB where the limit is 256 MiB');
      expect(await load(page, path('copies.zip'))).toContain('found 300 MiB where the limit is 256 MiB');
    });
  });

  test('a download with only lab answers counts them', LONG, async () => {
    await visit(`${first}#lab/locks`, {}, async (page) => {
      await predictions(page).first().fill('2');
      await download(page, path('lab.zip'));
      expect(await notice(page)).toContain('has 1 written answer.');
    });
  });

  test("a lab's open questions reach the marking sheet", LONG, async () => {
    await visit(`${first}#lab/locks`, {}, async (page) => {
      await predictions(page).first().waitFor();
      const items = page.locator('xpath=//p[contains(., "Explain what you see:")]/following-sibling::ul[1]/li');
      expect(await items.count()).toBeGreaterThan(0);
      expect(await items.getByRole('textbox').count()).toBe(await items.count());
      await items.getByRole('textbox').last().fill('It is fair enough.');
      const answers = page.locator('.discussion ~ details:visible');
      expect(await page.locator('.discussion table:visible').or(answers).count()).toBe(0);
      await predictAll(page, '2');
      await showResults(page);
      expect(await page.locator('.discussion table:visible').count()).toBeGreaterThan(0);
      expect(await answers.count()).toBe(await page.locator('.discussion').count());
      await download(page, path('class/ada.zip'));
    });
    await exercise(folder(), 'grade', 'class', 'lab:locks', '--out', 'marks');
    const rows = readMarkingCsv(readFileSync(path('marks/marking.csv')));
    expect(rows?.at(-1)).toMatchObject({ status: 'answered', answer: 'It is fair enough.' });
    expect(rows?.at(-1)?.model_answer).toContain('futex');
    expect(rows?.at(-1)?.number).not.toContain('other version');
  });
});
