import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, test } from 'vitest';
import { storedRuns } from '../../results/stored.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { ended, start } from '../lab-process.ts';

const SMALL = ['--machine', 'core:2 pu:1', '--seed', '1'];

function suiteIn(out: string) {
  const [name] = readdirSync(join(out, 'suite')).filter((file) => file.endsWith('.json'));
  return storedRuns(readFileSync(join(out, 'suite', name))).suite!;
}

test('a suite writes one result file, a summary, a report for each lab and the index, and prints the answers', async () => {
  const out = temporaryFolder();
  const flags = [...SMALL, '--labs', 'numa,ladder', '--label', 'my desk', '--out', out];
  const { code, stdout, stderr } = await ended(start('suite', ...flags));
  expect(code, stderr).toBe(0);
  const { suiteId, runs, notMeasured, command } = suiteIn(out);
  expect(readdirSync(out).sort()).toEqual(['index.html', 'suite']);
  // With one NUMA node, the lab numa has only single bars, which get no picture.
  const files = readdirSync(join(out, 'suite')).filter((name) => !name.endsWith('.numa.png'));
  expect(files.sort()).toEqual(
    ['html', 'json', 'ladder.html', 'ladder.png', 'numa.html'].map((end) => `${suiteId}.${end}`),
  );
  expect(notMeasured).toEqual([]);
  expect(command).toBe("npm run suite -- --label 'my desk' --machine 'core:2 pu:1' --labs numa,ladder --seed 1");
  expect(runs.map(({ lab, machine, complete }) => [lab.name, machine.label, complete])).toEqual([
    ['numa', 'my desk', true],
    ['ladder', 'my desk', true],
  ]);
  for (const { headline } of runs) expect(stdout.replaceAll('\n', ' ')).toContain(headline);
  expect(stdout).toMatch(/^Running 2 labs takes about \d+ (s|min) \(seed 1\)\.$/m);
  expect(stdout).toContain(`File to send: ${join(out, 'suite', suiteId)}.json`);
});

test('Ctrl-C keeps the finished labs and names those that are missing', async () => {
  const out = temporaryFolder();
  const suite = start('suite', ...SMALL, '--labs', 'ladder,ringbuf,numa', '--json', '--out', out);
  const end = ended(suite);
  for await (const line of createInterface({ input: suite.stdout! }))
    if (line.startsWith('{"type":"lab","lab":"ringbuf"')) suite.kill('SIGINT');
  const { code, stdout, stderr } = await end;
  expect(code, stderr).toBe(130);
  const { runs, notMeasured } = suiteIn(out);
  expect(runs[0]).toMatchObject({ lab: { name: 'ladder' }, complete: true });
  expect(runs[1]).toMatchObject({ lab: { name: 'ringbuf' }, complete: false });
  expect(notMeasured).toEqual([{ lab: 'numa', reason: expect.stringContaining('stopped') }]);
  expect(JSON.parse(stdout.trim().split('\n').at(-1)!)).toMatchObject({ type: 'suite', notMeasured });
});

test('--runs writes a file for each run, with one series id and seeds of their own', async () => {
  const out = temporaryFolder();
  const { code, stdout, stderr } = await ended(start('suite', ...SMALL, '--labs', 'numa', '--runs', '2', '--out', out));
  expect(code, stderr).toBe(0);
  const files = readdirSync(join(out, 'suite')).filter((file) => file.endsWith('.json'));
  const runs = files.flatMap((file) => storedRuns(readFileSync(join(out, 'suite', file))).runs);
  expect(runs.map(({ config }) => config.seed).sort()).toEqual([1, 2]);
  expect(runs[0].seriesId).toBe(runs[1].seriesId);
  expect(stdout).toMatch(/^Running 1 lab 2 times .*^Run 2: /ms);
});
