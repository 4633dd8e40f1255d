/** `lab ./file.js`: the lab whose rows are the `{ setup, threads }` exports of a user's files. */
import type { FunctionShape } from '../../adapter/shape.ts';
import { listed } from '../../io/counted.ts';
import type { FoundScenario } from '../../kernel/registry.ts';
import type { TableSpec } from '../conclude/overview.ts';
import { RATE } from '../conclude/quantities.ts';
import { ascending, atThreads, MAX_THREADS } from '../plan/thread-counts.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import { emptyFunctionFor, emptyFunctionWarnings } from './empty-function.ts';
import { distinctFunctions, type Functions, functionName, functionRate } from './function-rates.ts';
import { emptySubject, type ScenarioRow, scenarioAt, scenarioSubject } from './subjects.ts';

const SECTION = 'calls';
const SCENARIO = { kind: 'call', scenario: 'repeat' } as const;

const BY_THREADS = { section: SECTION, sweeps: 'threads' } as const;

export async function scenarioLab(rows: readonly ScenarioRow[]): Promise<LabSpec> {
  const functions: Functions = new Map(rows.map(({ name, shape }) => [name, shape.functions]));
  const controls = new Set(rows.flatMap(({ shape }) => shape.functions.map(emptyFunctionFor)));
  const subjects = await Promise.all([...rows.map(scenarioSubject), ...[...controls].map(emptySubject)]);
  const minThreads = rows.map(({ shape }) => shape.threads);
  const question = 'How many calls per second do the threads make?';
  const calls: SectionSpec = {
    ...SCENARIO,
    id: SECTION,
    title: 'Calls of all threads together',
    question,
    setup: 'Each thread calls its function in a tight loop. The results are not checked.',
    subjects: ({ name }) => functions.has(name),
    sweep: ({ threads }) => atThreads(...threads),
    x: 'threads',
    views: ['curves'],
  };
  const overhead: SectionSpec = {
    ...SCENARIO,
    id: 'overhead',
    title: 'The loop alone',
    question: 'How much of each call’s time is the loop around it?',
    setup: 'One thread calls an empty function in the same loop.',
    subjects: (subject) => subject.control === true && subjects.some(({ spec }) => spec === subject),
    sweep: () => atThreads(1),
  };
  return {
    name: 'own-scenarios',
    title: listed([...new Set(rows.map(({ file }) => file.name))]),
    question,
    threads: (cpus, range) => ascending([...(range?.curve ?? [1, cpus]), ...minThreads]),
    maxThreads: MAX_THREADS,
    own: { subjects, scenarios: [await repeatScenario(functions)] },
    experiment: { added: [...functions.keys()], named: [] },
    warnings: (cells) => emptyFunctionWarnings(functions, cells),
    overview: {
      tables: [...functionTables(functions), { ...BY_THREADS, name: calls.title, quantity: RATE }],
      findings: [],
    },
    sections: [calls, overhead],
  };
}

async function repeatScenario(functions: Functions): Promise<FoundScenario> {
  const { path, spec } = await scenarioAt('repeat.ts');
  const refuses: typeof spec.refuses = ({ name }, { threads }) => {
    const needed = functions.get(name)?.length ?? 1;
    return threads < needed ? `it needs a thread for each of its ${needed} functions` : null;
  };
  return { path, spec: { ...spec, refuses } };
}

/** Returns a table for each function of the rows that have several. The last function leads, as it has the most threads. */
function functionTables(functions: Functions): TableSpec[] {
  const mixed = [...functions]
    .map(([subject, threads]) => ({ subject, shapes: distinctFunctions(threads) }))
    .filter(({ shapes }) => shapes.length > 1);
  // Functions correspond by name if all rows have the same names, and otherwise by position.
  const names = new Set(mixed.flatMap(({ shapes }) => shapes.map(functionName)));
  const isByName = mixed.every(
    ({ shapes }) => shapes.length === names.size && new Set(shapes.map(functionName)).size === names.size,
  );
  const entries = mixed.flatMap(({ subject, shapes }) =>
    shapes.map((shape, at) => ({ subject, shape, key: isByName ? functionName(shape) : at })),
  );
  const tables = [...Map.groupBy(entries, ({ key }) => key).values()].map((alike, at): TableSpec => {
    const chosen = new Map<string, FunctionShape>(alike.map(({ subject, shape }) => [subject, shape]));
    const named = [...chosen.values()].filter((shape) => shape.name !== '');
    const titles = new Set((named.length > 0 ? named : [...chosen.values()]).map(functionName));
    const name = `Calls of ${[...titles].join(' or ')}`;
    return { ...BY_THREADS, name, quantity: functionRate(functions, chosen, `rate-of-function-${at}`) };
  });
  return tables.toReversed();
}
