/** What the ring lab says about invented runs. */
import { expect, test } from 'vitest';
import ringbuf from '../../labs/ringbuf/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { plannedFor } from '../lab/invented-experiments.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';
import { takeawaysOf } from './outcomes.ts';

function runOf(ids: readonly string[], nsOf: (cell: PlannedCell) => number): LabResult {
  const chosen = ringbuf.sections.filter(({ id }) => ids.includes(id));
  const lab = { ...ringbuf, sections: chosen.map(({ effort: _, ...section }) => section) };
  const record = recordOf(invent(lab, { coresPerL3: 2 }), (cell) => ({ ns: nsOf(cell) }));
  return { ...record, ...conclude(lab, record, subjects) };
}

const SINGLE_NS: Record<string, number> = { 'ring()': 40, 'ringbuf-js': 160, 'post-message': 1000 };

const singles = runOf(['one-at-a-time', 'batching'], ({ subject, backend, params }) =>
  params.batch ? 8 : backend === 'wasm' ? 5 : (SINGLE_NS[subject.spec.name] ?? 50),
);

const sentencesOf = (record: LabResult) => takeawaysOf(record).map(findingText).join('\n');

test('the page has the headline’s table, then the ladder of rings, and calls postMessage by one name', async () => {
  const page = await renderPage(singles, { fileName: 'run.json', sha256: '' });
  const tables = page.match(/<figure class="screen".*?<\/figure>/gs) ?? [];
  const [programs, ladder] = tables.map((table) => [...table.matchAll(/"row"><b>(.*?)<\/b>/g)].map(([, name]) => name));
  expect(ladder.slice(0, 5)).toEqual([
    'spsc-lamport',
    'spsc-padded',
    'spsc-cached-packed',
    'spsc-cached',
    'spsc-adaptive',
  ]);
  expect(programs).toEqual(['ring()', 'ringbuf.js', 'postMessage']);
  expect(tables[1]).toContain('padded indices');
  expect(page.slice(page.indexOf('<main'), page.indexOf('id="method"'))).not.toMatch(/post-message(?!\.ts)/);
  expect(singles.headline).toContain('25x as fast as postMessage');
});

test('the headline is the gain over the textbook ring, and the loss from padding alone', () => {
  const times: Record<string, number> = { 'spsc-cached': 10, 'spsc-padded': 200 };
  const { headline } = runOf(['one-at-a-time'], ({ subject }) => times[subject.spec.name] ?? 20);
  expect(headline).toMatch(/ 2\.0x as fast\. Padding alone makes it 10x as slow$/);
});

test('the column of batches names their size, and has the default capacity', () => {
  const { heads, rows } = singles.overview.tables[1];
  const cell = singles.cells.find(({ id }) => id === rows[0].cells[heads.indexOf('batches of 256')]);
  expect(cell?.params).toMatchObject({ batch: 256, capacitySlots: 1024 });
});

test('at a fixed load, channel() waits in an event loop', async () => {
  const { plan } = await plannedFor(['ringbuf', '--subjects', 'channel', '--param', 'itemsPerSecond=10k']);
  expect(plan.cells.map(({ label }) => label)).toContain('channel(), event loop');
});

test('a loss against postMessage is stated with its factor', () => {
  const record = runOf(['log-records'], ({ subject }) => SINGLE_NS[subject.spec.name] ?? 2000);
  expect(sentencesOf(record)).toContain('postMessage is 2.0x as fast as channel()');
});

test('a p99 near the jitter is marked in the table, and the chart draws the floor', async () => {
  const measured = runOf(['load'], ({ subject }) => (subject.spec.name === 'ring()' ? 5000 : 1000));
  const cells = measured.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, jitterNs: 800 })),
  }));
  const record = { ...measured, cells };
  const table = renderTable(summarize(record)[0], { columns: 100, colour: false });
  expect(table).toMatch(/\* 1\.0\d µs.*jitter \(800 ns\)/s);
  expect(table).not.toMatch(/\* 5\./);
  expect(await renderPage(record, { fileName: 'run.json', sha256: '' })).toContain('"yMin":800');
});

test.each([
  ['far above the jitter', 10, 50],
  ['saturated', 1e6, 1e6],
])('the mark of the jitter is not explained if all cases are %s', (_, jitterNs, ns) => {
  const measured = runOf(['load'], () => ns);
  const cells = measured.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, jitterNs })),
  }));
  expect(renderTable(summarize({ ...measured, cells })[0], { columns: 100, colour: false })).not.toContain('*');
});

test('a saturated case shows no latency', () => {
  // An invented case delivers one item per latency: 200,000 a second.
  const record = runOf(['load'], () => 5000);
  expect(sentencesOf(record)).toMatch(/100 k items\/s[^;]* 5\.0 µs.*1 M items\/s, it is saturated\D*(;|\.)/);
  const table = renderTable(summarize(record)[0], { columns: 100, colour: false });
  expect(table).toMatch(
    /100 k items\/s +5\.0\d µs +5\.0\d µs +5\.0\d µs +100 %\n +1 M items\/s +saturated +– +– +100 %/,
  );
});
