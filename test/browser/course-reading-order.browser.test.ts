/** A student works through each lab's page from top to bottom, and never needs a later answer. */
import type { Locator } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { labsWithQuestions } from '../../src/course/predict/find.ts';
import { LONG, writeCourse } from './course-page.ts';
import { describeInBrowser } from './pages.ts';

const FIGURES = 'table:visible, canvas:visible';
const BACKEND = /JavaScript|WebAssembly|Wasm|simulat/;
const UNIT = /\d ?(?:ns|µs|ms|%|\w?\/s)|\bns\b|\/s\b| per |CPUs busy/;

/** Returns the text of each figure with its heading and its notes, also where these are collapsed. */
function figureTexts(part: Locator): Promise<string[]> {
  return part.locator('h3').evaluateAll((headings) =>
    headings.map((heading) => {
      const blocks = [heading];
      for (let next = heading.nextElementSibling; next && next.tagName !== 'H3'; next = next.nextElementSibling)
        blocks.push(next as HTMLElement);
      return blocks.map(({ textContent }) => textContent).join(' ');
    }),
  );
}

describeInBrowser("a lab's page in reading order", ({ folder, visit }) => {
  let address = '';
  beforeAll(async () => {
    address = await writeCourse(folder(), 'labs.html', ...labsWithQuestions());
  }, LONG.timeout);

  test.for(labsWithQuestions())('%s', LONG, async (lab) => {
    const { messages } = await visit(`${address}#lab/${lab}`, {}, async (page) => {
      await page.locator('.round').first().waitFor();
      const parts = await page.locator('.round, .discussion').all();
      const fields = await page.locator('textarea.prediction').all();
      for (const [at, part] of parts.entries()) {
        if ((await part.getAttribute('class')) === 'round') {
          for (const below of parts.slice(at)) expect(await below.locator(FIGURES).count()).toBe(0);
          const fieldsAbove = await part.locator('xpath=preceding::textarea[@class="prediction"]').count();
          for (const field of fields.slice(0, fieldsAbove)) if (await field.isEditable()) await field.fill('2');
          await part.getByRole('button', { name: 'Show the recorded result' }).click();
        }
        await part
          .locator(FIGURES)
          .first()
          .waitFor({ timeout: LONG.timeout / 10 });
        for (const text of await figureTexts(part)) {
          expect.soft(text).toMatch(BACKEND);
          expect.soft(text).toMatch(UNIT);
        }
      }
    });
    expect(messages).toEqual([]);
  });
});
