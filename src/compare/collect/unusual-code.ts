import type { Cell, LabResult } from '../../results/format/schema.ts';
import { type CaseCode, caseCode, isSameCode } from '../shared/cases/code-identity.ts';

/** Returns the hashes of the cells as JSON, which a set can hold, or `null` in files without them. */
export function codeOf(cells: readonly Cell[], record: LabResult): string | null {
  const codes = cells.map((cell) => caseCode({ cell, record }));
  return codes.includes(null) ? null : JSON.stringify(codes);
}

/**
 * Returns the machines that ran other code in a case than most did. Files without hashes have no codes, and count as usual.
 *
 * @param codesOf - returns the codes of a machine's runs.
 */
export function withUnusualCode<Machine, Value>(
  values: ReadonlyMap<Machine, Value>,
  codesOf: (value: Value) => ReadonlySet<string>,
): Machine[] {
  const all = [...values.values()].flatMap((value) => [...codesOf(value)]);
  // Sorting breaks a tie in the same way for any order of the files.
  const distinct = [...new Set(all)].sort();
  const groups = distinct.map((code) => new Set(distinct.filter((other) => areSame(code, other))));
  const sizeOf = (group: ReadonlySet<string>): number => all.filter((code) => group.has(code)).length;
  const usual = groups.sort((a, b) => sizeOf(b) - sizeOf(a)).at(0) ?? new Set();
  return [...values].filter(([, value]) => !codesOf(value).isSubsetOf(usual)).map(([machine]) => machine);
}

/** Files of different versions have different hashes for the same code. */
function areSame(a: string, b: string): boolean {
  if (a === b) return true;
  const [ours, theirs] = [a, b].map((code): CaseCode[] => JSON.parse(code));
  return ours.length === theirs.length && ours.every((code, at) => isSameCode(code, theirs[at]));
}
