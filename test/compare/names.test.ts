import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { cellTable, trialTable } from '../../src/compare/files/run-csv.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { haveUnclearNames, machineTitles, versionTitles } from '../../src/compare/shared/runs/side-names.ts';
import { seriesRun } from './series.ts';

const sample = seriesRun({ name: 'sample', runs: 1 }, 0);
let sidesMade = 0;

/** `ID` in the path stands for the run's id. */
function side(from: string, model: string = 'AMD EPYC', label: string | null = null, family: number = 25): Side {
  const runId = `01RUN${sidesMade++}`;
  const machine = { ...sample.machine, id: runId, label, cpu: { ...sample.machine.cpu, model, family } };
  const path = from.replace('ID', runId);
  return { from: path, runs: [{ path, sha256: '', record: { ...sample, runId, machine } }] };
}

test('a machine is named by its label, or else by its CPU', () => {
  const sides = [
    side('a.json', 'Apple M2', 'laptop'),
    side('b.json', 'Intel(R) Xeon(R) CPU E5-2695 v4 @ 2.10GHz'),
    side('c.json', 'Simulated: two-socket Xeon E5 v4, 44 cores'),
  ];
  expect(machineTitles(sides)).toEqual(['laptop', 'Intel Xeon E5-2695 v4', 'Simulated two-socket Xeon E5 v4']);
});

test.for([
  ['old.json new.json.gz', 'old,new'],
  ['/home/ann/zen3/ringbuf.json /home/ann/zen5/ringbuf-far.json', 'zen3,zen5'],
  ['zen3/reports/ringbuf/ID.json zen5/suite.json.gz', 'zen3,zen5'],
  ['zen3\\ringbuf.json zen5\\ringbuf.json', 'zen3,zen5'],
  ['mine/ringbuf.json epyc-kvm-2c', 'mine,epyc-kvm-2c'],
  ['reports/ringbuf/ID.json epyc-kvm-2c', 'AMD EPYC,epyc-kvm-2c'],
  ['/home/ann/ringbuf.json /home/ann/new.json', 'AMD EPYC,new'],
  ['reports/ringbuf epyc-kvm-2c', 'AMD EPYC,epyc-kvm-2c'],
  ['reports/suite epyc-kvm-2c', 'AMD EPYC,epyc-kvm-2c'],
  ['reports/ringbuf/ID.json reports/ringbuf/ID.json', 'AMD EPYC 1,AMD EPYC 2'],
])('equal CPUs in %s are called %s', ([paths, names]) => {
  const sides = paths.split(' ').map((path) => side(path));
  expect(machineTitles(sides).join()).toBe(names);
});

test.for([
  ['ringbuf.json new.json', 'ringbuf,new', false],
  ['reports/ringbuf old', 'run,old', true],
] as const)('the versions in %s are called %s', ([paths, names, isUnclear]) => {
  const sides = paths.split(' ').map((path) => side(path));
  const titles = versionTitles(sides);
  expect([titles.join(), haveUnclearNames(sides, titles)]).toEqual([names, isUnclear]);
});

test.for([
  ['reports/ringbuf', 'AMD EPYC', true],
  ['reports/ringbuf', 'Apple M2', false],
  ['mine.json', 'AMD EPYC', false],
] as const)('beside an EPYC, %s of an %s has an unclear name: %s', ([path, model, isUnclear]) => {
  const sides = [side(path, model), side('epyc-kvm-2c')];
  expect(haveUnclearNames(sides, machineTitles(sides))).toBe(isUnclear);
});

test('the machines of one folder are named by their own folders, and only if their names are equal', () => {
  const sides = [side('class/ann/ID.json'), side('class/bob/ID.json'), side('class/eve/ID.json', 'Apple M2')];
  const inFolder = sides.map((own) => ({ ...own, from: 'class' }));
  expect(machineTitles(inFolder)).toEqual(['ann', 'bob', 'Apple M2']);
});

test('a given name replaces the label, and the title still tells two generations of a CPU apart', async () => {
  const sides = [side('a.json', 'AMD EPYC', 'ci', 25), side('b.json', 'AMD EPYC', 'ci', 26)];
  const named = sides.map((own, at) => ({ ...own, givenName: ['rented', 'bought'][at] }));
  const title = (await answerFor(named, { question: 'machines' })).words.screenTitle;
  expect(title).toMatch(/rented \(AMD EPYC family 25.* bought \(AMD EPYC family 26/);
});

test.for([cellTable, trialTable])('each line of a CSV file has the name of its side', (table) => {
  const lines = [...table([side('a.json'), side('b.json')], ['Zen 3', '=Zen 5'])];
  const rows: { name: string }[] = parse(lines.join(''), { columns: true });
  expect([...new Set(rows.map(({ name }) => name))]).toEqual(['Zen 3', "'=Zen 5"]);
});

test.for([cellTable, trialTable])('each line of a CSV file says whether its case was simulated', (table) => {
  const real = side('a.json');
  const [{ record, ...run }] = real.runs;
  const cells = record.cells.map((cell) => ({ ...cell, simulated: true as const }));
  const simulated = { ...real, runs: [{ ...run, record: { ...record, cells } }] };
  const rows: Record<string, string>[] = parse([...table([real, simulated], ['a', 'b'])].join(''), { columns: true });
  expect([...new Set(rows.map(({ name, source }) => `${name} ${source}`))]).toEqual(['a measured', 'b simulated']);
});
