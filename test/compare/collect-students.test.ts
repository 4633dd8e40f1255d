import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { type Collected, collect } from '../../src/compare/collect/collect.ts';
import { renderCollection } from '../../src/compare/collect/page.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { runOf } from './class.ts';
import { zipFile } from './zip-file.ts';

const SAMPLE = runOf('server');
const ID = '01MAJB9PC5R88FAPJ8KXDH037';

/** All runs are from one machine, and have the same label. */
function runFile(runId: string, name = SAMPLE.lab.name): Buffer {
  return Buffer.from(JSON.stringify({ ...SAMPLE, runId, lab: { ...SAMPLE.lab, name } }));
}

function unlabelledRunFile(digit: string, model: string, family = 6): Buffer {
  const cpu = { ...SAMPLE.machine.cpu, model, family };
  const machine = { ...SAMPLE.machine, label: null, id: digit.repeat(12), cpu, profile: `${model} ${family}` };
  return Buffer.from(JSON.stringify({ ...SAMPLE, runId: `run-${digit}`, machine }));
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

function collectFolder(folder: string, out?: string): Promise<Collected> {
  return collect([folder], new AbortController().signal, () => {}, out);
}

function namesIn({ summary }: Collected): string[] {
  return summary.machines.map(({ name }) => name);
}

test.each([
  ['a folder each', [`anna/${ID}1.json`, `anna/ringbuf/${ID}2.json`, `ben/${ID}0.json`]],
  ['a file each', ['anna.json', 'ben.json']],
  ['a file each, by lab', ['ringbuf/anna.json', 'ringbuf/ben.json']],
  ['a checkout each', [`class/anna/crosscore/reports/ringbuf/${ID}0.json`, `class/ben/reports/ringbuf/${ID}1.json`]],
  ['folders within one called reports', [`reports/anna/${ID}0.json`, `reports/ben/${ID}1.json`]],
  ['Moodle', ['anna_1_assignsubmission_file/run.json', 'ben_2_assignsubmission_file/run.json']],
])('students on one server stay apart: %s', async (_, paths) => {
  const runs = runsAt(paths);
  for (const files of [Object.fromEntries(runs), { 'download.zip': zipFile(runs) }]) {
    const collected = await collectFolder(folderWith({ ...files, 'notes.txt': 'Due on Monday.' }));
    expect(namesIn(collected)).toEqual(['anna (server)', 'ben (server)']);
    expect(collected.missing).toEqual([]);
  }
});

test('the students of several groups stay apart', async () => {
  const runs = runsAt(['mon/anna/run.json', 'mon/ben/run.json', 'tue/anna/run.json', 'tue/cem/run.json']);
  const collected = await collectFolder(folderWith({ ...Object.fromEntries(runs), 'tue/dan/screen.png': 'x' }));
  expect(namesIn(collected)).toEqual(['mon/anna', 'mon/ben', 'tue/anna', 'tue/cem'].map((name) => `${name} (server)`));
  expect(collected.missing.map(({ who }) => who)).toEqual(['tue/dan']);
});

test.each([
  ['a late group beside single students', 'anna/ID ben/ID late/eva/ID late/finn/ID', 'anna ben late/eva late/finn'],
  ['a group of one', 'fri/finn/run mon/anna/run mon/ben/run', 'fri/finn mon/anna mon/ben'],
  ['a group of one file', 'anna ben late/eva', 'anna ben late/eva'],
  ['a folder for each lab', 'anna/1/ID anna/2/ID:locks ben/1/ID ben/2/ID:locks', 'anna ben'],
  ['files with names of their own', 'anna/mine ben/final ben/more:locks', 'anna/mine ben'],
  ['one late file beside folders', 'anna/ID ben/ID late/eva', 'anna ben late/eva'],
  ['a group of one namesake', 'a/anna/ID a/ben/ID b/anna/ID', 'a/anna a/ben b/anna'],
  ['a folder for each assignment', '1/anna/ID 1/ben/ID 2/anna/ID:locks 2/ben/ID:locks', 'anna ben'],
  ['further labs, handed in late', 'anna/ID ben/ID late/anna/ID:locks late/cem/ID:locks', 'anna ben late/cem'],
  [
    'namesakes with one lab in common',
    'a/anna/ID a/ben/ID b/anna/ID b/anna/ID:locks b/cem/ID',
    'a/anna a/ben b/anna b/cem',
  ],
  [
    'two downloads from Moodle, whose numbers differ between assignments',
    '1/anna_1_assignsubmission_file/ID 1/ben_2_assignsubmission_file/ID 2/anna_3_assignsubmission_file/ID:locks',
    'anna ben',
  ],
  [
    'Moodle’s default group',
    'Default_assignsubmission_file/a Default_assignsubmission_file/b Team_1_assignsubmission_file/a',
    'Default Team',
  ],
  ['Canvas with underscores', 'a_b_471_801_x a_b_471_802_y c_d_late_472_803_x', 'a_b c_d'],
  [
    'files with the time in their names, as if from Canvas',
    'anna/run_20260105_120000_x ben/run_20260105_130000_x',
    'anna/run ben/run',
  ],
  ['the same subfolder everywhere', 'anna/results/ID ben/results/ID', 'anna ben'],
  ['groups within a year', '2026/mon/anna/ID 2026/mon/ben/ID 2026/tue/cem/ID', 'mon/anna mon/ben tue/cem'],
  ['two runs of one lab under two names', 'anna/first anna/second ben/ID', 'anna/first anna/second ben'],
  ['a group within a further folder', 'anna/ID late/x/eva/ID late/x/finn/ID', 'anna late/x/eva late/x/finn'],
  ['a late student beside Moodle', 'anna_1_assignsubmission_file/run eva/run', 'anna eva'],
  ['anonymous Canvas', 'LATE_anon_aB3x9_7_run anon_Zk2p0_8_a anon_Zk2p0_9_b', 'anon_aB3x9 anon_Zk2p0'],
])('each student is found once: %s', async (_, layout, students) => {
  const files = layout.split(' ').map((run, at) => {
    const [path, lab] = run.split(':');
    return [`${path.replace('ID', ID + at)}.json`, runFile(`run-${at}`, lab)];
  });
  const collected = await collectFolder(folderWith(Object.fromEntries(files)));
  expect(namesIn(collected)).toEqual(students.split(' ').map((name) => `${name} (server)`));
  expect(collected.missing).toEqual([]);
});

test('namesakes in Moodle get their numbers', async () => {
  const runs = runsAt(['ben_11_assignsubmission_file/run.json', 'ben_12_assignsubmission_file/run.json']);
  expect(namesIn(await collectFolder(folderWith(Object.fromEntries(runs))))).toEqual([
    'ben (server) 11',
    'ben (server) 12',
  ]);
});

test('a later assignment may contain a copy of an earlier run', async () => {
  const files = ['anna', 'ben'].flatMap((name) => [
    [`1/${name}/ringbuf.json`, runFile(`${name}-1`)],
    [`2/${name}/ringbuf.json`, runFile(`${name}-1`)],
    [`2/${name}/locks.json`, runFile(`${name}-2`, 'locks')],
  ]);
  const collected = await collectFolder(folderWith(Object.fromEntries(files)));
  expect([namesIn(collected), collected.missing]).toEqual([['anna (server)', 'ben (server)'], []]);
});

test('namesakes with different labs stay apart on different machines, and within one download', async () => {
  const inGroups = { 'a/anna.json': unlabelledRunFile('1', 'Xeon'), 'a/ben.json': unlabelledRunFile('2', 'Xeon') };
  const others = { 'b/anna.json': runFile('c', 'locks'), 'b/cem.json': runFile('d', 'locks') };
  const groups = await collectFolder(folderWith({ ...inGroups, ...others }));
  expect(namesIn(groups)).toEqual(['a/anna', 'a/ben', 'b/anna (server)', 'b/cem (server)']);
  const downloads = {
    '1/ben_11_assignsubmission_file/run.json': runFile('a'),
    '1/ben_12_assignsubmission_file/run.json': runFile('b', 'locks'),
    '2/ben_13_assignsubmission_file/run.json': runFile('c', 'counters'),
  };
  expect(namesIn(await collectFolder(folderWith(downloads)))).toHaveLength(3);
});

test('a copy of a run does not split a student', async () => {
  const files = {
    'anna/copy.json': runFile('a'),
    [`anna/ringbuf/${ID}0.json`]: runFile('a'),
    'ben.json': runFile('b'),
  };
  const collected = await collectFolder(folderWith(files));
  expect([namesIn(collected), collected.missing]).toEqual([['anna (server)', 'ben (server)'], []]);
});

test('a linked folder is read, and a link that is broken or leads upwards is named', async () => {
  const folder = folderWith(Object.fromEntries(runsAt(['class/anna/run.json', 'elsewhere/run.json'])));
  const links = { 'ben.smith': 'elsewhere', 'cem.oz': 'deleted', 'anna/up': '.' };
  for (const [link, target] of Object.entries(links))
    symlinkSync(join(folder, target), join(folder, 'class', link), 'junction');
  const collected = await collectFolder(join(folder, 'class'));
  expect(namesIn(collected)).toEqual(['anna (server)', 'ben.smith (server)']);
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

test('a student whose file is a copy is listed', async () => {
  const files = { 'anna.zip': zipFile(runsAt([`${ID}0.json`])), 'ben.json': runFile('b'), 'cem.json': runFile('b') };
  const collected = await collectFolder(folderWith(files));
  expect(namesIn(collected)).toEqual(['anna (server)', 'ben (server)']);
  expect(collected.missing).toEqual([{ who: 'cem', reasons: ['cem.json: The same run as ben.json.'] }]);
});

test.each(['', 'reports', 'reports/ringbuf'])("one person's reports are not a class: collect ./%s", async (path) => {
  const paths = [`ringbuf/${ID}0.json`, `ringbuf/${ID}1.json`, 'before.json', `tuned/ringbuf/${ID}2.json`];
  const runs = runsAt(paths.map((inside) => `reports/${inside}`));
  const folder = folderWith({ ...Object.fromEntries(runs), 'reports/compare/slide.png': 'x' });
  const collected = await collectFolder(join(folder, path));
  expect([namesIn(collected), collected.missing]).toEqual([['server'], []]);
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
