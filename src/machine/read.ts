import { readFileSync } from 'node:fs';
import { askPmset, LOW_POWER_FILE, lowPowerFileText, MAINS_FILE, mainsFileText } from './environment/power-macos.ts';
import { askAcLineStatus } from './environment/power-windows.ts';
import { withKoffi } from './koffi.ts';
import { LAYOUT_FILES } from './topology/layout.ts';
import { askSysctl, macosFiles } from './topology/system-macos.ts';
import { loadWindowsQueries, windowsFiles } from './topology/system-windows.ts';

/**
 * Reads a pseudo-file of a live, recorded or synthetic machine. Takes an absolute path (`/sys/…`, `/proc/…`); returns
 * the text, or `undefined` if the file is missing or unreadable.
 */
export type Read = (path: string) => string | undefined;

/** What stands in for /sys and /proc on Windows and macOS; the system is asked once per thread. */
let standIn: Read | undefined;

/** Reads this machine. */
export const liveRead: Read = (path) => {
  // The power source and mode can change while a process runs.
  if (process.platform === 'darwin' && path === MAINS_FILE) return mainsFileText(askPmset('ps'));
  if (process.platform === 'darwin' && path === LOW_POWER_FILE) return lowPowerFileText(askPmset());
  if (process.platform === 'win32' && path === MAINS_FILE) return askAcLineStatus();
  if ((process.platform === 'win32' || process.platform === 'darwin') && /^\/(?:sys|proc)\//.test(path)) {
    standIn ??= readFrom(systemFiles());
    return standIn(path);
  }
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
};

function systemFiles(): Record<string, string> {
  if (process.platform === 'darwin') return macosFiles(askSysctl());
  const queries = withKoffi(loadWindowsQueries);
  return typeof queries === 'string' ? { [LAYOUT_FILES.failure]: queries } : windowsFiles(queries);
}

/** Reads a recorded or synthetic machine: an object that maps paths (with or without the leading slash) to text. */
export function readFrom(files: Readonly<Record<string, string>>): Read {
  const texts = new Map(Object.entries(files).map(([path, text]) => [path.startsWith('/') ? path : `/${path}`, text]));
  return (path) => texts.get(path);
}

/** The non-negative integer in a file; `undefined` if the file is missing or contains anything else. */
export function readCount(read: Read, path: string): number | undefined {
  const text = read(path)?.trim();
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;
}

/** The value of a `name: value` line, as in /proc/self/status and /proc/cpuinfo; the first if there are several. */
export function fieldOf(text: string | undefined, name: string): string | undefined {
  const escaped = name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return text?.match(new RegExp(`^${escaped}[ \\t]*:[ \\t]*(.*)$`, 'm'))?.[1]?.trim();
}
