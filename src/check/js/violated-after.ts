/** Asks the model checker briefly whether a scenario's own check fails. */
import type { FoundScenarios } from '../../user-modules/inspect.ts';
import type { Failure } from '../explore/exploration.ts';
import { checkTasks, moduleTasks } from './check-module.ts';
import type { ModuleOptions } from './module-options.ts';

/** A data race alone violates no check, so plain accesses are interleaved instead. */
const OPTIONS: ModuleOptions = { seed: 1, timeoutMs: 2000, races: false };
/** For all combinations of the parameters, with the checker's start. */
const MAX_MS = 10_000;

/** Returns the failure, or `undefined` if it finds no violation in time. */
export async function violatedAfter(found: FoundScenarios, signal: AbortSignal): Promise<Failure | undefined> {
  const done = new AbortController();
  const stop = AbortSignal.any([signal, done.signal, AbortSignal.timeout(MAX_MS)]);
  let violation: Failure | undefined;
  await checkTasks(
    moduleTasks(found),
    OPTIONS,
    stop,
    () => {},
    (_, answer) => {
      const failure = 'exploration' in answer ? answer.exploration.failure : undefined;
      if (!failure?.isInAfter) return;
      violation ??= failure;
      done.abort();
    },
  );
  return violation;
}
