/** What a student and a teacher see of the work that was done on the course's page. */
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { goTo } from '../browser/course-page.ts';
import { npmRun } from './checkout.ts';

const PAGE_EXERCISES = ['0.1', '4.2'];
export const PAGE_LAB = 'false-sharing';
export const WRITTEN_FIELD = /^Your (?:prediction|explanation)/;

export interface Grades {
  readonly grades: readonly { readonly exercise: string; readonly score: number; readonly status: string }[];
}

/** Grades a download in which one exercise does not pass, and writes the files into `out`. */
export function gradeDownload(checkout: string, download: string, out: string): void {
  npmRun(checkout, ['exercise', 'grade', download, '--single', '--quick', '--out', out], { exitCode: 4 });
}

/** Returns the `grades.json`, the text in `written/` and the `marking.csv` for such a download. */
export function gradesOf(checkout: string, download: string): { marks: Grades; written: string; sheet: string } {
  const out = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    gradeDownload(checkout, download, out);
    const read = (name: string): string => readFileSync(join(out, name), 'utf8');
    const texts = globSync('written/*.txt', { cwd: out }).map(read);
    // That line has the download's path.
    const written = texts.join('').replace(/^From: .*\n/m, '');
    return { marks: JSON.parse(read('grades.json')), written, sheet: read('marking.csv') };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** Returns the student's progress and answers in each exercise, and the filled fields of the lab's page. */
export async function shownWork(page: Page) {
  const exercises = [];
  for (const id of PAGE_EXERCISES) {
    await goTo(page, id);
    const fields = await page.getByRole('textbox', { name: WRITTEN_FIELD }).all();
    const current = await Promise.all(fields.map((field) => field.inputValue()));
    const earlier = await page.locator('.earlier dd').allTextContents();
    // Each recorded answer begins with its number.
    const answers = [...current, ...earlier].filter(Boolean).sort();
    exercises.push({
      id,
      status: await page.locator('.file .status').textContent(),
      hints: await page.locator('.hints p').count(),
      versions: await page.locator('.more li pre').allTextContents(),
      ...(answers.length > 0 && { answers }),
    });
  }
  await page.evaluate((route) => location.assign(route), `#lab/${PAGE_LAB}`);
  await page.locator('.round').first().waitFor();
  const inputs = await page.getByRole('textbox').all();
  const predictions = inputs.map(async (input) => ({
    text: await input.inputValue(),
    isFinal: !(await input.isEditable()),
  }));
  return { exercises, predictions: (await Promise.all(predictions)).filter(({ text }) => text !== '') };
}
