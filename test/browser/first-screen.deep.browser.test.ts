/** Every report of the gallery, real and simulated: its first screen has the answer, and it says nothing twice. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { readGallery, readSimulated } from '../../src/cli/lab/gallery.ts';
import { namedSubjects } from '../../src/report/page/first-mention.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { isSimulated, MODEL_ERROR_SENTENCE } from '../../src/results/caveats/model-error.ts';
import { describeInBrowser } from './pages.ts';

const gallery = [...(await readGallery()), ...(await readSimulated())];
const SCREEN = { width: 1280, height: 800 };

/** Runs in the page. Folded text counts; the phrases in tables and their captions do not. */
function repeatedSentences(): string[] {
  const texts = [...document.querySelectorAll('main :is(p, li, dd, h3, figcaption:not(:has(p))):not(.screen > *)')].map(
    (one) => one.textContent,
  );
  const sentences = texts.flatMap((text) => text.trim().split(/(?<=[.?]) /)).filter((text) => /[.?]$/.test(text));
  return sentences.filter((sentence, at) => sentences.indexOf(sentence) !== at);
}

describeInBrowser('the reports of the gallery', ({ folder, visit }) => {
  test.for(gallery)('$path', async ({ path, record }) => {
    const file = join(folder(), 'page.html');
    writeFileSync(file, await renderPage(record, { fileName: path, sha256: '' }));
    const { messages } = await visit(pathToFileURL(file).href, { viewport: SCREEN }, async (page) => {
      // The key below the longest tables may need scrolling, but their values may not.
      for (const selector of ['h1', '.lead', '.opening figure > :not(figcaption, .caption)']) {
        const { y = Number.NaN, height = 0 } = (await page.locator(selector).first().boundingBox()) ?? {};
        expect(height, selector).toBeGreaterThan(20);
        expect(y + height, selector).toBeLessThanOrEqual(SCREEN.height);
      }
      expect(await page.evaluate(repeatedSentences)).toEqual([]);

      const descriptions = await page.locator('.key dd, .screen tbody span').allTextContents();
      const isDescribed = ({ title }: { title: string }) => descriptions.some((text) => text.startsWith(title));
      expect(namedSubjects(record).filter((subject) => !isDescribed(subject))).toEqual([]);

      expect((await page.locator('h1').textContent())?.includes('simulated')).toBe(isSimulated(record));
      expect((await page.locator('.opening').textContent())?.includes(MODEL_ERROR_SENTENCE)).toBe(isSimulated(record));
    });
    expect(messages).toEqual([]);
  });
});
