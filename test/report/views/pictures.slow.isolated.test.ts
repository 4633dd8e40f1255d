import { expect, test } from 'vitest';
import { categoryAxis, labelLines } from '../../../src/report/charts/axis.ts';
import { renderPicture } from '../../../src/report/charts/picture.ts';
import { renderPage } from '../../../src/report/page/page.ts';
import { recordedRun } from '../../results/recorded-runs.ts';
import { pictureSize } from '../picture-size.ts';
import { build, recordOf, threadCell } from '../thread-cells.ts';

const VIEWS = ['scaling', 'fairness', 'breakdown', 'knee', 'lost-updates'];

/** Cells that every one of the views can draw; with `most` threads in the largest. */
function cells(most: number) {
  return (['js', 'wasm'] as const).flatMap((backend) =>
    [1, 2, 4, most].map((threads) =>
      threadCell({
        scenario: 'contended',
        subject: 'ticket',
        backend,
        threads,
        value: 1e7 / threads,
        figures: (trial, ops) => ({ lost: (ops * trial) / 100, additions: ops }),
      }),
    ),
  );
}

test.for(VIEWS)('%s: plain JSON, a sentence with numbers, and a picture of its size', async (view) => {
  for (const most of [8, 16]) {
    const { chart, sentence, table } = await build(view, recordOf(cells(most), { x: 'threads', views: [view] }));
    if (chart === null) throw new Error(`${view} drew nothing: ${sentence}`);
    expect(JSON.parse(JSON.stringify(chart))).toEqual(chart);
    expect(sentence).toMatch(/\d.*\.$/);
    for (const row of table?.rows ?? []) expect(row).toHaveLength(table?.head.length ?? 0);
    expect(pictureSize(renderPicture(chart))).toEqual([1150, Math.floor(chart.heightPx * 1.25)]);
  }
});

test('the page of a run with ten charts stays below 700 kB', async () => {
  const page = await renderPage(recordedRun('ringbuf'), { fileName: 'ringbuf.json', sha256: '' });
  expect(Buffer.byteLength(page)).toBeLessThan(700_000);
});

test('names beside bars break before the backend, the case and words, so that they fit a narrow screen', () => {
  expect(labelLines('ticket in WebAssembly (16 threads)')).toEqual(['ticket', 'in WebAssembly', '(16 threads)']);
  expect(labelLines('mcs in JavaScript (2 threads)')).toEqual(['mcs in JavaScript', '(2 threads)']);
  expect(labelLines('rw-ticket (0 % reads, empty)')).toEqual(['rw-ticket', '(0 % reads, empty)']);
  expect(labelLines('a-name-that-is-longer-than-a-line')).toEqual(['a-name-that-is-longer-than-a-line']);
  expect(labelLines('nineteen-characters '.repeat(100))).toEqual([...Array(7).fill('nineteen-characters'), '…']);
  expect(categoryAxis(['a', 'b, c'])).toMatchObject({
    marks: [
      { value: 0, label: ['a'] },
      { value: 1, label: ['b, c'] },
    ],
  });
});
