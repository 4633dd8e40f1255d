/** A ring in a folder of the user's own is tested, explored and measured by the commands themselves. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/kernel/registry.ts';
import { callAll } from '../cli/calls.ts';
import { runLab } from '../cli/lab-process.ts';
import { storedRun } from '../results/stored.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';

test('the conformance suites test it alone and between threads, and it passes', () => {
  const folder = temporaryFolder({ 'my-ring.ts': tinyRing() });
  const report = join(folder, 'report.json');
  const vitest = join(PROJECT, 'node_modules/vitest/vitest.mjs');
  const { stderr } = spawnSync(
    process.execPath,
    [vitest, 'run', 'test/conformance', '-t', 'my-ring', '--reporter=json', `--outputFile=${report}`],
    { cwd: PROJECT, encoding: 'utf8', env: { ...process.env, ALSO: folder } },
  );
  expect(existsSync(report), stderr).toBe(true);
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as {
    testResults: { assertionResults: { fullName: string; status: string }[] }[];
  };
  const mine = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ fullName }) => fullName.includes('my-ring'));
  const passed = mine.filter(({ status }) => status === 'passed').map(({ fullName }) => fullName);
  expect(passed).toContainEqual(expect.stringContaining('my-ring, ring, seed'));
  expect(passed).toContainEqual(expect.stringContaining('my-ring, ring passes its rounds'));
  expect(mine.filter(({ status }) => status === 'failed')).toEqual([]);
});

test('npm run explore finds it', () => {
  const folder = temporaryFolder({ 'my-ring.ts': tinyRing() });
  const [{ code, stdout, stderr }] = callAll([['explore', 'my-ring', '--also', folder]]);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/ok +2 pushes, 2 pops +all interleavings, \d+ states/);
});

test('a run of the lab measures it: the result, the table and the report name it', async () => {
  const folder = temporaryFolder({ 'my-ring.ts': tinyRing() });
  const out = join(folder, 'out');
  const { code, stdout, stderr } = await runLab(
    ...['ringbuf', '--quick', '--subjects', 'my-ring,spsc-cached', '--also', folder, '--out', out, '--capacity', '64'],
  );
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('my-ring');
  const files = readdirSync(join(out, 'ringbuf')).sort();
  expect(files.map((name) => name.replace(/^\w{26}/, 'ID'))).toEqual(['ID.html', 'ID.json', 'ID.png']);
  const [html, json] = files.map((name) => readFileSync(join(out, 'ringbuf', name), 'utf8'));
  const record = storedRun(json);
  expect(record.complete).toBe(true);
  expect(record.subjects.find(({ name }) => name === 'my-ring')).toMatchObject({
    title: 'A ring of my own',
    family: 'spsc',
  });
  const cells = record.cells.filter(({ subject }) => subject === 'my-ring');
  expect(cells.map(({ backend }) => backend).sort()).toEqual(['js', 'wasm']);
  for (const { trials, checks, error } of cells) {
    expect({ checks, error }).toEqual({ checks: { invariantsHeld: true, details: [] }, error: undefined });
    expect(trials).toHaveLength(record.config.trials);
  }
  expect(html).toContain('my-ring');
});
