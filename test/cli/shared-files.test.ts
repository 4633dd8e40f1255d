/** What a run leaves on disk for others. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { saveRun, withCheckpoint } from '../../src/cli/lab/save.ts';
import report from '../../src/cli/results/report.ts';
import { printPaths } from '../../src/cli/suite/print.ts';
import { SuiteFile } from '../../src/cli/suite/suite-file.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { shareable } from '../../src/report/page/shareable.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { type RunFields, SCHEMA_VERSION } from '../../src/results/format/schema.ts';
import { sampleRecord } from '../results/sample.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const ERROR = "postgres://ann:hunter2@db.invalid rejects '/srv/ann/rows.csv'.";
const PUBLIC_ERROR = 'DriverError [28P01] (rows.mjs:3)';
const PRIVATE = /hunter2|\/srv\/ann/;

function failedRun(): RunFields {
  const record = sampleRecord();
  const [first, ...others] = record.cells;
  return {
    ...record,
    schemaVersion: SCHEMA_VERSION,
    command: 'npm run lab -- /srv/ann/rows.mjs',
    headline: `The row failed: ${ERROR}`,
    cells: [{ ...first, error: ERROR, publicError: PUBLIC_ERROR }, ...others],
  };
}

/** As an earlier release stored it. */
function olderFile(): string {
  const { cells, ...run } = failedRun();
  const evidence = { subjects: [], reason: `was rejected with “${ERROR}”` };
  const message = `The first one ${evidence.reason}.`;
  return JSON.stringify({
    ...run,
    schemaVersion: '2.0',
    cells: cells.map(({ publicError: _, ...cell }) => cell),
    notMeasured: [{ what: 'Promise.all', reason: 'the function threw: hunter2' }],
    warnings: [{ code: 'scenario/unawaited-thenable', severity: 'warn', message, evidence, cure: null }],
  });
}

test("a run's result, report and index have no path and no password, but the terminal's record does", async () => {
  const folder = temporaryFolder();
  const record = failedRun();
  const saved = await saveRun(join(folder, record.lab.name), record);
  expect(saved.error).toBeUndefined();
  const texts = globSync('**/*.{json,html}', { cwd: folder }).map((path) => readFileSync(join(folder, path), 'utf8'));
  expect(texts.map((text) => PRIVATE.test(text))).toEqual([false, false, false]);
  expect(texts.map((text) => text.includes(PUBLIC_ERROR))).toEqual([true, true, true]);
  expect(record.cells[0].error).toBe(ERROR);
});

test("a suite's file has no path and no password", () => {
  const file = new SuiteFile(temporaryFolder(), ['locks'], 'npm run suite -- --machine /srv/ann/mine.json');
  file.skip('locks', { reason: `${process.cwd()} is full.`, failed: true });
  file.add(failedRun());
  expect(readFileSync(file.path, 'utf8')).not.toMatch(PRIVATE);
  expect(readFileSync(file.path, 'utf8')).toContain('". is full."');
});

test('an older file keeps its errors, and the report command prints them but leaves them out of the page', async () => {
  const folder = temporaryFolder({ 'run.json': olderFile() });
  const path = join(folder, 'run.json');
  const stored = readFileSync(path, 'utf8');
  const printed: unknown[] = [];
  for (const stream of [process.stdout, process.stderr]) {
    const spy = vi.spyOn(stream, 'write').mockImplementation((text) => printed.push(text) > 0);
    onTestFinished(() => spy.mockRestore());
  }
  expect(await report.run(readArguments([path], report.flags))).toBe(0);
  expect(printed.join('')).toContain(ERROR);
  expect(readFileSync(join(folder, 'run.html'), 'utf8')).not.toMatch(PRIVATE);
  expect(readFileSync(path, 'utf8')).toBe(stored);
  expect(JSON.stringify(shareable(readResult(stored)))).not.toMatch(PRIVATE);
});

test('a collection names files from their common folder, and hides what an older result contains', async () => {
  const run = olderFile();
  const folder = temporaryFolder({ 'ann/run.json': run, 'bob/run.json': run, 'eve/run.json': run.slice(0, 500) });
  let csv = '';
  const collected = await collect([folder], new AbortController().signal, (part) => {
    csv += part;
  });
  const page = renderCollection(collected);
  expect(page).toContain('<code>eve/run.json</code>');
  expect([page.includes(folder), PRIVATE.test(page), PRIVATE.test(csv)]).toEqual([false, false, false]);
});

test('after a failed final write, a checkpoint is not offered as the file to send', () => {
  const path = join(temporaryFolder(), 'suite.json');
  writeFileSync(path, '{}');
  const lines: string[] = [];
  const output = { columns: 200, line: (text: string) => lines.push(text) } as unknown as Output;
  printPaths(output, withCheckpoint({ error: new Error('The disk is full.') }, path));
  expect(lines).toEqual([expect.stringContaining('checkpoint'), path]);
});
