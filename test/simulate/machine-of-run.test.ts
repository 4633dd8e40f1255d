import { expect, test } from 'vitest';
import type { LabResult } from '../../src/results/format/schema.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { machineOfRun } from '../../src/simulate/traffic/machine-of-run.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const record = recordedRun('ringbuf');

function costsWith(roundTripNs: number, otherLoadPct: number) {
  const controls: LabResult['controls'] = [
    { name: 'alu, before', value: 2, unit: 'ns' },
    { name: 'uncontended-atomic-add, before', value: 30, unit: 'ns' },
    { name: 'round trip between two CPUs', value: roundTripNs, unit: 'ns', cpus: [0, 1] },
  ];
  return machineOfRun({ ...record, controls, environment: { ...record.environment, otherLoadPct } }).profile.costs;
}

test('the controls of an idle run give the costs of its model', () => {
  expect(costsWith(300, 0)).toMatchObject({ atomic: 16, transfer: { 'same-l3': { modified: 75 } } });
});

test.each([
  [31_000, 0],
  [800, 60],
  [45, 60],
])('a round trip of %i ns beside a load of %i percent does not', (roundTripNs, loadPct) => {
  expect(costsWith(roundTripNs, loadPct)).toEqual(simulatedMachine('core:2').profile.costs);
});
