/** Every number that a headline or a stored answer names is the one in its table, and the gallery is fit to publish. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labPaths } from '../../src/cli/lab/gallery.ts';
import { duration, percent, shortTimes, times } from '../../src/io/quantity.ts';
import { decodeText } from '../../src/io/user-file.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { isBusy } from '../../src/results/caveats/disturbance.ts';
import { whyBelowLimit, withLimitsChecked } from '../../src/results/caveats/limits.ts';
import { oldConclusions } from '../../src/results/format/old-conclusions-schema.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { readResultFile, validResult } from '../../src/results/format/result-file.ts';
import type { AnyRun } from '../../src/results/format/schema.ts';
import { adviceSentence } from '../../src/results/format/upgrade-advice.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { figuresOf } from '../../src/results/text/finding-text.ts';
import { paramValue } from '../../src/results/text/param-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { PUBLISHED } from '../../src/results/values/published-latencies.ts';
import { resamplingOf } from '../../src/results/values/resampling.ts';
import { noiseFloor, ratioTo, summarize } from '../../src/results/values/summary.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { RECORDED_LABS, recordedPath, recordedRun } from '../results/recorded-runs.ts';

const files = labPaths();
/** Numbers that a sentence defines itself: a threshold, and a typical LAN with its rounded factor. */
const CONSTANTS: Record<string, readonly string[]> = { batching: ['10 %'], ladder: ['100 µs', '2,000x'] };

test.for(RECORDED_LABS)('%s', (lab) => {
  const record = recordedRun(lab);
  const cells = cellsOf(record);
  const rows = new Map(summarize(record).flatMap(({ rows }) => rows.map((row) => [row.cell.id, row] as const)));
  const { headline } = record;
  const { advice, answers } = validResult(JSON.parse(decodeText(readResultFile(recordedPath(lab)))), oldConclusions);
  const figures = [
    ...advice.flatMap(({ gain, closest }) => gain ?? closest ?? []),
    ...answers.flatMap(({ figures = [] }) => figures),
  ];
  expect(figures.length).toBeGreaterThan(0);
  for (const figure of figures.filter(({ label }) => label === undefined)) {
    const [row, than] = figure.cells.map((id) => rows.get(id));
    if (row && !than && figure.quantity === 'cost') expect(figureValue(figure)).toBe(duration(row.perOpNs ?? 0));
    if (row && than && figure.quantity === 'speed')
      expect(figureValue(figure)).toBe(times(ratioTo(row.cell, than.cell, resamplingOf(record))?.estimate ?? 0));
  }
  const known = new Set(
    figures.flatMap(({ low, high, ...figure }) =>
      [figure.estimate, low, high].flatMap((estimate) =>
        estimate === null ? [] : figureValue({ ...figure, estimate, low, high }),
      ),
    ),
  );
  for (const { estimate } of figures) known.add(shortTimes(estimate)).add(shortTimes(Math.max(estimate, 1 / estimate)));
  // An undecided ratio is stated with its interval.
  for (const { estimate, low, high } of figures)
    for (const end of [low, high]) if (end) known.add(shortTimes(estimate < 1 ? 1 / end : end));
  // A sentence with places for figures has two digits of each.
  for (const { estimate, unit } of answers.flatMap(({ template, figures = [] }) => (template ? figures : [])))
    known.add(`${Number(estimate.toPrecision(2)).toLocaleString('en-GB')} ${unit}`);
  // The latency lab cites the closest published machine.
  if (record.cells.some(({ pairs }) => pairs)) for (const { medianNs } of PUBLISHED) known.add(duration(medianNs));
  // Settings are exact, and no measurements.
  for (const { params } of record.cells)
    for (const [name, value] of Object.entries(params)) known.add(paramValue(name, value));
  known.add(percent(noiseFloor(record).ratio));
  for (const text of CONSTANTS[record.lab.name] ?? []) known.add(text);
  const situations = advice.flatMap(({ when }) => when ?? []);
  const texts = [
    situations.reduce((text, when) => text.replace(when, ''), headline),
    ...answers.map(({ answer }) => answer),
    ...advice.map(({ when: _, ...one }) => adviceSentence(one, cells)),
  ];
  const named = texts.flatMap((text) => text.match(/(?<![\w.-])[\d.,]*\d(?:x| ns| µs| ms| %(?! CI))/g) ?? []);
  // A sentence of its own, as of the lab ladder, counts in times.
  if (!texts.some((text) => /\d times /.test(text))) expect(named.length).toBeGreaterThan(0);
  expect(named.filter((number) => !known.has(number))).toEqual([]);
});

test.for(files)('%s is physically possible, undisturbed, and answers the question of each section', (path) => {
  const record: AnyRun = readResult(readResultFile(join(PROJECT, path)));
  const { cells, sections, overview } = withLimitsChecked(record);
  expect(cells.flatMap((cell) => failureOf(cell) ?? whyBelowLimit(cell, record) ?? [])).toEqual([]);
  expect(isBusy(record)).toBe(false);
  const figures = overview.findings.flatMap(figuresOf);
  expect(figures.filter(({ unit, estimate }) => unit === 'share' && !(estimate >= 0 && estimate <= 1))).toEqual([]);
  const unanswered = sections.filter(({ id }) => !overview.findings.some(({ section }) => section === id));
  expect(unanswered.map(({ id }) => id)).toEqual([]);
});
