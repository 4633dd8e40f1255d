/** The lab that compares a user's own objects with each other, with built-in algorithms and with the library's object. */

import type { AnySubject } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import type { Warning } from '../../results/format/schema.ts';
import type { MeasuredKind, MethodName } from '../../user-modules/adapter.ts';
import { allowsTwoInstances, type FoundAdapter, findAsyncMethods, refusal } from '../../user-modules/inspect.ts';
import { CPUS_BUSY } from '../conclude/counts.ts';
import { starvationFinding } from '../conclude/longest-wait.ts';
import type { TableSpec } from '../conclude/overview.ts';
import { WAITS_LOOP } from '../plan/timed-waits.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import { isAdapter, isObject } from '../subject-predicates.ts';
import { type Calls, isAsync, type Situation, STRATEGIES, situationsOf } from './situations.ts';
import { baselinesOf, COUNTERPARTS, scenarioAt, userSubject } from './subjects.ts';

type Row = FoundSubject & Calls;

/** Every built-in ring has these. */
const RING_METHODS: readonly MethodName[] = ['tryPush', 'tryPop', 'pushMany', 'popMany'];

/** The files in bench/adapters with the benchmark loops that await each kind's methods. */
const ASYNC_LOOPS = {
  lock: ['lock-async.ts', 'lock-waits-async.ts'],
  rwlock: ['rwlock-async.ts', 'rwlock-waits-async.ts'],
  barrier: ['barrier-async.ts'],
  ring: ['ring-async.ts', 'ping-pong-async.ts'],
  counter: [],
} as const;

/** The blocking loops that only these labs have. */
const OWN_LOOPS: Readonly<Partial<Record<MeasuredKind, readonly string[]>>> = {
  rwlock: ['rwlock-waits.ts'],
  queue: ['ping-pong-blocking.ts'],
};

interface Rows {
  readonly added: readonly Row[];
  /** For each added row, the library's objects that are called in the same way. Its direct counterpart comes first. */
  readonly objects: readonly (readonly Row[])[];
  readonly builtIn: readonly Row[];
}

/**
 * @param lab - the lab of the objects' kind, which gives the thread counts.
 * @param builtIn - the algorithms and objects of that kind.
 * @param named - those that `--subjects` adds. `null`: a few strategies.
 * @throws ContractError
 */
export async function adapterLab(
  lab: LabSpec,
  files: readonly FoundAdapter<MeasuredKind>[],
  builtIn: readonly FoundSubject[],
  named: readonly string[] | null,
): Promise<LabSpec> {
  const { kind } = files[0].shape;
  const added = await Promise.all(files.map(addedRow));
  const objects = await Promise.all(added.map((row, at) => objectRows(files[at], row)));
  const names = files.map(({ name }) => name);
  const rowsNamed = (wanted: readonly string[]): Row[] =>
    builtIn.filter(({ spec }) => wanted.includes(spec.name) && !names.includes(spec.name)).map(builtInRow);
  const chosen = rowsNamed(named ?? []);
  // The strategies block, so they say nothing about async methods.
  const strategies = named !== null || added.every(isAsync) ? [] : rowsNamed(Object.keys(STRATEGIES[kind]));

  const situations = situationsOf(kind, added);
  const rows = situations.map((situation, at) => {
    const hasStrategies = at === 0 || situation.hasStrategies;
    return rowsIn(situation, { added, objects, builtIn: hasStrategies ? [...chosen, ...strategies] : chosen });
  });
  const subjects = distinct(rows.flat());
  const detailOf = (subject: AnySubject): string => {
    if (isAdapter(subject)) return 'yours';
    return isObject(subject) ? 'ours, uses WebAssembly' : (STRATEGIES[kind][subject.name] ?? '');
  };
  const tables = situations.map((situation) => ({ ...tableOf(situation), detailOf }));
  const reference = objects[0][0].spec.name;
  const findings = tables.flatMap((table, at) =>
    situations[at].costsTable ? starvationFinding(table, reference) : [],
  );
  const asyncLoops = added.some(isAsync) ? ASYNC_LOOPS[COUNTERPARTS[kind].kind] : [];
  const loops = [...asyncLoops, ...(OWN_LOOPS[kind] ?? [])];
  return {
    name: `own-${lab.name}`,
    title: listed([...names, reference]),
    question: `How fast ${names.length > 1 ? 'are' : 'is'} ${listed(names)}?`,
    threads: lab.threads,
    ...(lab.maxThreads && { maxThreads: lab.maxThreads }),
    own: { subjects, scenarios: await Promise.all(loops.map(scenarioAt)) },
    earlyWarnings: added.filter(({ isSingleton }) => isSingleton).map(noRoundTrip),
    experiment: { added: names, named: chosen.map(({ spec }) => spec.name) },
    overview: { tables, findings },
    sections: situations.map((situation, at) => sectionOf(situation, rows[at])),
  };
}

function tableOf({ id, title, count, costsTable }: Situation): TableSpec {
  if (costsTable) return costsTable;
  return { name: title, section: id, columns: [{}], count: count ? [count, CPUS_BUSY] : CPUS_BUSY };
}

async function addedRow(file: FoundAdapter<MeasuredKind>): Promise<Row> {
  const asyncMethods = await findAsyncMethods(file);
  const { kind, methods } = file.shape;
  const isSingleton = kind === 'queue' && !(await allowsTwoInstances(file));
  if (asyncMethods.length > 0 && COUNTERPARTS[kind].async === undefined)
    throw refusal(file.path, [
      `No lab measures a ${kind} whose methods return promises. Export it as a scenario instead.`,
    ]);
  return { ...(await userSubject(file, asyncMethods)), methods, asyncMethods, isSingleton };
}

function noRoundTrip({ spec: { name } }: Row): Warning {
  return {
    code: 'scenario/single-instance',
    severity: 'warn',
    message: `The round trip of ${name} is not measured, because two instances of it do not work independently.`,
    cure: 'Let each call of create() return a new queue, and keep the variables of open() inside that function.',
    evidence: { subject: name },
  };
}

async function objectRows({ shape }: FoundAdapter<MeasuredKind>, row: Row): Promise<Row[]> {
  const { methods, asyncMethods } = row;
  const baselines = await baselinesOf(shape, isAsync(row));
  return baselines.map((found) => ({ ...found, methods, asyncMethods }));
}

function builtInRow(found: FoundSubject): Row {
  return {
    ...found,
    methods: isObject(found.spec) ? [...RING_METHODS, 'push', 'pop'] : RING_METHODS,
    asyncMethods: [],
  };
}

function rowsIn({ scenarioFor }: Situation, { added, objects, builtIn }: Rows): Row[] {
  const counterparts = added.flatMap((row, at) => (scenarioFor(row) ? objects[at] : []));
  return distinct([...added, ...counterparts, ...builtIn].filter(scenarioFor));
}

function distinct(rows: readonly Row[]): Row[] {
  return [...Map.groupBy(rows, ({ spec }) => spec.name).values()].map(([first]) => first);
}

function sectionOf(situation: Situation, rows: readonly Row[]): SectionSpec {
  const { scenarioFor, waitsScenarioFor, isWantedBy, count, costsTable, hasStrategies, ...section } = situation;
  const secondLoop = waitsScenarioFor && { ...WAITS_LOOP, ...loopsOf(rows, waitsScenarioFor) };
  return {
    question: 'Which of these is fastest?',
    ...section,
    kind: rows[0].spec.kind,
    ...loopsOf(rows, scenarioFor),
    subjects: ({ name }) => rows.some(({ spec }) => spec.name === name),
    backends: { wasm: false },
    baseline: isObject,
    views: ['strategies'],
    workload: { over: isObject, ...(secondLoop && { secondLoop }) },
  };
}

function loopsOf(
  rows: readonly Row[],
  loopFor: Situation['scenarioFor'],
): Pick<SectionSpec, 'scenario' | 'scenarioFor'> {
  const scenarios = new Map(rows.map((row) => [row.spec.name, loopFor(row)]));
  // An async scenario has the fewest parameters, and `--param` may set only those that every row takes.
  const scenario = loopFor(rows.find(isAsync) ?? rows[0]) as string;
  return { scenario, scenarioFor: ({ name }) => scenarios.get(name) ?? scenario };
}
