import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { type Collected, collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { commonRoot, partsBelow } from '../../src/compare/collect/paths.ts';
import { outlierText } from '../../src/compare/collect/words.ts';
import { CELL_HEADER, cellLine } from '../../src/results/format/csv.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { reportedRoundTripNs } from '../../src/results/values/trials-at-distance.ts';
import { outcomeCell } from '../report/outcome-cells.ts';
import { withPlans } from '../results/sample.ts';
import { suiteOf } from '../results/sample-suite.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { runOf, sped } from './class.ts';
import { zipFile } from './zip-file.ts';

const bytes = (record: LabResult) => Buffer.from(JSON.stringify(record));

async function collectFiles(
  files: Readonly<Record<string, string | Buffer>>,
  named = ['.'],
): Promise<Collected & { csv: string }> {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const parts: string[] = [];
  const collected = await collect(
    named.map((name) => join(folder, name)),
    new AbortController().signal,
    (part) => parts.push(part),
  );
  const problems = collected.problems.map(({ path, message }) => ({ path: path.slice(folder.length + 1), message }));
  return { ...collected, problems, csv: parts.join('') };
}

const names = ({ collection }: Collected) => [...collection.machines.values()].map(({ name }) => name).sort();

test('what a course platform packs: zip files in each other, other encodings, names of other systems', async () => {
  const latin = Buffer.from('M\x81ller/run.json', 'latin1'); // CP 437
  const handedIn = zipFile([
    ['Anna_42_file_/run.json.gz', gzipSync(bytes(runOf('anna')))],
    ['Ben_43_file_/../run.json.txt', Buffer.from(`\ufeff${JSON.stringify(runOf('ben'))}`, 'utf16le')],
    ['__MACOSX/._run.json', Buffer.from('resource fork')],
    ['.DS_Store', Buffer.from('x')],
    ['node_modules/a.json', Buffer.from('{')],
    ['Eve/reports.zip', zipFile([['reports\\ringbuf\\run.json', bytes(runOf('eve'))]])],
    [latin, bytes(runOf('müller'))],
  ]);
  const collected = await collectFiles({ 'submissions.zip': handedIn }, ['submissions.zip']);
  expect(names(collected)).toEqual(['Anna_42_file_', 'Ben_43_file_', 'Eve', 'Müller']);
  expect([collected.problems, collected.others]).toEqual([[], []]);
  expect([...collected.collection.runs.values()].map(([{ path }]) => path).at(-1)).toMatch(/zip\/Müller\/run\.json$/);
});

test('a file that cannot be used is a line, and the others count', async () => {
  const packed = zipFile([['run.json', bytes(runOf('a'))]]);
  const damaged = Buffer.from(packed);
  damaged[200] ^= 1;
  const page = '<p class="kicker">crosscore laboratory / ringbuf</p><dt>Run</dt><dd><code>run-x</code></dd>';
  const collected = await collectFiles({
    'cut.json': bytes(runOf('b')).subarray(0, 5000),
    'cut.zip': packed.subarray(0, 5000),
    'damaged.zip': damaged,
    'deflate64.zip': zipFile([['run.json', bytes(runOf('a'))]], 9),
    'empty.json': '',
    'later.json': bytes(runOf('c', { schemaVersion: '3.0' })),
    'notes.txt': 'I used the lab room.',
    'only.html': page,
    'package.json': '{"name": "mine"}',
    'run.7z': 'x',
    'run.json': bytes(runOf('good')),
    'typo.json': '{\n  "schema": "lab-result",\n  "complete": yes\n}',
    'with-data.html': page.replace('run-x', 'run-good'),
  });
  expect(names(collected)).toEqual(['run']);
  expect(collected.others).toHaveLength(2);
  expect(Object.fromEntries(collected.problems.map(({ path, message }) => [path, message]))).toEqual({
    'cut.json': expect.stringContaining('cut off'),
    'cut.zip': expect.stringContaining('a zip file that is cut off or damaged: copy it again'),
    'damaged.zip/run.json': expect.stringContaining('damaged'),
    'deflate64.zip/run.json': expect.stringContaining('compressed with Deflate64: unzip it first'),
    'empty.json': expect.stringContaining('an empty file'),
    'later.json': expect.stringContaining('Expected schemaVersion 1.x or 2.x'),
    'only.html': expect.stringContaining('hand in run-x.json'),
    'run.7z': expect.stringContaining('pack it as zip'),
    'typo.json': expect.stringContaining('line 3, column 15'),
  });
});

test('a run counts once, and one with other figures under the same id is named', async () => {
  const run = runOf('a');
  const { collection, csv } = await collectFiles({
    'anna/a.json': bytes(run),
    'anna/b.json': JSON.stringify(run, null, 2),
    'anna/c.json': bytes(sped(run, 2)),
    'd.json': bytes(runOf('d', { complete: false })),
  });
  expect(collection.runs.size).toBe(2);
  expect(collection.duplicates.map(({ isEqual }) => isEqual)).toEqual([true, false]);
  expect(collection.unfinished.size).toBe(1);
  const lines = csv.trimEnd().split('\n');
  expect(lines[0]).toBe(`${CELL_HEADER.trimEnd()},student,file,round_trip_ns,source`);
  expect(lines).toHaveLength(1 + 2 * run.cells.length);
});

test('the runs of one simulated machine are of one machine', async () => {
  const { machine } = runOf('');
  const simulated = { ...machine, id: null, label: null, topology: { ...machine.topology, source: 'synthetic' } };
  const collected = await collectFiles({
    'laptop/a.json': bytes(runOf('a', { machine: simulated })),
    'laptop/b.json': bytes(runOf('b', { machine: simulated })),
  });
  expect(renderCollection(collected)).toContain('<h1>1 machine, 2 runs of 1 lab</h1>');
});

test('a lab that counts outcomes has a section, and a run with nothing to compare is named', async () => {
  const observed = (name: string, reordered: number) => {
    const run = runOf(name);
    const cells = [outcomeCell('sb', 'interesting', reordered)];
    const sections = run.sections.map((one) => ({ ...one, cells: cells.map(({ id }) => id), baseline: null }));
    return bytes(withPlans({ ...run, lab: { ...run.lab, name: 'litmus' }, cells, sections }));
  };
  const run = runOf('alone');
  const [{ baseline, ...section }] = run.sections;
  const cells = run.cells.filter(({ id }) => id === baseline).map((cell) => ({ ...cell, error: 'It crashed.' }));
  const sections = [{ ...section, baseline, cells: cells.map(({ id }) => id) }];
  const page = renderCollection(
    await collectFiles({
      'a.json': observed('a', 0),
      'b.json': observed('b', 50_000),
      'alone.json': bytes({ ...run, cells, sections }),
    }),
  );
  const text = page
    .replace(/<style>.*<\/style>/s, '')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/\s+/g, ' ');
  expect(text).toMatch(/litmus .* sb JavaScript 0,0 1 of 2 0 of [\d.]+ M to 5\.0 %/);
  expect(text).toMatch(/Nothing to compare \(1\) alone\.json/);
});

test('without basic costs, an outlier is found by the main case, with what sets its record apart; only unusual speedups get a ring', async () => {
  const warning = { code: 'machine/battery', severity: 'warn', evidence: {}, cure: null } as const;
  const onBattery = [{ ...warning, message: 'The machine is on battery power, which limits its clocks.' }];
  const files = Array.from({ length: 12 }, (_, i) => [`lab-${i}.json`, bytes(runOf(`lab-${i}`))] as const);
  const withSpeed = (run: LabResult, factor: number): LabResult => ({
    ...run,
    cells: run.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, ops: Math.round(trial.ops * factor) })),
    })),
  });
  const collected = await collectFiles({
    ...Object.fromEntries(files),
    'fast.json': bytes(withSpeed(runOf('fast'), 5)),
    'slow.json': bytes(sped(withSpeed(runOf('slow', { warnings: onBattery }), 0.4), 0.3)),
  });
  expect(collected.outliers.map(({ machine }) => machine.name)).toEqual(['fast', 'slow']);
  expect(outlierText(collected.outliers[1])).toContain('Likely reason: the machine is on battery power.');
  const page = renderCollection(collected);
  expect(page).toContain('14 machines');
  expect(page.match(/<circle class="out"/g)).toHaveLength(2);
});

/** A run of a machine without a label, and with `id`. */
function unlabelled(run: string, id: string | null, changes: Partial<LabResult> = {}): LabResult {
  return runOf(run, { machine: { ...runOf('').machine, label: null, id }, ...changes });
}

test('runs are named after the student in their path, and those who handed in nothing usable are listed', async () => {
  const anna = bytes(unlabelled('a', 'cloned'));
  const collected = await collectFiles(
    {
      'moodle.zip': zipFile([
        ['Anna Müller_11_assignsubmission_file/run.json', anna],
        ['Anna Müller_11_assignsubmission_onlinetext/onlinetext.html', Buffer.from('<p>Done.</p>')],
        ['Ben Ode_12_assignsubmission_file_run.json', bytes(unlabelled('b', 'cloned'))],
        ['Ben Ode_13_assignsubmission_file/screen.png', Buffer.from('x')],
        ['Cem Öz_14_assignsubmission_file/run.json', anna],
      ]),
      'canvas/doejane_LATE_501_9001_run-1.json': bytes(runOf('laptop')),
      'canvas/roerick_502_9002_run.json': '',
      'canvas/yuli_503_text.html': '<p>It did not run.</p>',
    },
    ['moodle.zip', 'canvas'],
  );
  expect(names(collected)).toEqual(['Anna Müller', 'Ben Ode 12', 'Cem Öz', 'doejane']);
  expect(collected.missing).toEqual([
    { who: 'Ben Ode 13', reasons: ['screen.png: Not a result file.'] },
    { who: 'roerick', reasons: [expect.stringContaining('an empty file')] },
    { who: 'yuli', reasons: ['yuli_503_text.html: Not a result file.'] },
  ]);
  expect(collected.csv).toContain(',Anna Müller,moodle.zip/Anna Müller_11_assignsubmission_file/run.json,');
  expect(renderCollection(collected)).toContain('<b>yuli</b>');
});

test('without a platform, a folder is a person, whose runs are of one machine even without an id', async () => {
  const { lab } = runOf('');
  const suite = suiteOf([unlabelled('b1', null), unlabelled('b2', null, { lab: { ...lab, name: 'locks' } })]);
  const collected = await collectFiles(
    {
      'class/anna/reports/ringbuf/01MAJB9PC5R88FAPJ8KXDH0375.json': bytes(unlabelled('a1', null)),
      'class/anna/reports/ringbuf/01MAJB9PC5R88FAPJ8KXDH0376.json': bytes(unlabelled('a2', null)),
      'class/ben.json': JSON.stringify({ ...suite, notMeasured: [{ lab: 'numa', reason: 'Interrupted.' }] }),
      'class/eve/answers.pdf': 'x',
      'class/grades.xlsx': 'x',
    },
    ['class'],
  );
  expect(names(collected)).toEqual(['anna', 'ben']);
  expect([collected.collection.runs.size, collected.collection.unfinished.size]).toEqual([4, 1]);
  expect(collected.missing.map(({ who }) => who)).toEqual(['eve']);
});

test('machines of different sizes meet in one row by role, with speedups and absolute values', async () => {
  const large = runOf('large');
  const cells = large.cells.map((cell) => ({
    ...cell,
    threads: 4,
    placement: { ...cell.placement, cpus: [0, 1, 2, 3] },
  }));
  const { charts } = await collectFiles({
    'small.json': bytes(runOf('small')),
    'large.json': bytes({ ...large, cells, config: { ...large.config, cpus: 4 } }),
  });
  expect(charts).toHaveLength(1);
  const [{ lines, absolute }] = charts;
  expect(lines.map(({ name, figures }) => [name, figures.size])).toEqual([
    ['spsc-batch (one thread per CPU: 2 to 4 threads)', 2],
    ['spsc-cached (one thread per CPU: 2 to 4 threads)', 2],
  ]);
  expect(absolute?.lines.map(({ median }) => median > 1e5)).toEqual([true, true, true]);
});

test("the table has the values, ratios and intervals of each run's report", async () => {
  const run = runOf('a');
  const { csv } = await collectFiles({ 'a.json': bytes(run) });
  const [summary] = summarize(run);
  const expected = summary.rows.map(
    (row) => `${cellLine(row, summary, run).trimEnd()},a,a.json,${reportedRoundTripNs(run) ?? ''},measured`,
  );
  expect(csv.trimEnd().split('\n').slice(1)).toEqual(expected);
});

test('several folders keep the part of their paths that tells them apart', () => {
  const filesOf = (...folders: string[]) => {
    const paths = folders.map((folder) => resolve(folder));
    return paths.map((path) => partsBelow(join(path, 'run.json'), commonRoot(paths)).join('/'));
  };
  expect(filesOf('/class/anna/x', '/class/annabel/x')).toEqual(['anna/x/run.json', 'annabel/x/run.json']);
  expect(filesOf('/anna', '/ben')).toEqual(['anna/run.json', 'ben/run.json']);
});
