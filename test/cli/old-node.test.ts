import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';

test.for([
  ['20.20.2', '22.22.3'],
  ['22.9.0', '22.22.3'],
  ['22.22.2', '22.22.3'],
  ['22.22.3', null],
  ['23.11.1', '24.11.1'],
  ['24.11.0', '24.11.1'],
  ['24.11.1', null],
  ['25.0.0', '25.1.0'],
  ['26.0.0', null],
] as const)('on Node.js %s, the installed commands ask for %s', ([version, oldest]) => {
  const preload = join(temporaryFolder({ 'src/cli/preload.mjs': '' }), 'src/cli/preload.mjs');
  copyFileSync(new URL('../../src/cli/preload.mjs', import.meta.url), preload);
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const { status, stderr } = spawnSync(process.execPath, ['--import', pretend, preload], { encoding: 'utf8' });
  const refusal = expect.stringContaining(`Expected Node.js ${oldest} or newer, found ${version}`);
  expect({ status, stderr }).toEqual(oldest === null ? { status: 0, stderr: '' } : { status: 2, stderr: refusal });
});
