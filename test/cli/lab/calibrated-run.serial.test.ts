/** A run that is planned from a command line calibrates its pauses, and its result says how long they took. */

import { expect, test } from 'vitest';
import { shortDuration } from '../../../src/io/quantity.ts';
import { compilePlan } from '../../../src/lab/measure/compile-plan.ts';
import { measureLab, type PlannedLab } from '../../../src/lab/measure/measure.ts';
import { renderReport } from '../../../src/report/page/page.ts';
import { fastestControl } from '../../../src/results/values/pause-time.ts';
import { atOneDistance } from '../../../src/results/values/trials-at-distance.ts';
import { planRows } from '../../lab/scenarios/measure-rows.ts';

const COMMAND = ['ringbuf', '--section', 'one-at-a-time', '--subjects', 'spsc-cached', '--backend', 'wasm'];
const compiling = { step() {}, end() {} };

function measureBriefly(planned: PlannedLab, signal: AbortSignal = new AbortController().signal) {
  const settings = { ...planned.settings, blocks: 1, trialMs: 5, warmupTrialMs: 1, mostWarmupTrials: 2 };
  return measureLab(
    { ...planned, settings },
    { compiling, progress: { visit() {}, trial() {} }, signal, noiseFloor: null },
  ).then(atOneDistance);
}

test('on this machine', async () => {
  const planned = await planRows(...COMMAND, '--pin', 'none');
  const kernels = await compilePlan(planned.plan, compiling);
  // harness/calibrated-pause.test.ts shows that each thread calibrates a kernel with this export.
  const exported = WebAssembly.Module.exports(kernels.get(planned.plan.cells[0].id)!);
  expect(exported).toContainEqual({ name: 'pauseLoads', kind: 'global' });

  const record = await measureBriefly(planned);
  expect(record.pauseNs).toEqual({ js: expect.any(Number), wasm: expect.any(Number) });
  expect(fastestControl(record, 'wasm-atomic-add')).toBeGreaterThan(0);
  const backoffNs = record.cells[0].params.pauses * Number(record.pauseNs?.wasm);
  expect(record.overview?.tables[0].notes.join(' ')).toContain(shortDuration(backoffNs));
  const { page } = await renderReport(record, { fileName: 'run.json', sha256: '' });
  expect(/>Pause<.*?s in JavaScript, .*?s in WebAssembly/.test(page)).toBe(true);
});

test('on a simulated machine', async () => {
  const record = await measureBriefly(await planRows(...COMMAND, '--machine', 'laptop'), AbortSignal.abort());
  expect(record.pauseNs).toEqual({ wasm: expect.any(Number) });
});
