/** The interval after a finding belongs to a ratio in its sentence, and says to which. */
import { expect, test } from 'vitest';
import { renderPage } from '../../src/report/page/page.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { findingInterval } from '../../src/results/text/interval-scope.ts';
import { inventedScreen, type Timing } from './invented-screens.ts';

const noisy = (ns: number) => ({ ns, noise: (block: number) => 1 + 0.1 * (block % 2) });

function findingAbout(words: string, lab: string, sections: string[], timing: Timing) {
  const { record } = inventedScreen(lab, { shape: {}, sections }, timing);
  const finding = screenFindings(record.overview).find(({ sentence }) => sentence.includes(words))!;
  return `${findingText(finding)} ${findingInterval(finding, record)}`;
}

const sharding: Timing = (subject, { params }) => {
  if (subject !== 'striped') return noisy(10_000);
  return params.thinkNs > 0 ? 5000 : 3000;
};

test('that of sharding is for the tight loop, not the think time', () => {
  const text = findingAbout('striped', 'counters', ['adding', 'think-time'], sharding);
  expect(text).toMatch(/3\.5x as fast.*2\.1x as fast.*CI 3\.\dx–3\.\dx.*for the ratio of 3\.5x/);
});

test('the page says so too, below a headline with both ratios', async () => {
  const { record } = inventedScreen('counters', { shape: {}, sections: ['adding', 'think-time'] }, sharding);
  const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
  expect(page).toMatch(/class="lead">[^<]*3\.5x[^<]*2\.1x[^<]*<\/p>\s*<p>[^<]*<span[^<]*for the ratio of 3\.5x/);
});

test('that of a slowdown is not the speedup’s', () => {
  const text = findingAbout('Mandelbrot', 'speedup', ['picture'], (_, { threads }) =>
    threads > 1 ? noisy(1000) : 300,
  );
  expect(text).toMatch(/3\.5x as long.*CI 3\.\dx–3\.\dx/);
});
