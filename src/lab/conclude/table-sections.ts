import type { TableSpec } from './overview.ts';
import { type Filter, sectionIdsOf } from './pick.ts';

/** Returns the ids of the sections that a table names. Rows that a function computes are not known before the run. */
export function declaredSections(spec: TableSpec): string[] {
  const { rows = [], columns = [] } = spec;
  const parts = [spec, ...columns, ...(typeof rows === 'function' ? [] : rows)];
  const filters = parts.flatMap((part): Filter[] => [part, part.than ?? {}]);
  return [...new Set(filters.flatMap(sectionIdsOf))];
}
