import { Bench } from 'tinybench';
import { expect, onTestFinished, test, vi } from 'vitest';
import { takeControls } from '../../src/lab/measure/controls.ts';
import { recordedRun } from '../results/recorded-runs.ts';

test("a control is tinybench's fastest sample per step, under its released name and unit", () => {
  const runSync = vi.spyOn(Bench.prototype, 'runSync');
  onTestFinished(() => runSync.mockRestore());
  const controls = takeControls(new Map());
  const released = recordedRun('ringbuf').controls.slice(0, 2);
  expect(released).toMatchObject(controls.map(({ name, unit }) => ({ name: `${name}, before`, unit })));
  for (const [at, { value }] of controls.entries()) {
    const { min, samplesCount } = runSync.mock.results[at].value[0].result.latency;
    expect(samplesCount).toBeGreaterThanOrEqual(7);
    expect(value).toBeCloseTo((min * 1e6) / 200_000, 2);
  }
});
