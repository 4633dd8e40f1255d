/** No hypothesis about the hardware is refuted on a simulated desktop or server. */
import { expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { measureLab, planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { registry } from './invented-runs.ts';

const labs = await findLabs();
const SILENT = { step() {}, end() {}, visit() {}, trial() {} };

/** The sections with hypotheses that the simulator models, and how many of those a desktop can decide. */
const RUNS = [
  { name: 'latency', sections: ['methods', 'matrix', 'own'], effort: 'quick', decided: 3, trialMs: 1 },
  { name: 'line-state', sections: ['states'], effort: 'default', decided: 4 },
  { name: 'false-sharing', sections: ['plain-stores', 'atomic-adds'], effort: 'quick', decided: 3 },
  { name: 'numa', sections: ['latency', 'handover'], effort: 'quick', decided: 0 },
  { name: 'pinning', sections: ['round-trip', 'lock', 'own-work'], effort: 'default', decided: 4 },
].flatMap((run) => ['desktop', 'xeon-2s'].map((machine) => ({ ...run, machine })));

test.for(RUNS)('$name on $machine', async (run) => {
  const { name, sections, effort, decided, machine, trialMs = 0.2 } = run;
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
  const { claims } = await measureLab(planned, { compiling: SILENT, progress: SILENT, signal, noiseFloor: null });
  expect(claims.filter(({ verdict }) => verdict === 'did not hold').map(({ sentence }) => sentence)).toEqual([]);
  expect(claims.filter(({ verdict }) => verdict === 'held').length).toBeGreaterThanOrEqual(decided);
});
