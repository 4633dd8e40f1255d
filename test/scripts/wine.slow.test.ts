/** What `npm run wine` does before it installs anything. Wine itself is too slow for `npm test`. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { commandOf } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test.for([
  ['none', null],
  ['wine-8.0', '#!/bin/sh\necho "wine-8.0 (Debian 8.0~repack-4)"'],
] as const)('with %s for Wine, it says what to install', ([found, script], { skip }) => {
  skip(process.platform !== 'linux' || process.arch !== 'x64', 'the command needs Linux on x86-64');
  const folder = temporaryFolder();
  if (script !== null) writeFileSync(join(folder, 'wine'), script, { mode: 0o755 });
  const [node, ...args] = commandOf('wine');
  const env = { PATH: folder, XDG_CACHE_HOME: folder };
  const { status, stderr } = spawnSync(node, args, { cwd: PROJECT, env, encoding: 'utf8' });
  expect(status).toBe(2);
  expect(stderr).toContain(`Expected Wine 10 or newer as 'wine', found ${found}: on Debian 13, run apt-get install`);
});
