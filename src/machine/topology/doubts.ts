/**
 * The parsed value, or `undefined` after adding the error to `doubts`: a malformed pseudo-file is no reason to stop.
 */
export function orDoubt<T>(parse: () => T, what: string, doubts: string[]): T | undefined {
  try {
    return parse();
  } catch (error) {
    doubts.push(`Cannot read the list of ${what}: ${(error as Error).message}`);
    return undefined;
  }
}
