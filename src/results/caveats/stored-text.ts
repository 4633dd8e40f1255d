import type { LabResult } from '../format/schema.ts';

/** `null`: this version has drawn all conclusions of these runs. */
export function storedTextNotice(runs: readonly LabResult[]): string | null {
  const versions = new Set(runs.flatMap(({ hasStoredText, lab }) => (hasStoredText ? lab.version : [])));
  return versions.size === 0 ? null : `Conclusions as stored by crosscore ${[...versions].join(' and ')}`;
}
