/** A scenario or adapter may have keys of its own. Only those that resemble a missing known key are suspect. */
import { editDistance } from '../machine/nearest-name.ts';
import { isMainScenario, type MainScenario, type Scenario } from './scenario.ts';

/** A method of a scenario that the checker does not call, although its author may expect that. */
export interface Helper {
  readonly key: string;
  /** For a near-miss: what to do if the scenario does not call it either. */
  readonly remedy?: string;
}

/** A typo, or the name of the same hook in a test runner, such as `afterAll`. */
export function isNearMiss(key: string, known: string): boolean {
  return editDistance(key.toLowerCase().replace(/_?(?:all|each)$/, ''), known) <= 1;
}

export function helpersOf(scenario: Scenario | MainScenario): Helper[] {
  const keysBut = (called: readonly unknown[]): string[] =>
    Object.entries(scenario)
      .filter(([, value]) => typeof value === 'function' && !called.includes(value))
      .map(([key]) => key);
  if (isMainScenario(scenario))
    return keysBut([scenario.main]).map((key) =>
      isNearMiss(key, 'setup') || isNearMiss(key, 'after') ? { key, remedy: 'move its code into main()' } : { key },
    );
  const { setup, threads, after } = scenario;
  const keys = keysBut([setup, ...threads, after]);
  if (after) return keys.includes('main') ? [{ key: 'main' }] : [];
  return keys.map((key) => (isNearMiss(key, 'after') ? { key, remedy: 'name it after()' } : { key }));
}
