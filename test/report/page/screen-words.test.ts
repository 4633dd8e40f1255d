/** The page and the slide say what the screen says. */

import { describe, expect, test } from 'vitest';
import { html } from '../../../src/io/html/html.ts';
import { barKey, tableBars } from '../../../src/report/charts/table-bars.ts';
import { fastestText } from '../../../src/report/page/fastest.ts';
import { FirstMention } from '../../../src/report/page/first-mention.ts';
import { measurementsTable } from '../../../src/report/page/measurements.ts';
import { renderNearAndFar } from '../../../src/report/page/near-and-far.ts';
import { renderReport } from '../../../src/report/page/page.ts';
import { screenTables } from '../../../src/report/terminal/screen-tables.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { shownTables } from '../../../src/results/values/overview-table.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { inventedScreen, type Timing } from '../../labs/invented-screens.ts';

function run(lab: string, sections: readonly string[], timing: Timing): LabResult {
  return inventedScreen(lab, { shape: {}, sections }, timing).record;
}

function rings(times: Readonly<Record<string, number>>): LabResult {
  return run('ringbuf', ['one-at-a-time'], (name) => times[name] ?? 1000);
}

test.for([
  ['ringbuf', ['one-at-a-time']],
  ['locks', ['one-thread', 'contended', 'crowded']],
] as const)('the page and the slide of %s have the titles of the screen', async ([lab, sections]) => {
  const record = run(lab, sections, (name) => 100 * name.length);
  const titles = screenTables(shownTables(record)).map(({ table }) => table.title);
  const { page, table: slide } = await renderReport(record, { fileName: 'run.json', sha256: '' });
  for (const title of titles) expect(page).toContain(`<b>${title}</b>`);
  expect(titles).toContain(slide?.table.title);
});

describe('the fastest strategy', () => {
  test('is named with those that come close', () => {
    expect(fastestText(rings({ 'spsc-cached': 100, 'spsc-fastforward': 110 }))).toContain(
      'the fastest was spsc-cached, at 10 M/s. spsc-fastforward was within 25 % of it.',
    );
  });

  test('is named below its table, unless the page has a recommendation', async () => {
    const record = run('ringbuf', ['one-at-a-time'], (name) => 100 * name.length);
    const { choice, ...overview } = record.overview;
    const source = { fileName: 'run.json', sha256: '' };
    const { page } = await renderReport({ ...record, overview }, source);
    expect(page.indexOf(fastestText(record))).toBeGreaterThan(page.indexOf('</figure>'));
    expect(choice).toBeDefined();
    expect((await renderReport(record, source)).page).not.toContain(fastestText(record));
  });

  test('is named with its drawback', () => {
    expect(fastestText(rings({ 'spsc-adaptive': 100 }))).toContain(
      'the fastest was spsc-adaptive, at 10 M/s, but it delays items until flush().',
    );
  });

  test('of several workloads is followed by the winners of those that it loses', () => {
    const winnerWith = (threads: number): string => (threads === 1 ? 'ticket' : 'futex');
    const record = run('locks', ['one-thread', 'contended', 'crowded'], (name, { threads }) =>
      name === winnerWith(threads) ? 200 : 1000,
    );
    expect(fastestText(record)).toMatch(
      /^In this table, futex was the fastest, or within 25 % of it, in 2 of the 3 workloads\. In “[^”]+”, ticket was the fastest\.$/,
    );
  });
});

test('the key names the baseline of the factor', () => {
  const [table] = shownTables(rings({ 'spsc-cached': 100 }));
  const cells = ['spsc-cached', 'spsc-lamport'].map(
    (name) => `${table.rows.find((row) => row.name === name)?.cells[0]}`,
  );
  expect(barKey(table, tableBars(table, { cells, isClear: true }))).toContain('compare spsc-cached with spsc-lamport.');
  expect(barKey(table, tableBars(table, { cells: [], isClear: false }))).toBe('');
});

test('the bar of the fastest row says so, also if the text compares two others', () => {
  const [table] = shownTables(rings({ 'spsc-adaptive': 50, 'spsc-cached': 100 }));
  const cells = ['spsc-cached', 'spsc-lamport'].map(
    (name) => `${table.rows.find((row) => row.name === name)?.cells[0]}`,
  );
  const labels = tableBars(table, { cells, isClear: true }).flatMap(({ label }, at) =>
    label ? `${table.rows[at].name}: ${label}` : [],
  );
  expect(labels).toEqual(['spsc-cached: 10x', 'spsc-adaptive: fastest']);
});

test('the table of measurements has the value of each trial', () => {
  const record = run('ringbuf', ['one-at-a-time'], () => ({ ns: 100, noise: (block) => (block === 0 ? 2 : 1) }));
  const { text } = measurementsTable(summarize(record)[0], record, new FirstMention([]));
  expect(text).toMatch(/<td class="trials"><span>5\.00<\/span> <span>9\.99<\/span>/);
});

test('“Near and far” has the title of its table, and lists the trials as numbers', () => {
  const [near, far] = [120, 480].map((ns) => ({ estimate: ns, trials: [ns, ns + 10] }));
  const values = [{ name: 'tas', workload: '8 threads on 2 CPUs', unit: 'ns', near, far, isClear: true }];
  const { text } = html`${renderNearAndFar({ sentence: 'It is slower.', values }, [60, 330], { title: 'Locks' })}`;
  expect(text).toMatch(/<b>Locks<\/b>.*<b>8 threads on 2 CPUs<\/b>/s);
  expect(text).toContain('tas, far</th><td class="trials"><span>480 ns</span> <span>490 ns</span>');
});

test('“Near and far” is left out if it has no picture', () => {
  expect(renderNearAndFar({ sentence: 'The run has too few trials.', values: [] }, [60, 330], { title: 'Rings' })).toBe(
    false,
  );
});
