/** A scenario or adapter may have keys of its own. Only those that resemble a missing known key are suspect. */

import { ownEntries } from '../io/own-data.ts';
import { editDistance } from '../machine/nearest-name.ts';
import { countsItems, isMainScenario, type MainScenario, paramsOf, type Scenario } from './scenario.ts';

/** A method of a scenario that the checker does not call, although its author may expect that. */
export interface Helper {
  readonly key: string;
  /** For a near-miss: what to do if the scenario does not call it either. */
  readonly remedy?: string;
}

/** A key that may be meant for a lab, which does not use it. */
export interface IgnoredKey extends Required<Helper> {
  /** It is a hook around each call, without which the calls do other work. */
  readonly changesCalls?: true;
}

/** A typo, or the name of the same hook in a test runner, such as `afterAll`. */
export function isNearMiss(key: string, known: string): boolean {
  return editDistance(key.toLowerCase().replace(/_?(?:all|each)$/, ''), known) <= 1;
}

/** Returns the keys that may be meant for a lab, which cannot use them. */
export function ignoredKeysOf(scenario: Scenario): IgnoredKey[] {
  const usable = paramsOf(scenario);
  const ignored: IgnoredKey[] = [];
  const declared = Object.keys(scenario.params ?? {});
  if (declared.some((name) => !(name in usable)))
    ignored.push({
      key: Array.isArray(scenario.params) ? 'params' : `params.${declared.find((name) => !(name in usable))}`,
      remedy:
        'Give each parameter a list of numbers, as in params: { bytes: [256, 4096] }. Export a row for any other variant.',
    });
  if (scenario.items !== undefined && !countsItems(scenario))
    ignored.push({
      key: 'items',
      remedy: 'Make it a function of a call’s result, as in items: (batch) => batch.length.',
    });
  for (const known of ['items', 'params'].filter((name) => !(name in scenario)))
    for (const key of Object.keys(scenario))
      if (isNearMiss(key, known)) ignored.push({ key, remedy: `Name it ${known}.` });
  return ignored;
}

export function helpersOf(scenario: Scenario | MainScenario): Helper[] {
  const keysBut = (called: readonly unknown[]): string[] =>
    ownEntries(scenario)
      .filter(([, value]) => typeof value === 'function' && !called.includes(value))
      .map(([key]) => key);
  if (isMainScenario(scenario))
    return keysBut([scenario.main]).map((key) =>
      isNearMiss(key, 'setup') || isNearMiss(key, 'after') ? { key, remedy: 'move its code into main()' } : { key },
    );
  const { setup, threads, after, items } = scenario;
  const keys = keysBut([setup, ...threads, after, items]);
  if (after) return keys.includes('main') ? [{ key: 'main' }] : [];
  return keys.map((key) => (isNearMiss(key, 'after') ? { key, remedy: 'name it after()' } : { key }));
}
