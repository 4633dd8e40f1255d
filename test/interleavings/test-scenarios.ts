import { expect, test } from 'vitest';
import { bundle } from '../../src/check/js/bundle.ts';
import { check, replay } from '../../src/check/js/check.ts';
import { traceText } from '../../src/check/js/trace.ts';
import { HANDLES, SCENARIOS } from './all-scenarios.ts';
import { budgetOf } from './budget.ts';

const { INTERLEAVINGS_RUNS, INTERLEAVINGS_REPLAY } = process.env;

/** Declares a test for each scenario whose name matches. */
export async function testScenarios(runs: number, names = /./): Promise<void> {
  const handles = await bundle(HANDLES, { reusesFunctions: true });
  const budget = budgetOf(Number(INTERLEAVINGS_RUNS ?? runs));

  // No timeout: the number of runs ends a test, however slow the machine is.
  for (const [name, scenario] of [...SCENARIOS].filter(([name]) => names.test(name)))
    test(name, { timeout: 0 }, async () => {
      const found = INTERLEAVINGS_REPLAY === undefined ? await check(handles, scenario, budget) : undefined;
      const schedule = INTERLEAVINGS_REPLAY ?? found?.schedule;
      if (schedule === undefined) return;
      const replayed = await replay(handles, scenario, schedule);
      const { failure = found?.failure } = replayed;
      if (failure)
        expect.fail(`${failure}\n${traceText(replayed)}\nSeed ${budget.seed}. INTERLEAVINGS_REPLAY=${schedule}`);
    });
}
