/** What the loop of a user's scenario finds out about its function. The tests count, and time nothing. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { plannedFor } from '../invented-experiments.ts';

async function openRow(text: string) {
  const { plan } = await plannedFor([join(temporaryFolder({ 'rows.js': text }), 'rows.js'), '--threads', '1']);
  const [{ subject, scenario, params }] = plan.cells;
  const cell = new OpenCell({ subject, scenario, params, cpus: [null], kernel: null });
  onTestFinished(async () => void (await cell.close()));
  return async (trials: number) => {
    const results = [];
    for (let trial = 0; trial < trials; trial++) {
      const threads = await cell.trial(1);
      const { reoptimized } = scenario.spec.figures!(threads, params, subject.spec);
      results.push({ reoptimized, isCold: scenario.spec.needsWarmup!(threads) });
    }
    return results;
  };
}

test.for([
  ['a chain of array methods', 1, '(list) => list.map((x) => 2 * x).reduce((a, b) => a + b, 0)'],
  ['a single call', 0, '(list) => JSON.stringify(list)'],
] as const)('%s ends in the final tier, and is marked as optimized again: %i', async ([, reoptimized, call]) => {
  const run = await openRow(
    `export default { setup: () => JSON.parse(JSON.stringify(Array(5000).fill(1))), threads: [${call}] };`,
  );
  const trials = await run(24);
  expect(trials.at(-1)).toMatchObject({ reoptimized, isCold: false });
  expect(Math.sign(trials.filter(({ isCold }) => isCold).length - 1)).toBe(reoptimized);
});
