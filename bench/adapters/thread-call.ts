import type { Scenario } from '../../src/user-modules/scenario.ts';
import { Attached } from '../ring/_attached.ts';
import type { EmptyResults } from './empty-results.ts';

/** This thread's function of a user's scenario, with its arguments. */
interface Call {
  /** thenables.ts replaces it. */
  run: (shared: unknown, thread: number) => unknown;
  readonly shared: unknown;
  readonly thread: number;
  readonly items: Scenario['items'];
  readonly emptyResults: EmptyResults;
}

export const calls = new Attached<Call>();
