/**
 * Each function that `lab function` measures is a lab of its own, named after a hash of its source. Runs are grouped and
 * matched by that name, so those of different functions are never compared.
 */

export function functionLabName(hash: string): string {
  return `function-${hash.slice(0, 8)}`;
}

export function isFunctionLab(name: string): boolean {
  return /^function-[\da-f]{8}$/.test(name);
}
