/** The class of 90 minutes, as a student takes it in a page without solutions. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import retired from '../../labs/ringbuf/retired-questions.ts';
import { OPEN_HOLE } from '../../src/course/hole-marker.ts';
import { questionsOf } from '../../src/course/predict/find.ts';
import { earlierWordings } from '../../src/course/predict/reworded.ts';
import { stubOf } from '../../src/course/stub.ts';
import { exerciseOf } from '../course/variants.ts';
import { download, exercise, goTo, grade, LONG, write, writeCourse } from './course-page.ts';
import { describeInBrowser } from './pages.ts';

const LOSES_UPDATES = 'Atomics.store(words, COUNT, (Atomics.load(words, COUNT) + amount) | 0);';
const RETRIES = `while (true) {
  const old = Atomics.load(words, COUNT);
  if (Atomics.compareExchange(words, COUNT, old, (old + amount) | 0) === old) return;
}`;
const FIRST_IS_RIGHT = 'Part 1 of 2 is right. Part 2 is not started.';

async function withFirstCounter(code: string): Promise<string> {
  const { solution } = await exerciseOf('5.1');
  const stub = stubOf('5.1', { path: solution, text: readFileSync(solution, 'utf8') }, null);
  return stub.replace(stub.match(OPEN_HOLE)![0], code);
}

const explanation = (page: Page) => page.getByRole('heading', { name: 'Why padding alone can be so slow' });

describeInBrowser('the class of 90 minutes', ({ folder, visit }) => {
  let address = '';
  beforeAll(async () => {
    address = await writeCourse(folder(), 'class.html', 'lab:ringbuf', '5.1', '--no-solutions');
  }, LONG.timeout);

  test('no explanation precedes its prediction', LONG, async () => {
    await visit(`${address}#lab/ringbuf`, {}, async (page) => {
      await page.locator('.round').first().waitFor();
      const headings = await page.locator('h2:visible').allTextContents();
      expect(headings.filter((heading) => !heading.startsWith('Predict'))).toEqual([]);
      for (const field of await page.locator('textarea.prediction:visible').all()) await field.fill('2');
      const button = page.getByRole('button', { name: 'Show the recorded result' });
      for (let left = await button.count(); left > 0; left--) await button.first().click();
      expect(await explanation(page).isVisible()).toBe(true);
    });
  });

  test('answers to a retired and to a reworded question still count', LONG, async () => {
    const [, ...rounds] = (await questionsOf('ringbuf')).rounds;
    const keys = rounds
      .flatMap(({ asked }) => asked)
      .map(({ question: { text }, prediction: { part = '' } }) => `${earlierWordings(text)[0] ?? text}/${part}`);
    await visit(`${address}#lab/ringbuf`, {}, async (page) => {
      await page.evaluate(
        (all) => {
          for (const key of all)
            for (const kind of ['prediction', 'revealed'])
              localStorage.setItem(`crosscore course/${kind}/lab/ringbuf/${key}`, 'mine');
        },
        [`${retired[0].text}/`, ...keys],
      );
      await page.reload();
      await explanation(page).waitFor();
      expect(await page.getByLabel('Your prediction for question 4').inputValue()).toBe('mine');
      expect(await page.locator('.earlier dt').allTextContents()).toEqual([`Predict: ${retired[0].text}`]);
    });
  });

  test('a counter that loses updates is never called right', LONG, async () => {
    await visit(address, {}, async (page) => {
      await goTo(page, '5.1');
      expect(await grade(page, await withFirstCounter(LOSES_UPDATES))).toMatch(/^Part 1 of 2 is wrong\./);
      const stepper = page.frameLocator('.evidence iframe');
      await stepper.getByText('Broken.').waitFor();
      expect(await stepper.getByRole('button', { name: /Shortest|still go wrong|every order/ }).count()).toBe(0);
      await stepper.getByRole('button', { name: 'Start again' }).click();
      // This order loses an update too, but is not the grader's.
      for (const thread of '1010101010101010') await page.keyboard.press(`Digit${thread}`);
      await stepper.getByText('does not judge').waitFor();
    });
  });

  test('a right first counter is reported as a part, also after a reload and by grade', LONG, async () => {
    mkdirSync(join(folder(), 'answers'));
    await visit(address, {}, async (page) => {
      await goTo(page, '5.1');
      const text = await withFirstCounter(RETRIES);
      expect(await grade(page, text)).toContain(FIRST_IS_RIGHT);
      await page.reload();
      await page.locator('.bench .result', { hasText: FIRST_IS_RIGHT }).waitFor();
      expect((await page.locator('.rungs em').allTextContents()).slice(2, 4)).toEqual(['passed', 'not started']);
      expect(await page.locator('.file .status').textContent()).toBe('part 1 of 2 is right');
      await download(page, join(folder(), 'answers', 'ada.zip'));
      await write(page, `${text}// more`);
      await page.getByText('an earlier version of your file').waitFor();
    });
    await exercise(folder(), 'grade', 'answers', '5.1', '--out', 'grades');
    const { grades } = JSON.parse(readFileSync(join(folder(), 'grades', 'grades.json'), 'utf8'));
    expect(grades).toMatchObject([{ status: 'unfinished', score: 3, message: FIRST_IS_RIGHT }]);
  });
});
