import { beforeEach, expect, test, vi } from 'vitest';
import { readPower } from '../../src/machine/environment.ts';
import { liveRead } from '../../src/machine/read.ts';

const windows = vi.hoisted(() => ({ acLineStatus: 0, result: 1, hasKoffi: true }));

vi.mock('../../src/machine/koffi.ts', () => {
  function getSystemPowerStatus(status: Uint8Array): number {
    status[0] = windows.acLineStatus;
    return windows.result;
  }
  const koffi = { load: () => ({ func: () => getSystemPowerStatus }) };
  return { withKoffi: (bind: (library: unknown) => unknown) => (windows.hasKoffi ? bind(koffi) : 'It is missing.') };
});

vi.mock('../../src/machine/topology/system-windows.ts', () => ({ loadWindowsQueries: () => 'No topology is needed.' }));

beforeEach(() => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  return () => platform.mockRestore();
});

test.each([
  [{ acLineStatus: 1, result: 1, hasKoffi: true }, 'ac'],
  [{ acLineStatus: 0, result: 1, hasKoffi: true }, 'battery'],
  [{ acLineStatus: 255, result: 1, hasKoffi: true }, null],
  [{ acLineStatus: 0, result: 0, hasKoffi: true }, null],
  [{ acLineStatus: 0, result: 1, hasKoffi: false }, null],
])('with %j, the power source on Windows is %s', (state, expected) => {
  Object.assign(windows, state);
  expect(readPower(liveRead)).toBe(expected);
});
