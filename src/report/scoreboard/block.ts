import type { WorkloadCase } from '../../results/values/workloads.ts';
import type { Score } from './scores.ts';

export interface BoardRow {
  readonly name: string;
  readonly fastest: WorkloadCase;
  readonly scores: readonly Score[];
}

/** A heading above neighbouring columns. */
export interface ColumnGroup {
  readonly name: string;
  readonly span: number;
}

/** One table of the scoreboard. Strategies that never meet, such as stacks and maps, are in separate blocks. */
export interface Block {
  /** What all its workloads have in common. */
  readonly shared: readonly string[];
  readonly strategies: readonly string[];
  /** They begin at the first strategy. */
  readonly groups?: readonly ColumnGroup[];
  readonly rows: readonly BoardRow[];
}
