import { expect, test } from 'vitest';
import { calibrateProfile, MEASURED } from '../../src/cli/calibrate/profile.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { machineProfile } from '../../src/simulate/profile.ts';
import { profileFrom } from '../../src/simulate/profile-from.ts';
import { recordedRun as recorded } from '../results/recorded-runs.ts';

const usual = simulatedMachine('xeon-2s').profile;

test('a recorded machine becomes a profile with its own latencies', () => {
  const profile = profileFrom(recorded('latency'), recorded('line-state'), usual);
  expect(machineProfile.parse(profile)).toEqual(profile);
  expect(profile.topology).toBe('package:1 node:1 l3:1 core:2 pu:1');
  const { atomic, transfer, memory } = profile.costs;
  expect(Object.keys(transfer)).toEqual(['same-l3']);
  expect(atomic).toBeLessThan(transfer['same-l3']?.modified ?? 0);
  expect(transfer['same-l3']?.clean).toBeLessThan(memory.near);
});

test('calibrate --profile measures what a profile takes', () => {
  const measured = (lab: keyof typeof MEASURED) => {
    const record = recorded(lab);
    const names = MEASURED[lab].split(',');
    return { ...record, cells: record.cells.filter(({ subject }) => names.includes(subject)) };
  };
  const { transfer, memory } = profileFrom(recorded('latency'), recorded('line-state'), usual).costs;
  expect(profileFrom(measured('latency'), measured('line-state'), usual).costs).toMatchObject({ transfer, memory });
});

test('calibrate --profile refuses a name that --machine would not read, before it measures', async () => {
  await expect(calibrateProfile('mine')).rejects.toThrow(/^Expected a \.json file for --profile, found 'mine'/);
});

test('a lab that measured too little is refused', () => {
  const latency = recorded('latency');
  expect(() => profileFrom({ ...latency, cells: [] }, recorded('line-state'), usual)).toThrow(/No handoff between/);
  expect(() => profileFrom(latency, { ...latency, cells: [] }, usual)).toThrow(/found some missing/);
});
