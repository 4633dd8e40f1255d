/** Sentences claim no more than was measured. The trials are recorded, the conclusions are drawn anew. */
import { expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { sectionFindings } from '../../src/results/text/finding-text.ts';
import { recordedRun as stored } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';
import { answerTo } from './outcomes.ts';

const labs = await findLabs();

const anew = (record: LabResult): LabResult => concluded(labs.get(record.lab.name)!, record, subjects);

test('a trend whose interval includes 1 is not stated as a gain', () => {
  const { sections, cells, ...rest } = stored('speedup');
  const section = sections.find(({ id }) => id === 'units-per-worker')!;
  const swept = cells.filter(({ id }) => section.cells.includes(id));
  const units = swept.map(({ params }) => params.units);
  const ends = swept.filter(({ params }) => [Math.min(...units), Math.max(...units)].includes(params.units));
  const record = anew({ ...rest, cells: ends, sections: [{ ...section, cells: ends.map(({ id }) => id) }] });
  const { low } = sectionFindings(record, section)[0].figure!;
  expect(answerTo(record, 'units-per-worker').includes('does not clearly change')).toBe(low! <= 1.05);
});

test('an exact count keeps all its digits, and an estimate does not', () => {
  const count = { cells: [], quantity: 'lost', unit: '', estimate: 132_654_321, low: 132_654_321, high: 132_654_321 };
  expect(figureValue(count)).toBe('132,654,321');
  expect(figureValue({ ...count, low: 1e8, high: 2e8 })).toBe('133,000,000');
});

test('a headline says what its time includes', () => {
  expect(anew(stored('latency')).headline).toContain('one way');
  expect(anew(stored('numa')).headline).toContain('including any TLB miss');
});

test('a case is marked as a control only beside others of its kind', () => {
  const mention = new FirstMention(stored('ladder').subjects);
  expect(mention.description('function-call')).toContain('(control)');
  expect(mention.description('cas-one-line')).not.toContain('(control)');
});
