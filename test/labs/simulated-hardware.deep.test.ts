/** A simulated desktop and server behave as we expect of real hardware. */
import { expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { measureLab, planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { allConfirmed, outcomesIn } from './expectation.ts';
import { HARDWARE } from './expected-hardware.ts';
import { registry } from './invented-runs.ts';

const labs = await findLabs();
const SILENT = { step() {}, end() {}, visit() {}, trial() {} };

const BOTH = ['desktop', 'xeon-2s'];

/** The sections whose effects the simulator models, and the number of expectations about them. */
const RUNS = [
  { name: 'latency', sections: ['methods', 'matrix', 'own'], effort: 'quick', expected: 2, trialMs: 1 },
  { name: 'line-state', sections: ['states'], effort: 'default', expected: 5 },
  { name: 'false-sharing', sections: ['plain-stores', 'atomic-adds'], effort: 'quick', expected: 3 },
  { name: 'numa', sections: ['latency', 'handover'], effort: 'quick', expected: 3, machines: ['xeon-2s'] },
  { name: 'pinning', sections: ['round-trip', 'lock', 'own-work'], effort: 'default', expected: 5 },
].flatMap(({ machines = BOTH, ...run }) => machines.map((machine) => ({ ...run, machine })));

test.for(RUNS)('$name on $machine', async (run) => {
  const { name, sections, effort, expected, machine, trialMs = 0.2 } = run;
  const whole = labs.get(name)!;
  const lab = { ...whole, sections: whole.sections.filter(({ id }) => sections.includes(id)) };
  const simulated = simulatedHost(simulatedMachine(machine), 1);
  const settings = (...asked: Parameters<typeof simulated.settings>) => ({
    ...simulated.settings(...asked),
    blocks: 6,
    trialMs,
  });
  const choice = { effort, subjects: null, backends: ['wasm'], threads: null, pin: 'cores', capacitySlots: 1024 };
  const request = { registry, seed: 1, runs: 1, budgetS: null, label: null, command: `npm run lab:${name}` };
  const planned = planLab(lab, {
    ...request,
    host: { ...simulated, settings },
    choice: { ...choice, isSimulated: true },
  } as RunRequest);
  const { signal } = new AbortController();
  const record = await measureLab(planned, { compiling: SILENT, progress: SILENT, signal, noiseFloor: null });
  const outcomes = outcomesIn(atOneDistance(record), HARDWARE[name as keyof typeof HARDWARE]);
  expect(outcomes).toEqual(allConfirmed(Object.keys(outcomes)));
  expect(Object.keys(outcomes)).toHaveLength(expected);
});
