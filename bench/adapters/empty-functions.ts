/** Controls: what the loop of repeat.ts costs by itself. */
import type { Scenario } from '../../src/user-modules/scenario.ts';

export const empty: Scenario = { setup: () => null, threads: [() => {}] };

export const emptyAsync: Scenario = { setup: () => null, threads: [async () => {}] };
