import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const INDEX = JSON.stringify(join(import.meta.dirname, '../../src/library/index.ts'));

const ONE_THREAD = `
  import { ring } from ${INDEX};
  const jobs = ring();
  jobs.push(7);
  console.log(jobs.pop());`;
const TWO_THREADS = `
  import { isMainThread, Worker, workerData } from 'node:worker_threads';
  import { mutex, open, ring } from ${INDEX};
  if (isMainThread) {
    const shared = { jobs: ring({ producers: 2 }), lock: mutex({ algorithm: 'recoverable' }) };
    new Worker(process.argv[1], { workerData: shared });
    shared.jobs.popAsync().then(console.log);
  } else {
    const { jobs, lock } = open(workerData);
    lock.run(() => jobs.push(7));
  }`;

test.each([
  ['a ring', ONE_THREAD, 'esm'],
  ['handles in two threads', TWO_THREADS, 'esm'],
  ['handles in two threads', TWO_THREADS, 'cjs'],
] as const)('a bundled program with %s runs (%#)', async (_, contents, format) => {
  const outfile = join(temporaryFolder(), format === 'esm' ? 'program.mjs' : 'program.cjs');
  const stdin = { contents, resolveDir: import.meta.dirname };
  await build({ stdin, outfile, format, bundle: true, minify: true, platform: 'node', logLevel: 'error' });
  // Without WebAssembly, algorithms run in JavaScript.
  for (const flags of [[], ['--jitless']]) {
    const { stdout, stderr } = spawnSync(process.execPath, [...flags, outfile], {
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
    });
    expect([stdout, stderr]).toEqual(['7\n', '']);
  }
});

test.each(['esm', 'cjs'] as const)('a pool that is bundled from the sources says what to do: %s', async (format) => {
  const outfile = join(temporaryFolder(), format === 'esm' ? 'program.mjs' : 'program.cjs');
  const contents = `
    import { pool } from ${INDEX};
    pool().map([1], 'data:text/javascript,export default (x) => x').catch(({ message }) => console.log(message));`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  await build({ stdin, outfile, format, bundle: true, platform: 'node', logLevel: 'error' });
  const { stdout } = spawnSync(process.execPath, [outfile], { encoding: 'utf8', timeout: TIMEOUT_MS });
  expect(stdout).toContain("mark 'crosscore' as external");
});
