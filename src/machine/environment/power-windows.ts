/** The power source on Windows, from `GetSystemPowerStatus` in winbase.h. */
import { withKoffi } from '../koffi.ts';

/** The size of SYSTEM_POWER_STATUS, whose first byte is `ACLineStatus`. */
const STATUS_BYTES = 12;
const UNKNOWN_STATUS = 255;

/** Returns `1` on mains power and `0` on battery, as Linux does, or `undefined` if Windows does not tell. */
export function askAcLineStatus(): string | undefined {
  const status = new Uint8Array(STATUS_BYTES);
  const hasSucceeded = withKoffi((koffi) => {
    const getStatus = koffi.load('kernel32.dll').func('int GetSystemPowerStatus(void *)');
    return getStatus(status) !== 0;
  });
  return hasSucceeded === true && status[0] !== UNKNOWN_STATUS ? String(status[0]) : undefined;
}
