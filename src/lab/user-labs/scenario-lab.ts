/** `lab ./file.js`: the lab whose rows are the `{ setup, threads }` exports of a user's files. */

import type { AnySubject, Params } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import type { FoundScenario } from '../../kernel/registry.ts';
import { functionGroups, functionTitle, SCENARIO_LAB } from '../../results/values/function-views.ts';
import { startCreator } from '../../user-modules/creator.ts';
import { MAX_PORT_THREADS } from '../../user-modules/ports.ts';
import { CPUS_BUSY } from '../conclude/counts.ts';
import type { TableSpec } from '../conclude/overview.ts';
import { RATE } from '../conclude/quantities.ts';
import { allowForcedOptimization } from '../harness/final-tier.ts';
import { ascending, MAX_THREADS } from '../plan/thread-counts.ts';
import type { LabSpec, SectionSpec, SweepContext } from '../spec.ts';
import { pointsOf, sweptNames, type Values } from '../workload/values.ts';
import { emptyFunctionFor } from './empty-function.ts';
import { type AfterCheck, withFaults } from './row-faults.ts';
import { rowWarnings } from './row-warnings.ts';
import { emptySubject, type OpenedRow, openRow, type ScenarioRow, scenarioAt } from './subjects.ts';

const SECTION = 'calls';
const SCENARIO = { kind: 'call', scenario: 'repeat' } as const;

/** Returns the values of each parameter in any row. */
export function declaredValues(rows: readonly ScenarioRow[]): Values {
  const values = new Map<string, number[]>();
  for (const [name, list] of rows.flatMap(({ shape }) => Object.entries(shape.params)))
    values.set(name, ascending([...(values.get(name) ?? []), ...list]));
  return values;
}

/** @param overrides - the values of `--param` and `--threads`. */
export async function scenarioLab(
  found: readonly ScenarioRow[],
  declared: Values,
  overrides: Values,
  checkAfter: AfterCheck,
): Promise<LabSpec> {
  allowForcedOptimization();
  const values: Values = new Map([...declared, ...overrides]);
  // A row that lacks a parameter takes the others' values, since it may share their `setup`.
  const valuesFor = ({ shape }: ScenarioRow): Values =>
    new Map([...values, ...Object.entries(shape.params), ...overrides]);
  const emptyFunctions = new Set(found.flatMap(({ shape }) => shape.functions.map(emptyFunctionFor)));
  const rows: OpenedRow[] = [];
  for (const [{ prepared }, own] of Map.groupBy(found, ({ file }) => file)) {
    const create = await startCreator({ prepared, isScenario: true });
    for (const row of own) rows.push(await openRow(row, pointsOf(valuesFor(row))[0], create));
  }
  const controls = await Promise.all([...emptyFunctions].map(emptySubject));
  const rowOf = (subject: AnySubject): OpenedRow | undefined => rows.find(({ name }) => name === subject.name);

  const operations = rows.some(({ shape }) => shape.countsItems) ? 'items' : 'calls';
  const loop = await repeatScenario(rowOf, operations);
  const question = `How many ${operations} per second do the threads complete?`;
  const [x = 'threads', y] = sweptNames(values).sort((a, b) => Number(a === 'threads') - Number(b === 'threads'));
  const isSweep = x !== 'threads';
  const [first] = pointsOf(values);
  const sweep = ({ threads }: SweepContext, subject: AnySubject): Params[] => {
    const row = rowOf(subject) as OpenedRow;
    // A row runs on its own thread counts, and otherwise on those of the whole lab.
    const counts = overrides.get('threads') ?? row.shape.params.threads ?? threads;
    return pointsOf(new Map([['threads', counts], ...valuesFor(row)]).set('threads', counts));
  };
  const calls: SectionSpec = {
    ...SCENARIO,
    id: SECTION,
    title: functionTitle(operations, { name: null }),
    question,
    setup: 'Each thread calls its function in a tight loop.',
    subjects: (subject) => rowOf(subject) !== undefined,
    sweep,
    extraParams: [...values.keys()],
    x,
    ...(y !== undefined && { y }),
    ...(isSweep && { custom: { tunables: [], candidates: { over: [] } } }),
    views: ['curves'],
  };
  // Only the warning about dead code reads these cases.
  const overhead: SectionSpec = {
    ...SCENARIO,
    id: 'overhead',
    title: 'The loop alone',
    question: 'How much of each call’s time is the loop around it?',
    subjects: (subject) => controls.some(({ spec }) => spec === subject),
    sweep: () => [{ threads: 1 }],
  };
  const tables = functionGroups(rows.map(({ shape }) => shape.functions)).map(
    (group): TableSpec => ({
      name: functionTitle(operations, group),
      valuesAre: 'per second',
      section: SECTION,
      sweeps: x,
      ...(y !== undefined && { params: { [y]: first[y] } }),
      quantity: RATE,
      count: CPUS_BUSY,
    }),
  );
  const heading = rows.map(({ file }) => file.heading).find((own) => own?.title ?? own?.question);
  return {
    name: SCENARIO_LAB,
    ...(heading && { heading }),
    title: heading?.title ?? listed([...new Set(rows.map(({ file }) => file.name))]),
    question,
    threads: (cpus, range) => overrides.get('threads') ?? threadCounts(rows, range?.curve ?? [1, cpus], isSweep),
    maxThreads: MAX_THREADS,
    values,
    own: {
      subjects: [...rows.map((row) => withFaults(row, loop, checkAfter)), ...controls],
      scenarios: [loop],
    },
    experiment: { added: rows.map(({ name }) => name), named: [] },
    warnings: (cells, cpus = Number.POSITIVE_INFINITY) => rowWarnings(rows, cells, cpus),
    overview: { tables, findings: [] },
    sections: [calls, overhead],
  };
}

/** The counts that one row declares take none away from the others. */
function threadCounts(rows: readonly OpenedRow[], curve: readonly number[], isSweep: boolean): number[] {
  const declared = rows.flatMap(({ shape }) => shape.params.threads ?? []);
  // The rows of a sweep share a table, so they keep to the declared counts if they can.
  const fits = ({ shape, hasPorts }: OpenedRow): boolean =>
    isSweep && declared.some((count) => count >= shape.threads && !(hasPorts && count > MAX_PORT_THREADS));
  const others = rows.filter((row) => !row.shape.params.threads && !fits(row));
  return ascending([...declared, ...(others.length > 0 ? defaultThreads(others, curve, isSweep) : [])]);
}

/** A sweep of a parameter has one thread count: that of the functions, or with a single function that of the CPUs. */
function defaultThreads(rows: readonly OpenedRow[], curve: readonly number[], isSweep: boolean): number[] {
  const needed = rows.map(({ shape }) => shape.threads);
  if (rows.some(({ hasPorts }) => hasPorts)) return ascending(needed.map((count) => Math.max(count, MAX_PORT_THREADS)));
  if (!isSweep) return ascending([...curve, ...needed]);
  return [Math.max(...(needed.some((threads) => threads > 1) ? needed : curve))];
}

async function repeatScenario(
  rowOf: (subject: AnySubject) => OpenedRow | undefined,
  operations: string,
): Promise<FoundScenario> {
  const { path, spec } = await scenarioAt('repeat.ts');
  const refuses: typeof spec.refuses = (subject, { threads }) => {
    const row = rowOf(subject);
    if (row === undefined) return null;
    if (row.hasPorts && Math.max(threads, row.shape.threads) > MAX_PORT_THREADS)
      return 'its message ports connect only two threads';
    return threads < row.shape.threads ? `it needs a thread for each of its ${row.shape.threads} functions` : null;
  };
  return { path, spec: { ...spec, refuses, operations } };
}
