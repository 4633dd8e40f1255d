/** What a forbidden outcome of a litmus test does to the command. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { runLab } from '../lab-process.ts';

const SEES_NOTHING = join(PROJECT, 'test/lab/fixtures/sees-nothing.ts');

test('a lab that sees a forbidden outcome ends with 4 and names it', async () => {
  const out = temporaryFolder();
  const argv = ['litmus', '--quick', '--subjects', 'sees-nothing', '--backend', 'js', '--also', SEES_NOTHING];
  const { code, stdout } = await runLab(...argv, '--verbose', '--out', out);
  expect(code).toBe(4);
  expect(stdout).toContain('FORBIDDEN');
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('Forbidden outcome 0,0 was observed');
});
