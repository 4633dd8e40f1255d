/** `exercise page` leaves no earlier page, which may have solutions, in the folder that is published. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const WITHOUT_CHECKSUM = '<div id="crosscore-course">a solution</div>';

test.for(['index.html', 'index-earlier-1.html'])('an old page in %s is refused', { timeout: TIMEOUT_MS }, (name) => {
  const cwd = temporaryFolder({ [name]: WITHOUT_CHECKSUM });
  const { INIT_CWD, ...env } = process.env;
  const words = [LAUNCHER, 'exercise', 'page', 'index.html', '0.1', '--no-solutions'];
  const { status, stderr } = spawnSync(process.execPath, words, { cwd, env, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(name) });
  expect(readdirSync(cwd)).toEqual([name]);
  expect(readFileSync(join(cwd, name), 'utf8')).toBe(WITHOUT_CHECKSUM);
});
