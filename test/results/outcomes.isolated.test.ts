/** Outcomes in the terminal, in the chart and in the page's table. */
import { expect, test } from 'vitest';
import { outcomesTable } from '../../src/report/page/outcomes.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { outcomesOf, shareRange, shareText } from '../../src/results/values/outcomes.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { outcomeCell } from '../report/outcome-cells.ts';
import { build, recordOf, threadCell } from '../report/thread-cells.ts';

const record = (...cells: Cell[]): LabResult => recordOf(cells, { x: null, views: ['outcomes'] });
const printed = (one: LabResult, columns = 80) => renderTable(summarize(one)[0], { columns, colour: false });

test('shares are percentages, then parts per million; none is a limit', () => {
  expect(shareText({ times: 12, total: 100 })).toBe('12 %');
  expect(shareText({ times: 45, total: 1_000_000 })).toBe('45.0 per million');
  expect(shareText({ times: 0, total: 9_100_000 })).toBe('0 of 9.10 M');
  expect(shareRange({ times: 0, total: 9_100_000 })).toBe('< 0.330 per million');
  expect(shareRange({ times: 500, total: 1000 })).toBe('47 % to 53 %');
  expect(shareRange({ times: 45, total: 1_000_000 })).toBe('33.6 to 60.2 per million');
});

test('a cell without counts has no outcomes', () => {
  expect(outcomesOf(threadCell({ scenario: 'add', subject: 'sb', backend: 'js', value: 1e6, threads: 2 }))).toEqual([]);
});

test('the terminal shows how often only a reordering explains an outcome', () => {
  const text = printed(record(outcomeCell('sb', 'interesting', 50_000), outcomeCell('mp', 'forbidden', 0)));
  expect(text).toMatch(/^A section +JavaScript$/m);
  expect(text).toMatch(/^ {2}sb 0,0 +5\.0 %$/m);
  expect(text).toMatch(/^ {2}mp 0,0 +0 of \d+\.\d+ M$/m);
  expect(text).not.toContain('FORBIDDEN');
  expect(text.replaceAll(/\s+/g, ' ')).toContain('the same instance of a test at the same time in 50 % of the samples');
  for (const line of printed(record(outcomeCell('sb', 'interesting', 1)), 40).split('\n'))
    expect(line.length).toBeLessThanOrEqual(40);
});

test('a forbidden outcome is shown although the cell has no score', async () => {
  const cell = outcomeCell('sb', 'forbidden', 3);
  const broken = { ...cell, checks: { invariantsHeld: false, details: ['Forbidden outcome 0,0 was observed.'] } };
  const text = printed(record(broken));
  expect(text).toMatch(/3\.00 per million FORBIDDEN/);
  expect(text).toContain('Forbidden outcome 0,0 was observed.');
  expect((await build('outcomes', record(broken))).sentence).toMatch(/^A forbidden outcome occurred\./);
});

test('trials count towards the overlap by their size', () => {
  const cell = outcomeCell('sb', 'interesting', 50_000);
  const [trial] = cell.trials;
  const sized = (ops: number, overlapping: number) => ({ ...trial, ops, figures: { ...trial.figures, overlapping } });
  const text = printed(record({ ...cell, trials: [sized(9e6, 0.9), sized(1e6, 0.1)] }));
  expect(text.replaceAll(/\s+/g, ' ')).toContain('at the same time in 82 % of the samples');
});

test('the chart shows what was seen per million', async () => {
  const { sentence, datasets } = await build(
    'outcomes',
    record(outcomeCell('sb', 'interesting', 50_000), outcomeCell('mp', 'interesting', 0)),
  );
  expect(sentence).toBe(
    'The chart shows the 1 of 2 cases with an outcome that no interleaving explains. An outcome lists the values read, then the final value of each variable that is written twice. The threads ran the same instance of a test at the same time in 50 % of the samples.',
  );
  expect(datasets).toHaveLength(1);
  expect(datasets[0].data).toEqual([expect.objectContaining({ y: 0, figure: '5.0 %' })]);
  expect(datasets[0].data[0].x).toBeCloseTo(50_000);
});

test('without a reordering there is a sentence and no chart', async () => {
  const { sentence, chart } = await build('outcomes', record(outcomeCell('mp', 'forbidden', 0)));
  expect(sentence).toMatch(/^An interleaving explains each of \d+\.\d+ M outcomes\./);
  expect(chart).toBeNull();
});

test('the page lists each outcome with count, grade and reason, and escapes what a file says', () => {
  const one = record({
    ...outcomeCell('sb', 'interesting', 5),
    outcomes: [{ name: '0,0', grade: 'interesting', why: '<b>' }],
  });
  const { text } = outcomesTable(one, summarize(one)[0]);
  expect(text).toContain('<th scope="row">0,0</th>');
  expect(text).toContain('&lt;b&gt;');
  expect(text).toContain('interesting');
});
