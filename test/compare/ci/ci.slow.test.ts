import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answerFor } from '../../../src/compare/answer.ts';
import { trendOf } from '../../../src/compare/ci/trend.ts';
import { renderTrend } from '../../../src/compare/ci/trend-page.ts';
import { trendNotes, trendTable } from '../../../src/compare/ci/trend-summary.ts';
import { renderMarkdown } from '../../../src/compare/files/markdown.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { callAll } from '../../cli/calls.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { hostileSides, type SeriesPlan, series, seriesRun } from '../series.ts';

function folderOf(records: readonly LabResult[]): string {
  return temporaryFolder(Object.fromEntries(records.map((record) => [`${record.runId}.json`, JSON.stringify(record)])));
}

/** Each run on a machine with another id, as in separate CI jobs. */
function jobs(name: string, plan: Partial<SeriesPlan> = {}): LabResult[] {
  return [0, 1, 2, 3, 4].map((nth) => ({
    ...seriesRun({ name, runs: 5, isIntact: true, machine: { id: `${name}${nth}` }, ...plan }, nth),
    seriesId: `${name}${nth}`,
  }));
}

test("both exports have the report's time of each case in nanoseconds, in the shape that the tool reads", () => {
  const [record] = jobs('one');
  const [action, bencher] = callAll(
    ['github-action-benchmark', 'bencher'].map((format) => ['export', folderOf([record]), '--format', format]),
  ).map(({ code, stdout }) => (code === 0 ? JSON.parse(stdout) : code));
  const [{ rows }] = summarize(record);
  expect(action).toHaveLength(rows.length);
  for (const [at, { cell, perOpNs }] of rows.entries()) {
    const value = Number(perOpNs!.toPrecision(5));
    const { lower_value, upper_value } = bencher[cell.id][0].measures.latency;
    expect(bencher[cell.id]).toEqual([{ measures: { latency: { value, lower_value, upper_value } } }]);
    expect(lower_value <= value && value <= upper_value).toBe(true);
    const range = `95 % CI ${lower_value} to ${upper_value}`;
    expect(action[at]).toEqual({
      name: cell.id,
      unit: 'ns/item',
      value,
      range,
      extra: '1 run, core-to-core round trip 150 ns',
    });
  }
});

test('an export names failed cases and unreadable files, and merges machines only on request', () => {
  const format = ['--format', 'github-action-benchmark'];
  const several = folderOf(jobs('job'));
  const [failed, unreadable, apart, merged, unknown] = callAll([
    ['export', folderOf(jobs('one', { isIntact: false }).slice(0, 1)), ...format],
    ['export', temporaryFolder({ 'a.json': JSON.stringify(jobs('one')[0]), 'cut.json': '{' }), ...format],
    ['export', several, ...format],
    ['export', several, several, ...format, '--same-machine'],
    ['export', several, '--format', 'benchr'],
  ]);
  expect(failed).toMatchObject({ code: 4, stderr: expect.stringContaining(' failed: ') });
  expect(failed.stdout).not.toContain(`"${failed.stderr.split(' ')[0]}"`);
  expect(unreadable).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('ns/item'),
    stderr: expect.stringContaining('cut.json'),
  });
  expect(apart).toMatchObject({ code: 3, stdout: '', stderr: expect.stringContaining('--same-machine') });
  expect(JSON.parse(merged.stdout)[0].extra).toBe('5 runs, core-to-core round trip 150 ns');
  expect(unknown).toMatchObject({ code: 2, stderr: expect.stringContaining('did you mean bencher?') });
});

test('a trend has a point for each series or suite, in the order of time', () => {
  const [a, b, c, d] = [1, 1, 2, 2].map((factor, nth) => jobs('one', { factor: () => factor })[nth]);
  const locks = { ...d, runId: 'locks', seriesId: 'locks', lab: { ...d.lab, name: 'locks' } };
  const runs = [a, { ...b, seriesId: a.seriesId }, c, d, locks];
  const files = ['a', 'b', 'c', 'suite', 'suite'];
  const { steps, labs, changes } = trendOf([
    { from: '', runs: runs.map((record, at) => ({ path: files[at], sha256: '', record })) },
  ]);
  expect(steps).toEqual([a, c, d]);
  expect(labs.map(({ points }) => points.map(({ step }) => step))).toEqual([[0, 1, 2], [2]]);
  expect(trendTable({ steps, labs, changes }).rows).toEqual([
    expect.arrayContaining(['ringbuf', expect.stringMatching(/^(1\.9[5-9]|2\.0[0-5])x$/)]),
    ['locks', '–', '–', 'measured once'],
  ]);
});

test('a trend marks each change of the version, the system and the hardware, but not of the commit', () => {
  const [a, b, c] = jobs('one');
  const { cpu, os, runtime } = c.machine;
  const machine = {
    ...c.machine,
    cpu: { ...cpu, model: 'Other' },
    os: { ...os, release: '9.9' },
    runtime: { ...runtime, node: '99.0.0' },
  };
  const records = [
    a,
    { ...b, lab: { ...b.lab, commit: 'next' } },
    { ...c, machine, lab: { ...c.lab, version: '9.0.0' } },
  ];
  const trend = trendOf([{ from: '', runs: records.map((record) => ({ path: record.runId, sha256: '', record })) }]);
  const changes = [
    `Processor ${cpu.model} → Other`,
    `crosscore ${c.lab.version} → 9.0.0`,
    `Kernel ${os.release} → 9.9`,
    `Node.js ${runtime.node} → 99.0.0`,
  ];
  expect(trend.changes).toEqual([[], [], changes]);
  expect(trendNotes(trend)).toContain(`New in measurement 3: ${changes.join('; ')}.`);
  expect(renderTrend(trend)).toContain('"change-2"');
});

test('a trend names cases that now fail, and puts no text of a file into the page as markup', () => {
  const runs = [
    ...series({ name: 'a', runs: 1, isIntact: true }).runs,
    ...series({ name: 'b', runs: 2 }).runs.slice(1),
  ];
  const own = runs.map((run, at) => ({ ...run, record: { ...run.record, seriesId: `${at}` } }));
  expect(trendNotes(trendOf([{ from: '', runs: own }]))[0]).toMatch(/\d cases? of ringbuf failed in the latest/);
  expect(renderTrend(trendOf(hostileSides()))).not.toMatch(/<img src=x|<script>alert/);
});

test('the command writes the trend of several CI jobs with --same-machine, and names hardware that differs', () => {
  const records = jobs('job');
  const { machine } = records[4];
  const folder = folderOf(
    records.with(4, { ...records[4], machine: { ...machine, cpu: { ...machine.cpu, model: 'Z80' } } }),
  );
  const [apart, merged] = callAll([
    ['trend', folder, '--out', folder],
    ['trend', folder, '--out', folder, '--same-machine'],
  ]);
  expect(apart).toMatchObject({ code: 3, stderr: expect.stringContaining('--same-machine') });
  expect(merged).toMatchObject({ code: 0, stderr: expect.stringMatching(/hardware differs: .*Z80/) });
  expect(readFileSync(join(folder, 'trend.html'), 'utf8')).toContain('<h1>Trend over 5 measurements</h1>');
});

test('--same-machine merges the jobs of each side, and --threshold sets the slowdown that fails the gate', () => {
  const [before, after] = [jobs('before'), jobs('after', { factor: () => 1.3 })].map(folderOf);
  const gate = ['compare', before, after, '--fail-on', 'regression', '--out', temporaryFolder()] as const;
  const [apart, merged, below, above, tiny, ...wrong] = callAll([
    gate,
    [...gate, '--same-machine', '--json'],
    [...gate, '--same-machine', '--threshold', '20%'],
    [...gate, '--same-machine', '--threshold', '40'],
    [...gate, '--same-machine', '--threshold', '0.5'],
    ...['0', '100', '1,5', 'ten'].map((value) => [...gate, '--threshold', value] as const),
    [...gate, '--json', '--markdown'],
  ]);
  expect([apart, merged, below, above, tiny].map(({ code }) => code)).toEqual([3, 1, 1, 0, 1]);
  expect(JSON.parse(merged.stdout).sides).toMatchObject([{ inputs: { length: 5 } }, { inputs: { length: 5 } }]);
  expect(above.stdout).toContain('below 40 % count as none (set by --threshold)');
  expect(tiny.stdout.replaceAll('\n', ' ')).toContain('% count as none (the noise floor, which is above');
  for (const answer of wrong) expect(answer).toMatchObject({ code: 2, stdout: '' });
});

test('--markdown opens with the gate and the slower case, and keeps the exit code', () => {
  const factor = ({ subject }: { subject: string }) => (subject === 'spsc-cached' ? 3 : 1);
  const [before, after] = [jobs('before'), jobs('after', { factor })].map(folderOf);
  const [{ code, stdout }] = callAll([
    ['compare', before, after, '--same-machine', '--fail-on', 'regression', '--markdown', '--out', temporaryFolder()],
  ]);
  expect(code).toBe(1);
  const [open] = stdout.split('<details>');
  expect(open).toMatch(/^## .*\n\n\*\*Gate failed: a case is slower\.\*\*/);
  expect(open.match(/^.*\| (slower|same|inconclusive) \|$/gm)).toEqual([
    expect.stringMatching(/spsc-cached, js(?: \| [\d.]+ ns \(.*?\)){2} \| 0\.33\dx \(.*\) \| slower \|$/),
  ]);
  expect(stdout).not.toContain('Page:');
});

test('texts of the files stay text in Markdown', async () => {
  const label = '[a](b) | <b>\n# c';
  const sides = [
    series({ name: 'a', runs: 1, machine: { label } }),
    series({ name: 'bb', runs: 1, machine: { id: 'b' } }),
  ];
  const text = renderMarkdown(await answerFor(sides));
  expect(text).toContain('| Time per operation, and the speedup over lab-03 | \\[a\\](b) \\| \\<b\\>');
  expect(text).not.toMatch(/<b>|^# c/m);
});

test.for([
  ['- a', '\\- a'],
  ['1. a', '1\\. a'],
  ['www.example.org', 'www\\.example.org'],
  ['https://example.org', 'https\\://example.org'],
  ['me@example.org', 'me@<!-- -->example.org'],
])('the label %j becomes no list and no link in Markdown', async ([label, expected]) => {
  const sides = [
    series({ name: 'a', runs: 1, machine: { label } }),
    series({ name: 'bb', runs: 1, machine: { id: 'b' } }),
  ];
  expect(renderMarkdown(await answerFor(sides))).toContain(`\n- ${expected} (core-to-core round trip 150 ns): 1 run`);
});
