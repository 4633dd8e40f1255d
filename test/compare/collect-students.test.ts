import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { type Collected, collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { timesTable } from '../../src/compare/collect/times-table.ts';
import { headline, summaryNotes } from '../../src/compare/collect/words.ts';
import { SCENARIO_LAB } from '../../src/results/values/function-views.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { runOf } from './class.ts';
import { zipFile } from './zip-file.ts';

const SAMPLE = runOf('server');

/** All runs are from one machine, and have the same label. */
function runFile(runId: string, name = SAMPLE.lab.name): Buffer {
  return Buffer.from(JSON.stringify({ ...SAMPLE, runId, lab: { ...SAMPLE.lab, name } }));
}

function unlabelledRunFile(digit: string, model: string, family = 6): Buffer {
  const cpu = { ...SAMPLE.machine.cpu, model, family };
  const machine = { ...SAMPLE.machine, label: null, id: digit.repeat(12), cpu, profile: `${model} ${family}` };
  return Buffer.from(JSON.stringify({ ...SAMPLE, runId: `run-${digit}`, machine }));
}

function cellsTaking(ns: number) {
  return SAMPLE.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, ops: 1e6, durationNs: 1e6 * ns })),
  }));
}

function folderWith(files: Readonly<Record<string, Buffer | string>>): string {
  const folder = temporaryFolder();
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

function runsAt(paths: readonly string[]): [string, Buffer][] {
  return paths.map((path, at) => [path, runFile(`run-${at}`)]);
}

function collectIn(folder: string, ...named: string[]): Promise<Collected> {
  const paths = named.map((name) => join(folder, name));
  return collect(paths, new AbortController().signal, () => {});
}

function collectFolder(folder: string, out?: string): Promise<Collected> {
  return collect([folder], new AbortController().signal, () => {}, out);
}

/** `anna 2`: each row's student and its number of runs. */
function rowsIn({ summary }: Collected): string {
  return summary.machines.map(({ student, runIds }) => `${student} ${runIds.size}`).join(', ');
}

function namesIn({ summary }: Collected): string[] {
  return summary.machines.map(({ name }) => name);
}

test.each([
  ['a folder each', 'anna/a anna/locks/b ben/a', 'anna 2, ben 1'],
  ['files, folders and checkouts', 'anna ben/run cem/crosscore/reports/ringbuf/run', 'anna 1, ben 1, cem 1'],
  ['names of their own', 'anna/run anna/run_(1) ben/run cem/final', 'anna 2, ben 1, cem 1'],
  ['a single student', 'anna/first anna/second', 'anna 2'],
  ['a folder of several students counts as one', 'anna/run late/eva/run late/finn/run', 'anna 1, late 2'],
  ['Moodle', 'anna_1_assignsubmission_file/run Default_assignsubmission_file/run', 'anna 1, Default 1'],
  ['namesakes in Moodle', 'ben_11_assignsubmission_file/a ben_12_assignsubmission_file/a', 'ben 11 1, ben 12 1'],
  ['Canvas', 'a_b_471_801_x a_b_471_802_y c_d_late_472_803_x', 'a_b 2, c_d 1'],
  ['anonymous Canvas', 'LATE_anon_aB3x9_7_run anon_Zk2p0_8_a anon_Zk2p0_9_b', 'anon_aB3x9 1, anon_Zk2p0 2'],
  [
    'Gradescope',
    'assignment_7_export/submission_1/a assignment_7_export/submission_2/a',
    'submission_1 1, submission_2 1',
  ],
  ['names that only look like Canvas’s', 'anna/run_2026_120_x CS_240_001_ben/run', 'anna 1, CS_240_001_ben 1'],
])('each entry of a folder or archive is one student, also on one server: %s', async (_, layout, rows) => {
  const runs = runsAt(layout.split(' ').map((path) => `${path}.json`));
  const inFolder = runs.map(([path, content]): [string, Buffer] => [`CS_240_001_Lab1/${path}`, content]);
  const folder = folderWith({
    ...Object.fromEntries(inFolder),
    'CS_240_001_Lab1/notes.txt': 'Due on Monday.',
    'CS_240_001_Lab1.zip': zipFile(inFolder),
    'CS_240_001_Lab1 (1).zip': zipFile(inFolder),
    'download.zip': zipFile(runs),
  });
  for (const named of ['CS_240_001_Lab1', 'CS_240_001_Lab1.zip', 'CS_240_001_Lab1 (1).zip', 'download.zip']) {
    const collected = await collectIn(folder, named);
    expect([rowsIn(collected), collected.missing]).toEqual([rows, []]);
  }
});

test.each([
  ['folders', '1/anna/a 1/ben/a 2/anna/a 2/cem', 'anna 2, ben 1, cem 1'],
  ['capitals', '1/anna/a 2/Anna/a 2/ANNA', 'anna 3'],
  ['spellings of an accent', '1/Zo\u00eb/a 2/Zoe\u0308/a', 'Zo\u00eb 2'],
  [
    'Moodle’s downloads, whose numbers differ',
    '1/ben_1_assignsubmission_file/a 2/ben_3_assignsubmission_file/a',
    'ben 2',
  ],
  ['Canvas’s namesakes', '1/li_471_801_a 1/li_472_802_a 2/li_472_803_a', 'li 471 1, li 472 2'],
])('several folders are joined by name: %s', async (_, layout, rows) => {
  const folder = folderWith(Object.fromEntries(runsAt(layout.split(' ').map((path) => `${path}.json`))));
  expect(rowsIn(await collectIn(folder, '1', '2'))).toBe(rows);
});

test('files that are named themselves are a student each', async () => {
  const paths = ['anna/run.json', 'ben/run.json'];
  expect(rowsIn(await collectIn(folderWith(Object.fromEntries(runsAt(paths))), ...paths))).toBe(
    'anna/run 1, ben/run 1',
  );
});

test('a file that is named after its run takes the name of its label, if it has one', async () => {
  const files = {
    'id1.json': runFile('id1'),
    'id2 (1).json': runFile('id2'),
    'run-3.json': unlabelledRunFile('3', 'Xeon'),
  };
  expect(rowsIn(await collectFolder(folderWith(files)))).toBe('run-3 1, server 2');
});

test('a folder around the class is named as the only student', async () => {
  const folder = folderWith(Object.fromEntries(runsAt(['class/anna.json', 'class/ben.json'])));
  const notesOf = ({ summary, collection }: Collected) => summaryNotes(summary, collection).join();
  expect(notesOf(await collectFolder(folder))).toContain('one student, class.');
  expect(notesOf(await collectIn(folder, 'class'))).not.toContain('one student');
});

test('a folder of another name in an archive cannot be named, so the advice is to unpack it', async () => {
  const folder = folderWith({ 'week1.zip': zipFile(runsAt(['class/anna.json', 'class/ben.json'])) });
  const { summary, collection } = await collectIn(folder, 'week1.zip');
  expect(summaryNotes(summary, collection).join()).toMatch(/one student, class\..*unpack/i);
});

/** Collects Anna's runs on one machine. @param runs - such as `locks:laptop ladder`, with a label after the colon. */
function collectLabelled(runs: string): Promise<Collected> {
  const files = runs.split(' ').map((text, at) => {
    const [name, label = null] = text.split(':');
    const run = { ...SAMPLE, runId: `${at}`, lab: { ...SAMPLE.lab, name }, machine: { ...SAMPLE.machine, label } };
    return [`anna/${at}.json`, JSON.stringify(run)];
  });
  return collectFolder(folderWith(Object.fromEntries(files)));
}

test.each([
  ['locks:laptop locks', ['anna 2']],
  ['locks:laptop ladder:anna counters', ['anna 3']],
  ['locks:laptop locks:Laptop', ['anna 2']],
  ['locks:plain locks:tuned ladder', ['anna (plain) 2', 'anna (tuned) 1']],
  ['locks:plain ladder:tuned locks:tuned', ['anna (plain) 1', 'anna (tuned) 2']],
  ['locks locks locks:plain locks:tuned', ['anna 2', 'anna (plain) 1', 'anna (tuned) 1']],
  ['locks locks:anna locks:tuned', ['anna 1', 'anna (no label) 1', 'anna (tuned) 1']],
])('a machine has a second row only for a lab under two labels: %s', async (runs, expected) => {
  const { summary, collection } = await collectLabelled(runs);
  expect(headline(collection)).toMatch(/^1 machine, /);
  const { heads, rows } = timesTable(summary.groups.at(0) ?? { title: '', columns: [] }, summary.machines);
  expect(rows.map(({ name, values }) => `${name} ${values[heads.indexOf('runs')]}`)).toEqual(expected);
});

test('the page links to its CSV file', async () => {
  expect(renderCollection(await collectLabelled('locks'))).toContain('<a href="collection.csv">');
});

test.each([
  [
    'titles',
    { heading: { title: 'Sorting' }, title: 'Sorting' },
    { heading: { title: 'Counting' }, title: 'Counting' },
  ],
  ['names of their files', { title: 'sorting' }, { title: 'counting' }],
])('labs of scenarios are told apart by the %s', async (_, first, second) => {
  const run = (runId: string, identity: object, ns: number) =>
    JSON.stringify({
      ...SAMPLE,
      runId,
      cells: cellsTaking(ns),
      lab: { ...SAMPLE.lab, name: SCENARIO_LAB, ...identity },
    });
  const files = {
    'anna/a.json': run('a1', first, 900),
    'anna/b.json': run('a2', second, 10),
    'ben/b.json': run('b2', second, 20),
    'cem/a.json': run('c1', first, 800),
  };
  const { summary } = await collectFolder(folderWith(files));
  const columns = summary.groups.flatMap((group) => group.columns);
  const timesIn = ({ times }: (typeof columns)[number]) =>
    [...times].map(([{ student }, ns]) => `${student} ${Math.round(ns)}`);
  expect(new Set(columns.map((column) => `${column.lab}: ${timesIn(column)}`))).toEqual(
    new Set([`${first.title}: anna 900,cem 800`, `${second.title}: anna 10,ben 20`]),
  );
});

test.each([
  [[1, 1.2, 8], ['s2']],
  [[1, 0.9, 1.3, 8], ['s3']],
  [[1, 1.3, 1.9], []],
  [[1, 8], []],
])('among machines of a kind with the times %j, the outliers are %j', async (factors, outliers) => {
  const files = factors.map((factor, at) => [
    `s${at}.json`,
    JSON.stringify(runOf(`s${at}`, { cells: cellsTaking(100 * factor) })),
  ]);
  const collected = await collectFolder(folderWith(Object.fromEntries(files)));
  expect(collected.outliers.map(({ machine }) => machine.name)).toEqual(outliers);
  const { rows } = timesTable(collected.summary.groups[0], collected.summary.machines);
  const marked = rows.map(({ name }) => name).filter((name) => name.includes('outlier'));
  expect(marked).toEqual(outliers.map((name) => `${name} (outlier)`));
});

test('a copy of a run does not split a student', async () => {
  const files = {
    'anna/copy.json': runFile('a'),
    'anna/ringbuf/run.json': runFile('a'),
    'ben.json': runFile('b'),
  };
  const collected = await collectFolder(folderWith(files));
  expect([namesIn(collected), collected.missing]).toEqual([['anna', 'ben'], []]);
});

test('a linked folder is read, and a link that is broken or leads upwards is named', async () => {
  const folder = folderWith(Object.fromEntries(runsAt(['class/anna/run.json', 'elsewhere/run.json'])));
  const links = { 'ben.smith': 'elsewhere', 'cem.oz': 'deleted', 'anna/up': '.' };
  for (const [link, target] of Object.entries(links))
    symlinkSync(join(folder, target), join(folder, 'class', link), 'junction');
  const collected = await collectFolder(join(folder, 'class'));
  expect(namesIn(collected)).toEqual(['anna', 'ben.smith']);
  expect(collected.problems).toEqual([
    { path: join(folder, 'class/anna/up'), message: expect.stringContaining('contains the link') },
    { path: join(folder, 'class/cem.oz'), message: expect.stringContaining('target is missing') },
  ]);
});

test.each([{}, { 'out/collection.html': '<p>', 'out/collection.csv': 'run' }])(
  'the output folder is no student: %j',
  async (earlier) => {
    const folder = folderWith({ ...Object.fromEntries(runsAt(['anna/run.json', 'ben/run.json'])), ...earlier });
    for (const name of ['out', 'cem']) mkdirSync(join(folder, name), { recursive: true });
    const { missing, others } = await collectFolder(folder, join(folder, 'out'));
    expect([missing.map(({ who }) => who), others]).toEqual([['cem'], []]);
  },
);

test('a run that two students hand in is flagged for both', async () => {
  const files = { 'anna.zip': zipFile(runsAt(['run.json'])), 'ben.json': runFile('b'), 'cem.json': runFile('b') };
  const collected = await collectFolder(folderWith(files));
  expect(collected.summary.machines.map(({ marks }) => marks.has('shared run'))).toEqual([false, true, true]);
  expect(renderCollection(collected)).toContain('ben (ben.json) and cem (cem.json) handed in the same run.');
  expect(collected.missing).toEqual([]);
});

test('an interrupted collection has no result', async () => {
  const folder = folderWith(Object.fromEntries(runsAt(['anna.json', 'ben.json', 'cem.json'])));
  const stop = new AbortController();
  const parts: string[] = [];
  const stopAfterFirstRun = (part: string): void => {
    if (parts.push(part) === 2) stop.abort();
  };
  await expect(collect([folder], stop.signal, stopAfterFirstRun)).rejects.toMatchObject({ name: 'AbortError' });
  expect(parts).toHaveLength(2);
});

test.each([
  ['their CPUs', 'Apple M2', ['anna (Apple M2)', 'anna (Xeon)', 'ben']],
  ['their files, if the CPUs are equal', 'Xeon', ['anna (home)', 'anna (lab)', 'ben']],
])("a student's two machines keep the student's name, with %s", async (_, model, names) => {
  const files = {
    'anna_1_assignsubmission_file/home.json': unlabelledRunFile('1', model),
    'anna_1_assignsubmission_file/lab.json': unlabelledRunFile('2', 'Xeon'),
    'ben.json': unlabelledRunFile('3', 'Xeon'),
  };
  expect(namesIn(await collectFolder(folderWith(files)))).toEqual(names);
});

test('two generations of a CPU with one name are told apart on the page', async () => {
  const files = { 'anna.json': unlabelledRunFile('1', 'EPYC', 25), 'ben.json': unlabelledRunFile('2', 'EPYC', 26) };
  const page = renderCollection(await collectFolder(folderWith(files)));
  expect(page).toMatch(/EPYC family 25, 2 CPUs.*EPYC family 26, 2 CPUs/s);
});
