/** The power source and Low Power Mode of a Mac, from `pmset -g`: see pmset(1). */
import { spawnSync } from 'node:child_process';

/** Linux's file that says whether the mains adapter is connected. */
export const MAINS_FILE = '/sys/class/power_supply/AC/online';

/** Linux has no such file. It holds `1` in Low Power Mode. */
export const LOW_POWER_FILE = '/sys/layout/low-power-mode';

const TIMEOUT_MS = 2000;

/** Without an option, pmset prints the settings in use; with `ps`, the power sources. */
export function askPmset(...options: readonly string[]): string {
  return spawnSync('/usr/bin/pmset', ['-g', ...options], { encoding: 'utf8', timeout: TIMEOUT_MS }).stdout ?? '';
}

/** Returns the text of `MAINS_FILE`, or `undefined` for any other source, such as a UPS. */
export function mainsFileText(pmsetOutput: string): string | undefined {
  if (pmsetOutput.includes("drawing from 'AC Power'")) return '1';
  return pmsetOutput.includes("drawing from 'Battery Power'") ? '0' : undefined;
}

/** Returns the text of `LOW_POWER_FILE`. Some Macs call the setting `powermode`. */
export function lowPowerFileText(pmsetOutput: string): string | undefined {
  return /^\s*(?:low)?powermode\s+(\d+)/m.exec(pmsetOutput)?.[1];
}
