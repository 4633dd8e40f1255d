/** The tables of docs/reference/formats.md are written by hand, and must name exactly the fields that the source defines. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { MAIN_COLUMNS } from '../../src/compare/files/main-csv.ts';
import { cellTable, trialTable } from '../../src/compare/files/run-csv.ts';
import { labComparison } from '../../src/compare/shared/schema.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { cell, trial } from '../../src/results/format/cell-schema.ts';
import { labResult } from '../../src/results/format/schema.ts';
import { suiteResult } from '../../src/results/format/suite-result.ts';
import { machineProfile } from '../../src/simulate/profile.ts';
import { sampleRecord } from '../results/sample.ts';

const read = (path: string): string => readFileSync(join(PROJECT, path), 'utf8');
const PAGE = read('docs/reference/formats.md');
const sectionOf = (heading: string): string => PAGE.split(`# ${heading}\n`)[1].split('\n#')[0];

/** The names in the first column of a section's table. */
function namesIn(heading: string): string[] {
  const firsts = sectionOf(heading).match(/^\| `[^|]+/gm) ?? [];
  return firsts.flatMap((first) => first.match(/[\w.]+/g) ?? []).sort();
}

const { costs, system, ...profile } = machineProfile.shape;
const nested = (name: string, { shape }: z.ZodObject) => Object.keys(shape).map((key) => `${name}.${key}`);
const [cases, trials] = [cellTable([], []), trialTable([], [])].map(([header]) => header.trim().split(','));

test.each([
  ['The run', Object.keys(labResult.shape)],
  ['A benchmark case', Object.keys(cell.shape)],
  ['A trial', Object.keys(trial.shape)],
  ['Suite files', Object.keys(suiteResult.shape)],
  ['Comparisons', Object.keys(labComparison.shape)],
  ['Machine profiles', [...Object.keys(profile), ...nested('costs', costs), ...nested('system', system)]],
  ['The main table', [...MAIN_COLUMNS]],
  ['Cases', cases],
  ['Trials', trials.filter((column) => !cases.includes(column))],
])('the table "%s" of the reference has every field, and no other', (heading, fields) => {
  expect(namesIn(heading)).toEqual(fields.toSorted());
});

test('the reference has every type of event that a command prints', () => {
  const files = readdirSync(join(PROJECT, 'src/cli'), { recursive: true, encoding: 'utf8' });
  const sources = files.filter((file) => file.endsWith('.ts')).map((file) => read(`src/cli/${file}`));
  const types = Array.from(sources.join().matchAll(/\.event\('([\w-]+)'/g), ([, type]) => type);
  expect(types).toContain('trial');
  expect(types.filter((type) => !sectionOf('JSON output').includes(`| \`${type}\` |`))).toEqual([]);
});

test.each([
  ['lab-result', JSON.parse(JSON.stringify(sampleRecord())), 'cells'],
  ['machine-profile', JSON.parse(read('src/simulate/machines/big-little.json')), 'costs'],
])('the JSON Schema %s accepts a file of its format, and rejects an incomplete one', (format, content, required) => {
  const schema = z.fromJSONSchema(JSON.parse(read(`docs/reference/schemas/${format}.schema.json`)));
  expect(schema.safeParse(content).error).toBeUndefined();
  expect(schema.safeParse({ ...content, [required]: undefined }).success).toBe(false);
});
