import { readFileSync } from 'node:fs';
import { readQuota } from './quota.ts';

let quota: number | undefined;

/**
 * This process's limit on CPU time, in CPUs, or Infinity. `os.availableParallelism()` ignores it before Node.js 22.12, and
 * some later versions ignore a quota below one CPU. Each thread reads it once.
 */
export function ownQuota(): number {
  quota ??= (process.platform === 'linux' ? readQuota(readIfPermitted) : null) ?? Number.POSITIVE_INFINITY;
  return quota;
}

function readIfPermitted(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
