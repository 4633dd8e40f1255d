/** A table whose cases have been selected, before its values are printed. */
import type { Entry, Part, TableSpec } from './overview.ts';

/** The rows and columns of a table that have any case. */
export interface Grid {
  readonly spec: TableSpec;
  readonly columns: readonly Part[];
  readonly rows: readonly GridRow[];
  /** The tables whose place it has taken, if it shows any of their cases. */
  readonly replaced?: readonly Grid[];
}

export interface GridRow {
  readonly name: string;
  readonly entries: readonly (Entry | undefined)[];
}
