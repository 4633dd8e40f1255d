/** What received values are like, in processes with their own heap and flags. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

async function run(flags: string, program: string): Promise<unknown> {
  const path = fileURLToPath(new URL(program, import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [...flags.split(' '), path]);
  return JSON.parse(stdout);
}

test.for(['--expose-gc', '--expose-gc --disallow-code-generation-from-strings'])(
  'received values take about the memory of structured clones, with %s',
  async (flags) => {
    const ratios = (await run(flags, 'memory-process.ts')) as [string, number][];
    expect(ratios.length).toBeGreaterThan(10);
    expect(ratios.filter(([, ratio]) => !(ratio > 0.1 && ratio <= 1.25))).toEqual([]);
  },
);

test.for([
  '--disable-proto=delete',
  '--disable-proto=throw',
  '--frozen-intrinsics',
  '--disable-proto=delete --disallow-code-generation-from-strings',
])('fields with inherited names stay fields, with %s', async (flags) => {
  expect(await run(flags, 'inherited-names-process.ts')).toEqual({ send: 0, sendMany: 0, run: 0, map: 0, team: 0 });
});
