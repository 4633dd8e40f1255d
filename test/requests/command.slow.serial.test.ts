/** The examples of the manual, from the command to the report and a comparison of two machines. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ended, start } from '../cli/lab-process.ts';
import { userFiles } from './user-files.ts';

const { folder } = userFiles();
const WAYS = /postMessage.*pool\(\).*Piscina/s;

async function succeeds(command: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await ended(start(command, ...args));
  expect(code, stderr).toBe(0);
  return stdout + stderr;
}

test.for([
  ['without a pause', []],
  ['at a rate', ['--param', 'itemsPerSecond=200']],
] as const)('requests %s are measured, reported and compared', { timeout: 600_000 }, async ([name, flags]) => {
  const out = join(folder, name);
  expect(await succeeds('lab:ringbuf', 'docs/examples/request.js', '--quick', '--out', out, ...flags)).toMatch(WAYS);
  const saved = readdirSync(join(out, 'own-request')).find((file) => file.endsWith('.json'))!;
  const own = join(out, 'own-request', saved);
  const page = own.replace(/json$/, 'html');
  rmSync(page);
  await succeeds('report', own);
  expect(readFileSync(page, 'utf8')).toMatch(WAYS);

  const record = JSON.parse(readFileSync(own, 'utf8'));
  record.runId = record.runId.replace(/.$/, (last: string) => (last === '0' ? '1' : '0'));
  record.machine.cpu.model = 'Another processor';
  const other = join(folder, `other ${name}.json`);
  writeFileSync(other, JSON.stringify(record));
  expect(await succeeds('compare', own, other, '--out', out)).toMatch(/pool\(\)/);
});

test('the rate limiter’s three designs are measured', { timeout: 600_000 }, async () => {
  const screen = await succeeds('lab', 'docs/examples/rate-limiter.js', '--quick', '--out', folder);
  for (const design of ['oneLock', 'shardedLocks', 'atomicCounters']) expect(screen).toContain(design);
});
