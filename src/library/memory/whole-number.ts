import { rangeError } from './errors.ts';
import { quoted } from './quoted.ts';

/** @throws RangeError if `value` is not an integer in [least, most]. */
export function requireWhole(name: string, value: number, least: number, most: number, cure = 'correct it'): void {
  if (Number.isInteger(value) && value >= least && value <= most) return;
  throw rangeError(`Expected ${name} to be a whole number from ${least} to ${most}, found ${quoted(value)}: ${cure}.`);
}
