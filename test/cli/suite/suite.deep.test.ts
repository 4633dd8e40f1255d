import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import standardLabs from '../../../labs/suite.ts';
import { measureLabs, prepareLabs } from '../../../src/cli/suite/measure.ts';
import { FLAGS, readSuiteRequest } from '../../../src/cli/suite/request.ts';
import { SuiteFile } from '../../../src/cli/suite/suite-file.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { storedRuns } from '../../results/stored.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { callAll } from '../calls.ts';

const SMALL = ['--machine', 'core:2 pu:1', '--seed', '1'];
const SILENT = { line() {}, event() {}, columns: 80, progress: { step() {}, bar() {}, end() {} } } as unknown as Output;

const requestOf = (...flags: string[]) =>
  readSuiteRequest(readArguments([...flags, '--out', temporaryFolder()], FLAGS));

test('a lab that throws, or that the machine cannot run, does not stop the others, and each step is on disk', async () => {
  const request = await requestOf(...SMALL, '--labs', 'numa,false-sharing,ladder');
  const file = new SuiteFile(request.out, ['numa', 'false-sharing', 'ladder'], request.command);
  const [first, ...others] = await prepareLabs(
    {
      ...request,
      labs: request.labs.map((one, at) => (at === 1 ? { ...one, lab: { ...one.lab, sections: [] } } : one)),
    },
    file,
    SILENT,
  );
  const host = { ...first.request.host, prepare: () => Promise.reject(new Error('Out of threads.')) };
  const broken = { ...first, request: { ...first.request, host } };
  await measureLabs([broken, ...others], file, SILENT, new AbortController().signal);
  const { runs, notMeasured } = storedRuns(readFileSync(file.path)).suite!;
  expect(runs.map(({ lab }) => lab.name)).toEqual(['ladder']);
  expect(notMeasured).toMatchObject([
    { lab: 'numa', reason: 'Out of threads.', failed: true },
    { lab: 'false-sharing', lacks: true },
  ]);
});

test('the standard labs share three minutes, or the given budget', async () => {
  const budgets = async (...flags: string[]) =>
    (await requestOf(...flags)).labs.map(({ lab, request }) => [lab.name, request.choice.effort, request.budgetS]);
  expect(await budgets()).toEqual(standardLabs.map((name) => [name, 'quick', 25]));
  expect(await budgets('--labs', 'numa,locks', '--budget', '61')).toEqual([
    ['numa', 'quick', 30],
    ['locks', 'quick', 30],
  ]);
});

test('wrong flags are rejected before anything is measured', () => {
  const out = temporaryFolder();
  const wrong = [
    [['locks'], '--labs latency,locks'],
    [['--labs', 'lock'], 'did you mean locks?'],
    [['--budget', '20'], 'from 35 to'],
    [['--budget', '99', ...SMALL], 'no --budget with --machine'],
    [['--pin', '99', ...SMALL], '99'],
  ] as const;
  const answers = callAll(wrong.map(([flags]) => ['suite', ...flags, '--out', out]));
  for (const [at, [, text]] of wrong.entries())
    expect(answers[at]).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining(text) });
});
