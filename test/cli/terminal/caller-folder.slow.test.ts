import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { simulatedMachine } from '../../../src/simulate/machine.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { tinyRing } from '../../tiny-ring.ts';

/** npm changes to the project's folder before it runs the command. */
const run = (cwd: string, ...args: string[]) =>
  spawnSync('npm', ['--prefix', PROJECT, 'run', '--silent', ...args], { cwd, encoding: 'utf8' });

test('relative paths are those of the folder where the user typed them', () => {
  const folder = temporaryFolder({
    'run.json': JSON.stringify(sampleRecord()),
    'my-ring.ts': tinyRing(),
    'app.mjs': "import { readFileSync } from 'node:fs'; import './part.mjs'; readFileSync('run.json');",
    'part.mjs': '',
    'mine.json': JSON.stringify(simulatedMachine('laptop').profile),
  });
  mkdirSync(join(folder, 'machine'));
  expect(run(folder, 'report', '--', 'run.json')).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^run.json: mutex-ring failed: .*\n$/),
  });
  expect(existsSync(join(folder, 'run.html'))).toBe(true);
  expect(run(folder, 'topology', '--', '--from', 'machine').stderr).toContain(join(folder, 'machine'));
  expect(run(folder, 'machines', '--', 'mine.json')).toMatchObject({ status: 0, stderr: '' });
  expect(run(folder, 'explore', '--', 'app.mjs')).toMatchObject({ status: 0, stderr: '' });
  const diagram = ['--program', 'no such program', '--html', 'new/diagram.html'];
  expect(run(folder, 'explore', '--', 'my-ring', '--also', 'my-ring.ts', ...diagram).stderr).toContain(
    'no such program',
  );
  expect(existsSync(join(folder, 'new'))).toBe(true);
});
