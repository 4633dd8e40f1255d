import { expect, test } from 'vitest';
import { machineKey } from '../../src/results/machine-key.ts';

const topology = { source: 'sysfs' };

test('clones with the same id but other hardware are different machines, and one without an id is never recognized', () => {
  const machine = { id: '9f3c01ab77de', profile: 'x64|AuthenticAMD|25.17.1|2c2t', topology };
  expect(machineKey(machine)).toBe(machineKey({ ...machine }));
  expect(machineKey({ ...machine, profile: 'x64|AuthenticAMD|25.17.1|4c4t' })).not.toBe(machineKey(machine));
  expect(machineKey({ ...machine, id: null })).toBeNull();
});

test('a simulated machine is known by its profile', () => {
  const machine = { id: null, profile: 'simulated|xeon-2s|core:44', topology: { source: 'synthetic' } };
  expect(machineKey(machine)).not.toBeNull();
  expect(machineKey({ ...machine, profile: 'simulated|xeon-4s|core:96' })).not.toBe(machineKey(machine));
});
