import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { pool } from '../../src/library/index.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const TICKING = 'data:text/javascript,export default () => void setInterval(() => {}, 1000)';

test('close({ drain: true }) waits for buffered writes and timers', async () => {
  const folder = temporaryFolder({
    'log.mjs': `import { createWriteStream } from 'node:fs';
      const log = createWriteStream(new URL('log.txt', import.meta.url), { flags: 'a' });
      export default () => { log.write('a'); setTimeout(() => log.write('b'), 50); };`,
  });
  const workers = pool({ threads: 2, closeTimeoutMs: Number.POSITIVE_INFINITY });
  const calls = Array.from({ length: 500 }, () => workers.run(0, pathToFileURL(join(folder, 'log.mjs'))));
  await Promise.all([workers.close({ drain: true }), workers.close(), ...calls]);
  expect(readFileSync(join(folder, 'log.txt'), 'utf8')).toHaveLength(1000);
});

test('a thread that never drains is terminated with a warning', async () => {
  const workers = pool({ threads: 1, closeTimeoutMs: 20 });
  await workers.run(0, TICKING);
  const [[warning]] = await Promise.all([once(process, 'warning'), workers.close({ drain: true })]);
  expect(warning.message).toContain('still had timers or I/O after 20 ms');
});

test('force cuts draining short, and wrong options are rejected', async () => {
  const workers = pool({ threads: 1, closeTimeoutMs: Number.POSITIVE_INFINITY });
  await workers.run(0, TICKING);
  await expect(workers.close({ drain: 1 as never })).rejects.toThrow('Expected drain to be a boolean');
  await expect(workers.close({ drain: true, force: true })).rejects.toThrow('either force or drain');
  await Promise.all([workers.close({ drain: true }), workers.close({ force: true })]);
});
