import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importUrl, PROJECT } from '../src/io/paths.mjs';
import { temporaryFolder } from './temporary-folder.ts';
import { TIMEOUT_MS } from './timeout.ts';

const SLEEP = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)';

test.for([
  { pool: 'forks', code: `test('sleeps', () => ${SLEEP});` },
  { pool: 'threads', code: `test('loops', () => { for (;;); });` },
  { pool: 'forks', code: 'for (;;);' },
])('a run in $pool fails, and names the file with $code', ({ pool, code }) => {
  const cwd = temporaryFolder({
    'blocked.test.mjs': code,
    'vitest.config.mjs': `import { watchdog } from '${importUrl(join(PROJECT, 'test/watchdog.ts'))}';
      export default { plugins: [watchdog(() => 500)], test: { pool: '${pool}', globals: true, testTimeout: 500 } };`,
  });
  const args = [join(PROJECT, 'node_modules/vitest/vitest.mjs'), 'run', '--configLoader=native', '--reporter=dot'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', timeout: TIMEOUT_MS });
  expect(stderr).toContain('blocked.test.mjs hangs');
  expect(status).toBe(1);
});
