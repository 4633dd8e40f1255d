import { expect, test } from 'vitest';
import type { LabResult } from '../../src/results/format/schema.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { machineOfRun } from '../../src/simulate/traffic/machine-of-run.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const record = recordedRun('ringbuf');

function costsWith(roundTripNs: number, otherLoadPct: number, further: LabResult['controls'] = []) {
  const controls: LabResult['controls'] = [
    { name: 'alu, before', value: 2, unit: 'ns' },
    { name: 'uncontended-atomic-add, before', value: 30, unit: 'ns' },
    { name: 'round trip between two CPUs', value: roundTripNs, unit: 'ns', cpus: [0, 1] },
    ...further,
  ];
  const cells = record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, controlNs: roundTripNs })),
  }));
  return machineOfRun({ ...record, cells, controls, environment: { ...record.environment, otherLoadPct } }).profile
    .costs;
}

test('the controls of an idle run give the costs of its model', () => {
  expect(costsWith(160, 0)).toMatchObject({ atomic: 16, transfer: { 'same-l3': { modified: 40 } } });
  expect(costsWith(60, 0).transfer['same-l3']?.modified).toBe(30);
  // This AMD guest's CPUs cannot share an L3 cache at such a round trip.
  expect(costsWith(440, 0).transfer['same-node']?.modified).toBe(110);
  expect(costsWith(440, 0).transfer['same-l3']?.modified).toBeLessThan(110);
});

test('an atomic operation costs what the run measured in WebAssembly', () => {
  const timed = (when: string, value: number) => ({ name: `wasm-atomic-add, ${when}`, value, unit: 'ns' });
  expect(costsWith(160, 0, [timed('before', 23), timed('after', 21)]).atomic).toBe(21);
});

test.each([
  [31_000, 0],
  [800, 60],
  [45, 60],
])('a round trip of %i ns beside a load of %i percent does not', (roundTripNs, loadPct) => {
  expect(costsWith(roundTripNs, loadPct)).toEqual(simulatedMachine('core:2').profile.costs);
});
