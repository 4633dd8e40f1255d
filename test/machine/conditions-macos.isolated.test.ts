import { beforeEach, expect, test, vi } from 'vitest';
import { describeEnvironment, takeSnapshot } from '../../src/machine/environment.ts';
import { liveRead, type Read } from '../../src/machine/read.ts';
import type { Environment } from '../../src/machine/types.ts';
import { HYBRID, macOf } from './mac.ts';

const mac = vi.hoisted(() => ({ pmset: null as string | null, settings: '', sysctl: '' }));

vi.mock('node:child_process', () => ({
  spawnSync(program: string, keys: string[]) {
    if (program === '/usr/bin/pmset') return { stdout: keys.includes('ps') ? mac.pmset : mac.settings };
    const lines = mac.sysctl.split('\n').filter((line) => keys.some((key) => line.startsWith(key)));
    return { stdout: lines.join('\n') };
  },
}));

beforeEach(() => {
  mac.sysctl = `${HYBRID}sysctl.proc_translated: 1\n`;
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
  return () => platform.mockRestore();
});

function environment(read: Read = liveRead): Environment {
  return describeEnvironment(read, takeSnapshot(read), takeSnapshot(read));
}

test('each run on a Mac records the power source of its own time', () => {
  for (const [output, power] of [
    ["Now drawing from 'AC Power'\n", 'ac'],
    ["Now drawing from 'Battery Power'\n -InternalBattery-0 (id=7)\t64%; discharging\n", 'battery'],
    ["Now drawing from 'UPS Power'\n", null],
    [null, null],
  ]) {
    mac.pmset = output;
    expect(environment().power).toBe(power);
  }
});

test('a run records Rosetta only if its process is translated', () => {
  expect(environment().rosetta).toBe(true);
  for (const line of ['sysctl.proc_translated: 0', ''])
    expect(environment(macOf(HYBRID + line).read)).not.toHaveProperty('rosetta');
});

test.each([
  ['lowpowermode         1', true],
  ['lowpowermode         0', false],
  ['powermode            1', true],
  ['powermode            2', false],
  ['highpowermode        1', undefined],
])('with the setting %s, Low Power Mode is %s', (line, expected) => {
  mac.settings = `Currently in use:\n standby              1\n ${line}\n womp                 1\n`;
  expect(environment().lowPowerMode).toBe(expected);
});
