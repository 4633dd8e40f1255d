/** A table of a lab's one screen. */
export interface OverviewTable {
  readonly title: string;
  readonly heads: readonly string[];
  /** What some of its thread counts fill: `4 threads: the fast cores.` */
  readonly landmarks?: readonly string[];
  readonly bars: 'linear' | 'log' | 'none';
  readonly rows: readonly {
    readonly name: string;
    /** The first value as a number, for its bar; 0 without one. */
    readonly size: number;
    readonly values: readonly string[];
  }[];
}
