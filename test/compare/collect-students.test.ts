import { mkdirSync, writeFileSync } from 'node:fs';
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
function runFile(runId: string): Buffer {
  return Buffer.from(JSON.stringify({ ...SAMPLE, runId }));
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

function collectFolder(folder: string): Promise<Collected> {
  return collect([folder], new AbortController().signal, () => {});
}

function namesIn({ summary }: Collected): string[] {
  return summary.machines.map(({ name }) => name);
}

test.each([
  ['a folder each', ['anna/first.json', 'anna/again/second.json', `ben/${ID}0.json`]],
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

test('a student whose file is a copy is listed', async () => {
  const files = { 'anna.zip': zipFile(runsAt(['run.json'])), 'ben.json': runFile('b'), 'cem.json': runFile('b') };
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
    'anna/home.json': unlabelledRunFile('1', model),
    'anna/lab.json': unlabelledRunFile('2', 'Xeon'),
    'ben/lab.json': unlabelledRunFile('3', 'Xeon'),
  };
  expect(namesIn(await collectFolder(folderWith(files)))).toEqual(names);
});

test('two generations of a CPU with one name are told apart on the page', async () => {
  const files = { 'anna.json': unlabelledRunFile('1', 'EPYC', 25), 'ben.json': unlabelledRunFile('2', 'EPYC', 26) };
  const page = renderCollection(await collectFolder(folderWith(files)));
  expect(page).toMatch(/EPYC family 25, 2 CPUs.*EPYC family 26, 2 CPUs/s);
});
