/** Finds the hooks of test runners and other benchmark tools, which a lab does not call. */

import { functionSource, ownEntries, ownValue } from '../io/own-data.ts';
import type { Scenario } from './scenario.ts';
import type { IgnoredKey } from './unknown-keys.ts';

const WORK_ON_COPY =
  'Nothing resets the data between calls, so remove the hook, and let a call that changes its data work on a copy: (list) => list.slice().sort().';

/** The names are in lower case, without underscores. */
const HOOKS: readonly (Omit<IgnoredKey, 'key'> & { readonly names: RegExp })[] = [
  {
    names: /^(?:(?:before|after|setup|teardown)(?:each|call|iteration)|iteration(?:setup|cleanup))$/,
    remedy: WORK_ON_COPY,
    changesCalls: true,
  },
  { names: /^(?:oncycle|reset)$/, remedy: WORK_ON_COPY },
  {
    names: /^(?:before(?:all)?|globalsetup|onstart|init|prepare|warmup)$/,
    remedy: 'Move that code into setup().',
  },
  {
    names: /^(?:afterall|(?:global)?(?:teardown|cleanup)|oncomplete|dispose)$/,
    remedy: 'Clean up after the run. A thread’s files and sockets are closed when it ends.',
  },
];

/** Other tools take their hooks in such an object. */
const CONTAINERS = ['options', 'opts', 'hooks'];
/** An export with another name, such as `reset`, is more likely a helper. */
const EXPORTED_HOOK = /^(?:before|after|teardown)/i;

/** Returns the hooks of a scenario, and those that its module exports, unless the scenario uses them itself. */
export function ignoredHooksOf(scenario: Scenario, exports: object): IgnoredKey[] {
  const called: unknown[] = [scenario.setup, ...scenario.threads, scenario.items, scenario.after];
  const usedNames = new Set(
    called
      .map(functionSource)
      .join('\n')
      .match(/[\w$]+/g),
  );
  const owners = [scenario, ...CONTAINERS.map((key) => ownValue(scenario, key))];
  const exported = Object.entries(exports).filter(([key]) => EXPORTED_HOOK.test(key));
  const unused = [...owners.flatMap(ownEntries), ...exported].filter(
    ([key, value]) => typeof value === 'function' && !called.includes(value) && !usedNames.has(key),
  );
  return [...new Map(unused).keys()].flatMap((key) => {
    const hook = HOOKS.find(({ names }) => names.test(key.toLowerCase().replaceAll('_', '')));
    return hook ? { key, remedy: hook.remedy, ...(hook.changesCalls && { changesCalls: true as const }) } : [];
  });
}
