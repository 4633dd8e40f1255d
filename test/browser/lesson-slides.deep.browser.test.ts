/** The lessons on a projector. */
import type { Locator, Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { findLessons } from '../../src/course/lessons.ts';
import { LONG, writeCourse } from './course-page.ts';
import { describeInBrowser } from './pages.ts';

const PROJECTOR = { viewport: { width: 1366, height: 768 } };
const MIN_TEXT_PX = 16;
const lessons = findLessons();

describeInBrowser('a projected lesson', ({ folder, visit }) => {
  let address = '';
  beforeAll(async () => {
    address = await writeCourse(folder(), 'lessons.html', ...lessons.map(({ number }) => `lesson:${number}`));
  }, LONG.timeout);

  test.for(lessons)('each slide of lesson $number fits, and is legible', LONG, async ({ number }) => {
    await visit(`${address}#lesson/${number}`, PROJECTOR, async (page) => {
      const scratch = await page.context().newPage();
      await page.getByRole('button', { name: 'Project' }).click();
      const slide = page.locator('.lesson .current');
      const headings = await page.locator('.lesson section > :first-child').allTextContents();
      for (const heading of headings) {
        await slide.getByRole('heading', { name: heading, exact: true }).waitFor();
        expect(await page.getByRole('heading').allTextContents()).toEqual([heading]);
        expect(await slide.locator('p:visible:not(:has(img), .definition p)').count(), heading).toBeLessThanOrEqual(1);
        await expectLegible(slide, heading);
        for (const image of await slide.locator('img').all()) await expectLegibleFigure(image, scratch, heading);
        for (const frame of await slide.locator('iframe').all()) {
          const stepper = frame.contentFrame().locator('.projected main');
          await stepper.getByRole('button', { name: /Shortest/ }).press('Enter');
          await stepper.locator('[data-mood=bad]').waitFor();
          await expectLegible(stepper, heading);
        }
        await page.keyboard.press('PageDown');
      }
      await page.keyboard.press('Escape');
      expect(await page.getByRole('heading').count()).toBe(headings.length);
      expect(await page.locator(':is(.takeaway, .definition):visible').count()).toBe(0);
    });
  });

  test('Space turns one slide, also after a click on a button, and each slide prints on a page', LONG, async () => {
    await visit(`${address}#lesson/2`, PROJECTOR, async (page) => {
      await page.getByRole('button', { name: 'Project' }).click();
      await page.getByRole('button', { name: 'Next section' }).click();
      for (const key of ['Space', 'Space', 'Space', 'Shift+Space']) await page.keyboard.press(key);
      expect(await page.locator('.current .definition p:visible').textContent()).toMatch(/^Lost update: /);
      const pdf = await page.pdf({ preferCSSPageSize: true });
      expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(
        await page.locator('.lesson section').count(),
      );
    });
  });

  test('the keys work while the focus is in the stepper, whose cards name their arguments', LONG, async () => {
    await visit(`${address}#lesson/2`, PROJECTOR, async (page) => {
      await page.getByRole('button', { name: 'Project' }).click();
      const stepper = page.frameLocator('iframe').locator('.projected');
      for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
      await stepper.getByRole('button', { name: 'bid(5)' }).press('ArrowRight');
      await page.getByRole('heading', { name: 'The schedule that breaks it' }).waitFor();
      await page.keyboard.press('PageUp');
      await stepper.getByRole('button', { name: 'bid(9)' }).press('Escape');
      await page.getByRole('button', { name: 'Project' }).waitFor();
      expect(await page.locator('.projected').count()).toBe(0);
    });
  });
});

async function expectLegible(part: Locator, heading: string): Promise<void> {
  const { overflowPx, textPx } = await part.evaluate((root) => {
    const boxes = [root, ...root.querySelectorAll('pre, .scroll')];
    const overflows = boxes.flatMap((box) => [box.scrollHeight - box.clientHeight, box.scrollWidth - box.clientWidth]);
    const texts = [...root.querySelectorAll(':not(pre)')].filter(
      (element) => element.textContent && element.checkVisibility(),
    );
    const sizes = texts.map((text) => Number.parseFloat(getComputedStyle(text).fontSize));
    return { overflowPx: Math.max(...overflows), textPx: Math.min(...sizes) };
  });
  expect.soft(overflowPx, heading).toBe(0);
  expect.soft(textPx, heading).toBeGreaterThanOrEqual(MIN_TEXT_PX);
}

/** An image hides its elements, so they are measured in another page. */
async function expectLegibleFigure(image: Locator, scratch: Page, heading: string): Promise<void> {
  const { src, ...room } = await image.evaluate(async (shown: HTMLImageElement) => {
    await shown.decode();
    return { src: shown.src, width: shown.width, height: shown.height };
  });
  await scratch.setContent(await (await fetch(src)).text());
  const { labelPx, clipped } = await scratch.locator('body > svg').evaluate((svg, { width, height }) => {
    const frame = svg.getBoundingClientRect();
    const labels = [...svg.querySelectorAll('text')];
    const sizes = labels.map((label) => Number.parseFloat(getComputedStyle(label).fontSize));
    const outside = labels.filter((label) => {
      const { left, right, bottom } = label.getBoundingClientRect();
      return label.textContent && (left < frame.left || right > frame.right || bottom > frame.bottom);
    });
    const scale = Math.min(width / frame.width, height / frame.height);
    return { labelPx: scale * Math.min(...sizes), clipped: outside.map(({ textContent }) => textContent) };
  }, room);
  expect.soft(labelPx, heading).toBeGreaterThanOrEqual(MIN_TEXT_PX);
  expect.soft(clipped, heading).toEqual([]);
}
