/** Every chart of the recorded runs: its texts are whole, and none covers another or stands on a bar. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Chart as ChartClass } from 'chart.js';
import { expect, test } from 'vitest';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { renderPage } from '../../src/report/page/page.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { RECORDED_LABS, recordedRun } from '../results/recorded-runs.ts';
import { describeInBrowser, unfold } from './pages.ts';

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Text extends Box {
  readonly text: string;
  /** Drawn narrower than its letters are. */
  readonly isSqueezed: boolean;
}

declare const Chart: typeof ChartClass;
declare global {
  /** The last drawing of each canvas. */
  var drawnTexts: Map<HTMLCanvasElement, Text[]>;
}

/** Runs in the page before its own scripts. */
function recordTexts(): void {
  globalThis.drawnTexts = new Map();
  const { fillText, clearRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (...box) {
    drawnTexts.set(this.canvas, []);
    clearRect.apply(this, box);
  };
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y, mostWidth = Number.POSITIVE_INFINITY) {
    const size = this.measureText(text);
    const corners = [-size.actualBoundingBoxLeft, size.actualBoundingBoxRight].flatMap((dx) =>
      [-size.actualBoundingBoxAscent, size.actualBoundingBoxDescent].map((dy) =>
        this.getTransform().transformPoint({ x: x + dx, y: y + dy }),
      ),
    );
    const [xs, ys] = [corners.map((corner) => corner.x), corners.map((corner) => corner.y)];
    const box = { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
    drawnTexts.get(this.canvas)?.push({ text, isSqueezed: size.width > mostWidth + 1, ...box });
    fillText.call(this, text, x, y, mostWidth);
  };
}

/** Runs in the page. */
function faultsOfTexts(): string[] {
  const meet = (a: Box, b: Box) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  return [...drawnTexts].flatMap(([canvas, texts]) => {
    const chart = Chart.getChart(canvas);
    if (chart === undefined) return [];
    // Parts of a whole carry their figures.
    const bars = chart.data.datasets.flatMap((dataset, index) => {
      const { type, data } = chart.getDatasetMeta(index);
      if (!type.startsWith('bar') || 'stacked' in dataset) return [];
      return data.map((bar): Box => {
        const { x, y, base, height } = bar.getProps(['x', 'y', 'base', 'height'] as never, true) as never as DOMRect & {
          base: number;
        };
        return { left: Math.min(base, x), right: Math.max(base, x), top: y - height / 2, bottom: y + height / 2 };
      });
    });
    const isOutside = ({ left, right, top, bottom }: Box) =>
      left < -1 || top < -1 || right > canvas.width + 1 || bottom > canvas.height + 1;
    const faults = texts.flatMap((one, at) =>
      [
        ...(one.isSqueezed ? ['is squeezed'] : []),
        ...(isOutside(one) ? ['is cut'] : []),
        ...(bars.some((bar) => meet(one, bar)) ? ['stands on a bar'] : []),
        ...texts
          .slice(at + 1)
          .filter((other) => meet(one, other))
          .map(({ text }) => `covers ${text}`),
      ].map((fault) => `${canvas.closest('figure')?.id}: ${one.text} ${fault}`),
    );
    return texts.length === 0 ? ['a chart without texts'] : faults;
  });
}

/** Runs in the page. The axes of dots are drawings. */
function faultsOfDotAxes(): string[] {
  return [...document.querySelectorAll('tfoot svg')].flatMap((axis) => {
    const labels = [...axis.querySelectorAll('text')]
      .map((label) => ({ text: label.textContent, box: label.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0)
      .sort((a, b) => a.box.left - b.box.left);
    return labels
      .slice(1)
      .flatMap(({ text, box }, at) => (box.left < labels[at].box.right ? `${text} covers ${labels[at].text}` : []));
  });
}

describeInBrowser('the texts of charts', ({ folder, visit }) => {
  async function expectClearTexts(record: LabResult, widths: readonly number[]) {
    const page = join(folder(), 'page.html');
    writeFileSync(page, await renderPage(record, { fileName: 'run.json', sha256: '' }));
    for (const width of widths)
      await visit('about:blank', { viewport: { width, height: 800 }, deviceScaleFactor: 1 }, async (tab) => {
        await tab.addInitScript(recordTexts);
        await tab.goto(pathToFileURL(page).href);
        await unfold(tab);
        const faults = [...(await tab.evaluate(faultsOfTexts)), ...(await tab.evaluate(faultsOfDotAxes))];
        expect(faults.join('; '), `${width} px`).toBe('');
      });
  }

  test.for(RECORDED_LABS)('%s on a phone', (lab) => expectClearTexts(recordedRun(lab), [400]));

  test.for([
    'zen3-kvm-2c/ringbuf',
    'zen3-kvm-2c/locks',
    'zen3-kvm-2c/examples/message',
    'laptop.simulated/locks',
    'xeon-4s.simulated/counters',
  ])('the gallery’s %s', async (name) => {
    const { record } = await readRun(`reports/gallery/${name}.json.gz`);
    await expectClearTexts(record, [400, 1280]);
  });

  test('the gallery’s three panels of latency under load, as the first chart of a page', async () => {
    const { record } = await readRun('reports/gallery/zen3-kvm-2c/ringbuf.json.gz');
    const findings = record.overview.findings.filter(({ section }) => section === 'load');
    const overview = { tables: [], findings: findings.map(({ isInReportOnly: _, ...own }) => own), ranksByTime: true };
    await expectClearTexts({ ...record, overview }, [400, 1280]);
  });
});
