/** The methods as subjects, and the user's function as their scenario. */
import { join } from 'node:path';
import type { CallSpec, ScenarioSpec } from '../../contract.ts';
import { sourcePath } from '../../io/paths.mjs';
import type { Registry } from '../../kernel/registry.ts';
import { functionLabName } from '../../results/format/function-lab.ts';
import type { Method, Probe, Variant } from './protocol.ts';

const CHILD = join(sourcePath(import.meta.dirname), 'child');

const DESCRIPTORS: Readonly<Record<Method, Pick<CallSpec, 'title' | 'callee' | 'useWhen' | 'control'>>> = {
  loop: { title: 'A plain loop', callee: 'same-thread', useWhen: 'copying costs more than threads save' },
  'promise-all': {
    title: 'All calls at once on one thread, with Promise.all',
    callee: 'same-thread',
    useWhen: 'the function mostly waits',
  },
  pool: { title: 'pool().map of crosscore', callee: 'other-thread', useWhen: 'the function mostly computes' },
  piscina: {
    title: 'Piscina, with a chunk of items per task',
    callee: 'other-thread',
    useWhen: 'the function mostly computes',
  },
  copy: {
    title: 'structuredClone of the items and their results, without any call',
    callee: 'same-thread',
    useWhen: 'for comparison only: it is what threads add to the work',
    control: true,
  },
};

export function registryOf(probe: Probe, methods: readonly Method[]): Registry {
  const subjects = methods.map((method) => ({ path: join(CHILD, 'methods.ts'), spec: subjectOf(method) }));
  const scenarios = [undefined, 'start-up' as const, 'stall' as const].map((quantity) => ({
    path: join(CHILD, 'trials.ts'),
    spec: scenarioOf(probe, quantity),
  }));
  return {
    subjects,
    scenarios,
    ofKind: (kind) => subjects.filter(({ spec }) => spec.kind === kind) as never,
    scenario: (_, name) => scenarios.find(({ spec }) => spec.name === name) as (typeof scenarios)[number],
  };
}

export type FunctionScenario = ScenarioSpec & Pick<Variant, 'quantity'>;

export function scenarioName({ hash }: Probe, quantity?: Variant['quantity']): string {
  return quantity ? `${functionLabName(hash)}-${quantity}` : functionLabName(hash);
}

const QUANTITIES = {
  item: { question: 'How long does an item take?', operations: 'items' },
  'start-up': { question: 'How long do the threads take to start?', operations: 'start-ups' },
  stall: { question: 'How long is the event loop blocked?', operations: 'stalls' },
};

function subjectOf(name: Method): CallSpec {
  const unused = { restrictions: [], sources: [], layout: {}, freeRunning: [], sizeWords: () => 0 };
  return { kind: 'call', name, family: 'map', progress: 'blocking', backends: ['js'], ...DESCRIPTORS[name], ...unused };
}

function scenarioOf(probe: Probe, quantity: Variant['quantity']): FunctionScenario {
  return {
    name: scenarioName(probe, quantity),
    quantity,
    kind: 'call',
    title: 'Your function',
    ...QUANTITIES[quantity ?? 'item'],
    metric: { name: 'time', unit: 'ns', better: 'lower' },
    value: 'operations-over-time',
    instances: 1,
    params: {
      threads: { default: 1, what: 'threads that call the function' },
      chunk: { default: 0, what: 'items per message; 0: automatic' },
      items: { default: probe.measuredItems, what: 'items per pass' },
    },
    roles: ({ threads }) => Array<string>(threads).fill('caller'),
    selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
    refuses: () => null,
    sizeWords: () => 0,
    init: () => {},
    violations: ([{ errors }]) =>
      errors > 0 ? [`${errors} of ${probe.measuredItems} results differ from those of the first loop.`] : [],
  };
}
