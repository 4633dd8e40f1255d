import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WorkerPool } from '../../src/lab/harness/worker-pool.ts';
import { temporaryFolder } from '../temporary-folder.ts';

test.each([
  ["runs in measured threads under Yarn's Plug'n'Play, where it finds their packages", '3', true],
  ['does not run in measured threads otherwise', undefined, false],
])('a preload of NODE_OPTIONS %s', async (_, pnp, runs) => {
  const folder = temporaryFolder();
  const preload = join(folder, 'preload.cjs');
  writeFileSync(preload, "require('node:fs').writeFileSync(require('node:path').join(__dirname, 'ran'), '');");
  vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(preload)}`);
  Object.assign(process.versions, { pnp });
  const pool = new WorkerPool();
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    Reflect.deleteProperty(process.versions, 'pnp');
    await pool.destroy();
  });

  await pool.worker('only').ask('close', 0);
  expect(existsSync(join(folder, 'ran'))).toBe(runs);
});
