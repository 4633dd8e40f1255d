/** One program of a user's module. */
import type { SetupOptions } from '../../user-modules/scenario.ts';
import type { ScenarioShape } from '../../user-modules/shape.ts';
import type { Helper } from '../../user-modules/unknown-keys.ts';
import { type Program, threadName } from './programs/program.ts';
import type { Body, Scenario, Self } from './scenario.ts';

export interface ModuleProgram extends Pick<Program, 'name' | 'isQuick' | 'race' | 'optOut'> {
  /** Its `library` is the module's exports. The rules for time and races are not set yet. */
  readonly scenario: Scenario;
  /** For a user's scenario with `threads`: the values with which it runs. */
  readonly row?: { readonly shape: ScenarioShape; readonly point: SetupOptions };
  /** The scenario's helpers that no run has looked up so far. */
  readonly unusedHelpers?: ReadonlySet<Helper>;
  /** Why the runs so far have left out some of the user's code. */
  readonly omissions?: ReadonlySet<string>;
  /** Why the user's data cannot be checked, once a run has found that. */
  readonly copyFaults?: ReadonlySet<string>;
  /** Those of the runs so far. */
  readonly remarks?: ReadonlySet<string>;
}

/** Each thread notes the result of its function. */
export function bodies(
  length: number,
  run: (thread: number, data: unknown, self: Self) => unknown,
): Scenario['threads'] {
  const entries = Array.from({ length }, (_, thread): [string, Body<unknown, unknown>] => [
    threadName(thread),
    async (data, self) => self.note(await run(thread, data, self)),
  ]);
  return Object.fromEntries(entries);
}
