/** The programs of a user's scenarios: one for each combination of the thread counts and parameters that a lab runs. */
import { types } from 'node:util';
import { type Kinds, kindsOf, partsOf, restoreKinds } from '../../user-modules/copies.ts';
import {
  MAX_SCENARIO_THREADS,
  type MainScenario,
  type SetupOptions,
  scenarioNamed,
  type Scenario as UserScenario,
} from '../../user-modules/scenario.ts';
import type { ScenarioShape } from '../../user-modules/shape.ts';
import { copyFaultIn } from './copy-fault.ts';
import { bodies, type ModuleProgram } from './module-program.ts';
import { ObjectOpener } from './open-objects.ts';
import { threadName } from './programs/program.ts';
import { running } from './running.ts';
import type { Scenario, Self } from './scenario.ts';

const RETURNS_GENERATOR =
  'has a function that returns a generator, whose code never runs. Consume it in the call: () => [...iterate()].';

export function scenarioPrograms(shapes: readonly ScenarioShape[]): ModuleProgram[] {
  return shapes.flatMap((shape) => {
    const values = valuesOf(shape, shapes);
    let points = [{} as SetupOptions];
    for (const [name, list] of values)
      points = points.flatMap((point) => list.map((one) => ({ ...point, [name]: one })));
    const swept = [...values].flatMap(([name, list]) => (list.length > 1 ? name : []));
    return points.map((point) => {
      const name = [shape.name, ...swept.map((key) => `${key}=${point[key]}`)].join(' ');
      return { ...programOf(shape, point), name };
    });
  });
}

/** As in a lab, a scenario that lacks a parameter takes the values of the others, since it may share their `setup`. */
function valuesOf({ params, options, threads }: ScenarioShape, all: readonly ScenarioShape[]): Map<string, number[]> {
  const listOf = (name: string): number[] => [...new Set(params[name] ?? all.flatMap((one) => one.params[name] ?? []))];
  const counts = (params.threads ?? [2]).map((count) => Math.min(Math.max(count, threads), MAX_SCENARIO_THREADS));
  return new Map(options.map((name) => [name, listOf(name)])).set('threads', [...new Set(counts)]);
}

/** @param inTurn - each thread begins when the one before it has returned. */
export function programOf(shape: ScenarioShape, point: SetupOptions, inTurn: boolean = false): ModuleProgram {
  const { name, helpers, allowsPendingWaits } = shape;
  const unusedHelpers = new Set(helpers);
  const own = <T>({ library }: Self): T => {
    const exported = scenarioNamed(library, name);
    for (const helper of unusedHelpers) onRead(exported, helper.key, () => unusedHelpers.delete(helper));
    return exported as T;
  };
  const found = { omissions: new Set<string>(), copyFaults: new Set<string>() };
  const isMain = shape.threads === 0;
  const scenario = { ...(isMain ? ofMain(own) : ofThreads(shape, point, own, inTurn, found)), allowsPendingWaits };
  return { name, isQuick: true, scenario, unusedHelpers, ...found, ...(!isMain && { row: { shape, point } }) };
}

/** A property that cannot be observed, as in a frozen object, counts as read. */
function onRead(object: object, key: string, listener: () => void): void {
  const descriptor = Object.getOwnPropertyDescriptor(object, key);
  if (descriptor?.get) return;
  const get = (): unknown => {
    listener();
    return descriptor?.value;
  };
  const set = (value: unknown): unknown => Object.defineProperty(object, key, { value, writable: true });
  if (!Reflect.defineProperty(object, key, { get, set })) listener();
}

function ofMain(own: (self: Self) => MainScenario): Scenario {
  return { setup() {}, threads: { main: (_, self) => own(self).main() }, isProcess: true };
}

function ofThreads(
  shape: ScenarioShape,
  point: SetupOptions,
  own: (self: Self) => UserScenario,
  inTurn: boolean,
  { omissions, copyFaults }: Record<'omissions' | 'copyFaults', Set<string>>,
): Scenario {
  const { threads } = point;
  const opener = new ObjectOpener();
  let isCopyFaithful = false; // `setup` is deterministic, so one run decides
  return {
    setup(self) {
      const shared = opener.register(shape.options.length > 0 ? own(self).setup({ ...point }) : own(self).setup());
      const fault = isCopyFaithful ? undefined : copyFaultIn(shared);
      if (fault) {
        copyFaults.add(fault);
        running().giveUp(`has data that cannot be copied: ${fault}`);
      }
      isCopyFaithful = true;
      return { shared, kinds: kindsOf(partsOf(shared)) };
    },
    prepare(sent) {
      const { shared, kinds } = sent as { shared: unknown; kinds: Kinds };
      const opened = opener.open(shared);
      restoreKinds(kinds);
      return opened;
    },
    threads: bodies(threads, (thread, shared, self) => {
      if (inTurn && thread > 0) self.untilDone(threadName(thread - 1));
      const result = own(self).threads[Math.min(thread, shape.threads - 1)](shared, thread);
      // An `after` gets the results, and may consume them.
      if (types.isGeneratorObject(result) && !shape.hasAfter) omissions.add(RETURNS_GENERATOR);
      return result;
    }),
    last: (shared, self) =>
      own(self).after?.(
        shared,
        Array.from({ length: threads }, (_, thread) => self.noteOf(threadName(thread))),
      ),
  };
}
