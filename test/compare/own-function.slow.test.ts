import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { keyTable } from '../../src/compare/shared/tables/key-table.ts';
import { scriptedRun } from '../lab/function/scripted-run.ts';
import { sideOf } from './series.ts';

async function machine(cores: number, itemNs: number) {
  const record = await scriptedRun({
    machine: `core:${cores} pu:1`,
    ns: ({ method, threads }) => (method === 'copy' ? 1 : itemNs / threads),
  });
  return sideOf([record]);
}

test('a pool that maps the user’s function is independent work, so all CPUs are compared', async () => {
  const sides = [await machine(4, 10_000), await machine(16, 20_000)];
  const { comparison } = await answerFor(sides);
  const names = keyTable(comparison, sides).rows.map(({ name }) => name);
  expect(names).toEqual(['Threads: pool, 4 threads, per item', 'Threads: pool, all CPUs, per item (4 vs. 16 threads)']);
  expect(comparison.headline).toContain('16 vs. 4 threads, core:16 pu:1 is 2.0x as fast as core:4 pu:1');
});
