/** A lab's report on paper and on a phone. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CartesianScaleOptions, Chart as ChartClass } from 'chart.js';
import { beforeAll, expect, test } from 'vitest';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { describeInBrowser, unfold } from './pages.ts';

declare const Chart: typeof ChartClass;

/** They have the longest names, and the most columns. */
const LABS = ['ringbuf', 'counters'];
/** A4 without margins of 15 mm. */
const PAPER = { viewport: { width: 680, height: 1000 } };
const PHONE = { viewport: { width: 400, height: 800 } };

describeInBrowser('a report on paper and on a phone', ({ folder, visit }) => {
  const pathOf = (lab: string): string => join(folder(), `${lab}.html`);
  const addressOf = (lab: string): string => pathToFileURL(pathOf(lab)).href;

  beforeAll(async () => {
    for (const lab of LABS) {
      const record = await reconcluded(recordedRun(lab));
      writeFileSync(pathOf(lab), await renderPage(record, { fileName: 'run.json', sha256: '' }));
    }
  });

  test.for(LABS)('on A4, every table of %s has all its columns', async (lab) => {
    await visit(addressOf(lab), PAPER, async (page) => {
      await unfold(page);
      await page.emulateMedia({ media: 'print' });
      const cut = await page.evaluate(() =>
        [...document.querySelectorAll('.scroll')]
          .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
          .map((table) => table.getAttribute('aria-label')),
      );
      expect(cut).toEqual([]);
    });
  });

  test('at 400 px, the titles of the axes stand clear of their labels', async () => {
    await visit(addressOf('ringbuf'), PHONE, async (page) => {
      await unfold(page);
      expectWhole(await page.evaluate(axisOverlaps));
    });
  });

  test('at 400 px, every tooltip is inside its chart', async () => {
    await visit(addressOf('ringbuf'), PHONE, async (page) => {
      await unfold(page);
      expectWhole(await page.evaluate(tooltipOverhangs));
    });
  });
});

interface Clipping {
  readonly text: string;
  /** How much room it lacks. */
  readonly px: number;
}

function expectWhole(texts: readonly Clipping[]): void {
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter(({ px }) => px > 0)).toEqual([]);
}

/** Runs in the page. */
function axisOverlaps(): Clipping[] {
  const axes = Object.values(Chart.instances).flatMap(({ scales }) => Object.values(scales));
  return axes.flatMap((axis) => {
    const { title, position } = axis.options as CartesianScaleOptions;
    if (position !== 'left' || !title.display) return [];
    const titleEnd = axis.left + 1.5 * Number(Chart.defaults.font.size);
    return axis.getLabelItems().map(({ label, font, options }) => {
      axis.ctx.font = font.string;
      const start = Number(options.translation?.[0]) - axis.ctx.measureText(String(label)).width;
      return { text: `${title.text}: ${label}`, px: Math.floor(titleEnd - start) };
    });
  });
}

/** Runs in the page, and shows the tooltip of each point. */
function tooltipOverhangs(): Clipping[] {
  return Object.values(Chart.instances).flatMap(({ data: { datasets }, tooltip, width }) =>
    datasets.flatMap(({ data }, datasetIndex) =>
      data.flatMap((point, index) => {
        const { text } = (point ?? {}) as { text?: string };
        if (text === undefined || tooltip === undefined) return [];
        tooltip.setActiveElements([{ datasetIndex, index }], { x: 0, y: 0 });
        return { text, px: Math.floor(Math.max(-tooltip.x, tooltip.x + tooltip.width - width)) };
      }),
    ),
  );
}
