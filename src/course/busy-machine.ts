import { loadWarning } from '../machine/environment/warnings.ts';

/** Long enough that a single tick of another program causes no warning. */
export const LOAD_WINDOW_MS = 200;

/** What an exercise says beside times that it measured on a busy machine; otherwise `null`. */
export function busyWarning(otherLoadPct: number | null): string | null {
  const warning = loadWarning(otherLoadPct);
  return warning && `${warning.message} These times may be far too long.`;
}
