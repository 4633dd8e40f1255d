import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readResultFile, resultText } from '../../src/results/format/result-file.ts';
import { recordedPath } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { folderFaults } from './folder-faults.ts';

const RUN = JSON.parse(resultText(readResultFile(recordedPath('latency'))));

function suiteText(changes = {}, run = RUN): string {
  const header = { schema: 'suite-result', schemaVersion: '1.0', suiteId: '1', command: 'npm run suite' };
  return JSON.stringify({ ...header, notMeasured: [], runs: [run], ...changes });
}

function faultsOf(path: string, text: string): string[] {
  return folderFaults(join(temporaryFolder({ [path]: text }), path, '..'));
}

test('a suite is accepted plain or compressed, but not in both forms', () => {
  expect(faultsOf('m2-max/suite.json', suiteText())).toEqual([]);
  const folder = join(temporaryFolder({ 'm2-max/suite.html': '' }), 'm2-max');
  writeFileSync(join(folder, 'suite.json.gz'), gzipSync(suiteText()));
  expect(folderFaults(folder)).toEqual([]);
  writeFileSync(join(folder, 'suite.json'), suiteText());
  expect(folderFaults(folder)).toEqual([expect.stringContaining('Delete one')]);
});

test('a lab that the machine cannot run may be missing, and its reason may name a system file', () => {
  const notMeasured = [{ lab: 'numa', reason: 'No /sys/devices/system/node, see https://a.org/b/c.', lacks: true }];
  expect(faultsOf('pi/suite.json', suiteText({ notMeasured }))).toEqual([]);
});

test.for([
  ['My Mac/suite.json', 'Rename the folder'],
  ['mac/01MBTM02W75S2AYQTSVRJE9JJR.json', 'as mac/suite.json'],
  ['mac.simulated/suite.json', 'Remove .simulated'],
])('a suite saved as %s is rejected', ([path, advice]) => {
  expect(faultsOf(path, suiteText())).toEqual([expect.stringContaining(advice)]);
});

const simulated = { ...RUN, cells: RUN.cells.map((cell: object) => ({ ...cell, simulated: true })) };
const inJob = { ...RUN, environment: { ...RUN.environment, scheduler: { kind: 'slurm', jobId: '17' } } };

test.for([
  ['a truncated file', suiteText().slice(0, 500), 'mine/suite.json: Expected JSON'],
  ['the run of one lab', JSON.stringify(RUN), 'result of one lab'],
  ['an interrupted lab', suiteText({}, { ...RUN, complete: false }), 'did not finish latency'],
  ['a failed lab', suiteText({ notMeasured: [{ lab: 'locks', reason: '', failed: true }] }), 'did not finish locks'],
  ['a simulation', suiteText({}, simulated), 'without --machine'],
  ['a job’s id', suiteText({}, inJob), 'runs.0.environment.scheduler.jobId'],
  ['a Linux path', suiteText({ command: 'suite --out /home/ada/runs' }), 'absolute path /home/ada/runs'],
  ['a Windows path', suiteText({ command: 'suite --out C:\\Users\\ada' }), 'absolute path C:\\Users\\ada'],
])('%s is rejected', ([, text, advice]) => {
  expect(faultsOf('mine/suite.json', text)).toEqual([expect.stringContaining(advice)]);
});
