/** The programs whose `profile --json` each release records. Together they fill in every part of a profile. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { npmRun } from './checkout.ts';

const SERIAL = `import { Worker } from 'node:worker_threads';

function compute(untilMs) {
  let sum = 0;
  while (performance.now() < untilMs) for (let i = 0; i < 1e6; i++) sum += Math.sqrt(i);
  return sum;
}

const worker = new Worker("require('node:worker_threads').parentPort.once('message', () => {})", { eval: true });
worker.once('online', () => worker.postMessage(compute(performance.now() + 800)));
`;

const DEADLOCK = `import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { barrier, mutex, open } from 'LIBRARY';

if (isMainThread) {
  const [a, b, all] = [mutex(), mutex(), barrier(3)];
  for (const [first, second] of [[a, b], [b, a]])
    new Worker(new URL(import.meta.url), { workerData: { first, second, all } });
  await all.waitAsync();
  // The parent is the profiler, so this is the user's Ctrl-C.
  setTimeout(() => process.kill(process.ppid, 'SIGINT'), 1000);
} else {
  const { first, second, all } = open(workerData);
  first.lock();
  all.wait();
  second.lock();
}
`;

export const PROFILED_PROGRAMS: Readonly<Record<string, { source: string; exitCode: number }>> = {
  serial: { source: SERIAL, exitCode: EXIT.done },
  deadlock: { source: DEADLOCK, exitCode: EXIT.interrupted },
};

/** Returns what `profile --json` prints for one of these programs. */
export function profileJson(checkout: string, name: string): string {
  const { source, exitCode } = PROFILED_PROGRAMS[name];
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    const program = join(folder, `${name}.mjs`);
    writeFileSync(program, source.replace('LIBRARY', pathToFileURL(join(checkout, 'src/library/index.ts')).href));
    return npmRun(checkout, ['profile', '--json', '--out', folder, program], { exitCode });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
