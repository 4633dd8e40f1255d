import { expect, test } from 'vitest';
import { isOneHost } from '../../src/compare/shared/runs/machine-identity.ts';
import { machineKey } from '../../src/results/format/machine-key.ts';
import { sampleRecord } from './sample.ts';

const { machine: sample } = sampleRecord();

test('clones with the same id but other hardware are different machines, and one without an id is never recognized', () => {
  const machine = { ...sample, id: '9f3c01ab77de', profile: 'x64|AuthenticAMD|25.17.1|2c2t' };
  expect(machineKey(machine)).toBe(machineKey({ ...machine }));
  expect(machineKey({ ...machine, profile: 'x64|AuthenticAMD|25.17.1|4c4t' })).not.toBe(machineKey(machine));
  expect(machineKey({ ...machine, id: null })).toBeNull();
});

test('a simulated machine is known by its profile', () => {
  const topology = { ...sample.topology, source: 'synthetic' as const };
  const machine = { ...sample, id: null, profile: 'simulated|xeon-2s|core:44', topology };
  expect(machineKey(machine)).not.toBeNull();
  expect(machineKey({ ...machine, profile: 'simulated|xeon-4s|core:96' })).not.toBe(machineKey(machine));
});

test('Windows runs with and without a topology are of one machine', () => {
  const { machine } = sampleRecord();
  const windows = (profile: string) => ({
    ...machine,
    id: null,
    label: 'laptop',
    profile,
    os: { ...machine.os, platform: 'win32' },
  });
  const old = windows('x64|Core i7|-.-.-|?c8t|L3:-|numa:?|bare');
  expect(isOneHost([old, windows('x64|Core i7|-.-.-|4c8t|L3:1x8M|numa:1|bare')])).toBe(true);
  expect(isOneHost([old, windows('x64|Core i5|-.-.-|4c8t|L3:1x8M|numa:1|bare')])).toBe(false);
});
