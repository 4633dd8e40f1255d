import { typeError } from './memory/errors.ts';
import { typeName } from './memory/quoted.ts';

/**
 * A misspelled option would change nothing, and no one would notice.
 *
 * @param call - the caller's name.
 * @param known - the names of its options.
 */
export function requireOptions(call: string, options: object, ...known: readonly string[]): void {
  const stray = strayOption(options, known);
  if (stray === undefined) return;
  const example = `${call}({ ${known[0]}: ${typeof options === 'object' ? '…' : options} })`;
  throw typeError(`Expected options of ${call}(): ${known.join(', ')}; found ${stray}: write ${example}.`);
}

/** What is no option of a call, or stands in place of its options: `100`, `AbortSignal`. */
export function strayOption(options: object, known: readonly string[]): unknown {
  if (typeof options !== 'object') return options;
  const type = typeName(options);
  return type === 'Object' ? Object.keys(options).find((name) => !known.includes(name)) : type;
}

/** Of any realm: under jest, what a worker posts has another `Object.prototype`. */
export function isPlain(data: unknown): data is object {
  const prototype: object | null = typeof data === 'object' && data !== null ? Object.getPrototypeOf(data) : null;
  return prototype !== null && Object.getPrototypeOf(prototype) === null;
}
