import { expect, test } from 'vitest';
import { printMachine } from '../../../src/cli/lab/print.ts';
import type { LabRequest } from '../../../src/cli/lab/request.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { findLabs } from '../../../src/lab/find.ts';
import { settingsFor } from '../../../src/lab/plan/budget.ts';
import { durationS } from '../../../src/lab/plan/duration.ts';
import { planRun } from '../../../src/lab/plan/plan.ts';
import { BUDGET_S } from '../../../src/lab/plan/settings.ts';
import type { MachineInfo } from '../../../src/machine/types.ts';
import { syntheticTopology } from '../../machine/synthetic-machine.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { tinyRing } from '../../tiny-ring.ts';

/** The seconds that a run of `lab:ringbuf` announces with so many rings of the user's own. */
async function announced(own: number, slowdown = 1): Promise<number> {
  const names = Array.from({ length: own }, (_, i) => `my-ring-${i}`);
  const folder = temporaryFolder(Object.fromEntries(names.map((name) => [`${name}.ts`, tinyRing({ name })])));
  const lab = (await findLabs()).get('ringbuf')!;
  const plan = planRun(lab, await discover(own > 0 ? [folder] : []), syntheticTopology({ coresPerL3: 2 }), {
    effort: 'default',
    subjects: null,
    backends: ['js', 'wasm'],
    threads: null,
    pin: 'cores',
    capacitySlots: 1024,
  });
  const lines: string[] = [];
  const output = { columns: 200, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  const settings = settingsFor('default', plan.cells, plan.cpus);
  const request = { seed: 1, runs: 1, host: { isSimulated: false } } as LabRequest;
  printMachine(
    output,
    {
      lab,
      request,
      machine: sampleRecord().machine as MachineInfo,
      plan,
      settings,
      omissions: [],
    },
    { seconds: durationS(plan, settings, slowdown) },
  );
  // The clock decides how many trials these runs have.
  expect(lines[1]).not.toMatch(/\d trials|headline/);
  const [, time, unit] = / needs about (\d+) (s|min) /.exec(lines[1]) ?? [];
  return Number(time) * (unit === 'min' ? 60 : 1);
}

test('a run says how long it takes, and longer than its budget with many subjects of the user’s own', async () => {
  const usual = await announced(0);
  expect(usual).toBeGreaterThan(0);
  expect(usual).toBeLessThanOrEqual(BUDGET_S.default);
  expect(await announced(60)).toBeGreaterThan(BUDGET_S.default);
});

test('the speed of the machine changes the announced duration only where six blocks do not fit the budget', async () => {
  // A block that opens visits takes a fifth of the budget.
  for (const slowdown of [0.5, 1.3])
    expect(Math.abs((await announced(0, slowdown)) / BUDGET_S.default - 0.95)).toBeLessThan(0.2);
  expect(await announced(0, 10)).toBeGreaterThan(3 * BUDGET_S.default);
});
