/** Each scenario's verification accepts a correct subject and rejects broken ones, with its default and its smallest parameters. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { AnySubject, Params, ThreadOutcome } from '../../../src/contract.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { KINDS } from '../../../src/kernel/kinds.ts';
import { countOutcomes, forbiddenSeen } from '../../../src/lab/measure/outcomes.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { type Example, type Fault, type Played, USUAL_CALLS } from './example.ts';
import locks from './locks.ts';
import rings from './rings.ts';
import signals from './signals.ts';
import structures from './structures.ts';
import { type Injection, type ScenarioModule, Trial } from './trial.ts';
import work from './work.ts';

const { running, subject } = vi.hoisted(() => {
  const running = { trial: undefined as unknown as Trial };
  const names = `lock unlock readLock readUnlock writeLock writeUnlock arriveAndWait add read readInto writeFrom push pop
    pushBottom popBottom steal get put remove execute serve tryPush tryPop pushMany popMany flush blockingPush blockingPop
    blockingPushMany blockingPopMany listen claim commit peek lengthBytes release passTurn
    advance awaitCount whenCount start take request settled calibrate callNested walk apply access finals work`;
  const forward =
    (name: string) =>
    (...args: unknown[]) =>
      running.trial.call(name, args);
  return { running, subject: Object.fromEntries(names.split(/\s+/).map((name) => [name, forward(name)])) };
});
vi.mock('../../../src/kernel/unbound.ts', () => subject);
vi.mock('../../../src/atomics/work.ts', () => ({ work: subject.work }));
vi.mock('../../../src/atomics/steps-for.ts', () => ({ stepsFor: (ns: number) => ns }));
vi.mock('../../../src/atomics/clock.ts', () => ({ nowNs: () => running.trial.nowNs() }));
vi.mock('../../../src/atomics/pause.ts', () => ({ pause: () => running.trial.pause() }));
vi.mock('../../../bench/adapters/subject.ts', () => ({
  objects: { last: subject, of: () => subject },
  ITEM_OFFSET: 0,
  isRefused: () => false,
  pushOnce: (item: number) => subject.blockingPush(null, 0, item),
  popOnce: subject.blockingPop,
  pushTo: (_ring: unknown, item: number) => subject.blockingPush(null, 0, item),
  popFrom: subject.blockingPop,
}));

const EXAMPLES: Example[] = [...locks, ...structures, ...rings, ...signals, ...work];

const UNVERIFIED = {
  'adapters/repeat': 'nothing is known about the results of a user’s function',
  'eventcount/interference': 'no thread waits, so no data is passed',
};

const BENCH = join(PROJECT, 'bench');
const load = (file: string): Promise<ScenarioModule> => import(pathToFileURL(join(BENCH, `${file}.ts`)).href);

test('every scenario has broken subjects', () => {
  const folders = Object.values(KINDS).map(({ scenarios }) => `${scenarios}/[!_]*.ts`);
  const files = globSync([...folders, 'bench/adapters/{*-async,repeat,rwlock-waits}.ts'], { cwd: PROJECT });
  const names = files.map((file) => file.replaceAll('\\', '/').slice('bench/'.length, -'.ts'.length));
  expect(new Set(names)).toEqual(new Set([...EXAMPLES.map(({ file }) => file), ...Object.keys(UNVERIFIED)]));
});

/** A fault is injected into each thread that calls its method, at each of its calls. */
function injectionsOf(fault: Fault, correct: Trial): Injection[] {
  return correct.calls.flatMap((calls, rank): Injection[] => {
    const made = calls.get(fault.method) ?? 0;
    if (made === 0 || rank !== (fault.rank ?? rank)) return [];
    if (fault.calls === 'all') return [{ fault, rank, call: 'all' }];
    const chosen = new Set((fault.calls ?? USUAL_CALLS).map((call) => Math.min(call, made)));
    return [...chosen].map((call) => ({ fault, rank, call }));
  });
}

const modules = new Map(await Promise.all(EXAMPLES.map(async ({ file }) => [file, await load(file)] as const)));

const cases = EXAMPLES.flatMap((example) => {
  const module = modules.get(example.file) as ScenarioModule;
  const defaults = Object.fromEntries(
    Object.entries(module.default.params).map(([name, spec]) => [name, spec.default]),
  );
  const all = [defaults, example.smallest, ...(example.variants ?? []).map((variant) => ({ ...defaults, ...variant }))];
  const distinct = new Map(all.map((params) => [JSON.stringify(params), params]));
  return [...distinct].map(([text, params]) => [`${example.file} ${text}`, example, module, params] as const);
});

// `rwlock-async` draws its reads with it.
const random = vi.spyOn(Math, 'random');
afterAll(() => random.mockRestore());

describe.for(cases)('%s', ([, example, module, params]: readonly [string, Example, ScenarioModule, Params]) => {
  const scenario = module.default;

  async function play(played: Played, injection?: Injection) {
    random.mockImplementation(createRandom(1).next);
    const trial = new Trial(module, played, params, injection);
    running.trial = trial;
    return { trial, threads: await trial.run() };
  }

  function violationsOf(threads: readonly ThreadOutcome[], trial?: Trial): string[] {
    const spec = trial?.subject ?? ({} as AnySubject);
    const outcomes = countOutcomes({ scenario: { spec: scenario }, subject: { spec }, params } as never, threads);
    return [
      ...scenario.violations(threads, params, spec),
      ...forbiddenSeen(outcomes),
      ...(trial?.stateViolations ?? []),
    ];
  }

  let correct: { trial?: Trial; threads: ThreadOutcome[] };
  beforeAll(async () => {
    if ('faults' in example) correct = await play(example);
    else {
      const roles = scenario.roles(params);
      const zeros = { ops: 0, errors: 0, failedTries: 0, sum: 0, items: 0, samples: new Int32Array() };
      correct = {
        threads: example.outcomes(params).map((some, rank) => ({ ...zeros, ...some, rank, role: roles[rank] })),
      };
    }
  });

  test('a correct subject passes', () => {
    expect(Object.keys(params).sort()).toEqual(Object.keys(scenario.params).sort());
    expect(scenario.refuses(correct.trial?.subject ?? ({} as AnySubject), params)).toBeNull();
    expect(violationsOf(correct.threads, correct.trial)).toEqual([]);
  });

  test('a result that is off by one fails', () => {
    const { threads, trial } = correct;
    const accepted = threads.flatMap((thread, rank) => {
      const fields = ['*', rank, thread.role].flatMap((key) => example.verified[key] ?? []);
      const changes = fields.flatMap((field) => {
        const deltas = example.eventCounts?.includes(field) || field === 'errors' ? [1] : [-1, 1];
        return deltas.map((delta) => ({ [field]: thread[field] + delta }));
      });
      const passes = (change: object) => violationsOf(threads.with(rank, { ...thread, ...change }), trial).length === 0;
      return changes.filter(passes).map((change) => ({ rank, ...change }));
    });
    expect(accepted).toEqual([]);
  });

  if (!('faults' in example)) return;

  const faults = example.faults.filter(({ when }) => when?.(params) ?? true);

  test('a subject with one wrong call fails', async () => {
    expect(faults).not.toEqual([]);
    const missed: string[] = [];
    for (const fault of faults) {
      const injections = injectionsOf(fault, correct.trial as Trial);
      if (injections.length === 0) missed.push(`${fault.method}() is never called`);
      for (const injection of injections) {
        const { threads, trial } = await play(example, injection);
        const isCounted = !fault.isError || threads.some(({ errors }) => errors > 0);
        if (isCounted && violationsOf(threads, trial).length > 0) continue;
        missed.push(`${fault.method}() ${fault.name} in call ${injection.call} of thread ${injection.rank}`);
      }
    }
    expect(missed).toEqual([]);
  });

  if (example.control === undefined) return;

  test('a subject that is wrong by design passes', async () => {
    const control: Played = { ...example, subject: (...args) => ({ ...example.subject(...args), ...example.control }) };
    for (const injection of faults.flatMap((fault) => injectionsOf(fault, correct.trial as Trial))) {
      const { threads, trial } = await play(control, injection);
      expect(violationsOf(threads, trial)).toEqual([]);
    }
  });
});
