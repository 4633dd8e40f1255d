import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { chartsOf } from '../../src/compare/collect/charts.ts';
import { Collection } from '../../src/compare/collect/collection.ts';
import { compareMachines, machineSections } from '../../src/compare/machines/compare-machines.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import { casesOf } from '../../src/compare/shared/cases/cases.ts';
import { matchMachines } from '../../src/compare/shared/cases/match-cells.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { Effort, LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { invent, recordOf } from '../labs/invented-runs.ts';
import { withoutLibraries } from './page-text.ts';
import { sideOf } from './series.ts';

const MACHINES = { 4: { coresPerL3: 4 }, 88: { packages: 2, coresPerL3: 22, threadsPerCore: 2 } };
const labs = await findLabs();
let runsMade = 0;

function runOf(which: string | LabSpec, cpus: 4 | 88, effort: Effort = 'quick', fastest = ''): LabResult {
  const lab = typeof which === 'string' ? (labs.get(which) as LabSpec) : which;
  const invented = invent(lab, MACHINES[cpus], effort);
  const record = recordOf(invented, ({ subject }) => ({ ns: subject.spec.name === fastest ? 1000 : 10_000 }));
  return {
    ...record,
    runId: `run-${runsMade++}`,
    lab: { ...record.lab, name: lab.name },
    config: { ...record.config, cpus },
    machine: { ...record.machine, id: `${cpus}`, label: `cpus-${cpus}` },
  };
}

const sidesOf = (...records: LabResult[]) => records.map((record) => sideOf([record]));
/** The labs with only their sections that oversubscribe, each from the default preset on, and planned as without a curve. */
const crowding = [...labs.values()].flatMap((lab): LabSpec[] => {
  const sections = lab.sections.flatMap(({ withCurve: _, ...section }) =>
    section.crowds ? [{ ...section, effort: 'default' as const }] : [],
  );
  return sections.length > 0 ? [{ ...lab, sections }] : [];
});
const counters = crowding.find(({ name }) => name === 'counters') as LabSpec;

test.for(crowding)('$name: what a large machine oversubscribes has the same key on a small one', (lab) => {
  const [small, large] = [runOf(lab, 4, 'default'), runOf(lab, 88, 'default')];
  for (const cases of [small, large].map(casesOf)) expect(new Set(cases.map(({ key }) => key)).size).toBe(cases.length);
  const keys = new Set(casesOf(small).map(({ key }) => key));
  const crowded = casesOf(large).filter(({ role }) => role === 'oversubscribed');
  expect(crowded.length).toBeGreaterThan(0);
  expect(crowded.map(({ key }) => key).filter((key) => !keys.has(key))).toEqual([]);
  const alone = matchMachines(sidesOf(large, small)).filter(({ occurrences }) => occurrences[1].length === 0);
  expect(alone.filter(({ key }) => crowded.some((one) => one.key === key))).toEqual([]);
});

test('oversubscribed locks compare in either order, with what each side used', () => {
  const [small, large] = [runOf('locks', 4), runOf('locks', 88)];
  const setups = ['16 threads on 4 CPUs, pinned', '8 threads on 2 CPUs, pinned (0,1)'];
  for (const [sides, expected] of [
    [sidesOf(small, large), setups],
    [sidesOf(large, small), setups.toReversed()],
  ] as const) {
    const { tables, notes } = compareMachines(sides);
    const table = tables.find(({ section, quantity }) => section === 'crowded' && quantity === 'cost');
    expect(table?.title).toBe('Oversubscribed');
    expect(table?.rows[0].sides.map((side) => side?.setup)).toEqual(expected);
    expect(notes).toContain(`“Oversubscribed”: ${expected.join(' against ')}.`);
  }
});

test("a case on two CPUs is a row of its curve's section", () => {
  const [small, large] = [runOf(counters, 4, 'default'), runOf(counters, 88, 'default')];
  for (const sides of [sidesOf(small, large), sidesOf(large, small)]) {
    const [adding, ...others] = machineSections(sides, compareMachines(sides));
    expect(others.map(({ section }) => section.id)).not.toContain('adding-crowded');
    expect(adding.rows.map(({ result }) => result.label)).toContain('fetch-add (oversubscribed)');
  }
  const twins = compareMachines(sidesOf(large, runOf(counters, 88, 'default')));
  expect(twins.tables.map(({ title }) => title)).toContainEqual(expect.stringMatching(/oversubscribed on 2 CPUs$/));
});

test('collect has one row for the oversubscribed cases of both machines, and claims no thread per CPU', () => {
  const collection = new Collection();
  for (const run of ([88, 4] as const).flatMap((cpus) => [runOf('locks', cpus), runOf(counters, cpus, 'default')]))
    collection.add(run, { path: run.runId, file: run.runId, student: run.runId, isLoose: true });
  const charts = chartsOf(collection);
  for (const id of ['crowded', 'adding']) {
    const lines = charts.flatMap(({ section, lines }) => (section.id === id ? lines : []));
    const crowded = lines.filter(({ name }) => name.includes('oversubscribed: 8 to 16 threads on 2 to 4 CPUs'));
    expect(new Set(crowded.map(({ figures }) => figures.size))).toEqual(new Set([2]));
  }
  const texts = charts
    .filter(({ lab }) => lab === 'locks')
    .flatMap(({ section, lines }) => [section.title, ...lines.map(({ name }) => name)]);
  expect(texts.filter((text) => /one thread per CPU|, on 2 CPUs/i.test(text))).toEqual([]);
});

test.for(['locks', 'barriers', 'counters'])(
  '%s: "one thread per CPU" is not said of 32 threads on 88 CPUs',
  async (name) => {
    const [small, large] = [runOf(name, 4), runOf(name, 88)];
    expect(JSON.stringify(large.sections.map(({ title, question }) => [title, question]))).not.toMatch(
      /thread per CPU/,
    );
    const sides = sidesOf(small, large);
    const answer = await answerFor(sides);
    const { comparison } = answer;
    expect(withoutLibraries(renderComparison(answer))).not.toMatch(/one thread per CPU/i);
    expect(comparison.tables.flatMap(({ rows }) => rows.map(({ role }) => role))).toContain('one thread per CPU');
  },
);

test('"one thread per CPU" stays where all sides used all CPUs', () => {
  const { tables } = compareMachines(sidesOf(runOf('counters', 4, 'default'), runOf('counters', 88, 'default')));
  expect(tables.flatMap(({ rows }) => rows.map(({ label }) => label))).toContain('fetch-add (one thread per CPU)');
});

test('cases on a simulated network do not count in the mean speed of a machine', () => {
  const run = runOf('replication', 4);
  const cells = run.cells.map((cell) => {
    const slower = cell.trials.map((trial) => ({
      ...trial,
      ops: trial.ops / 2,
      ...(trial.value && { value: 2 * trial.value }),
    }));
    return cell.simulatedNetwork ? cell : { ...cell, trials: slower };
  });
  const sides = [sideOf([run]), sideOf([{ ...run, runId: 'slower', cells }])];
  const [{ speed, cases }] = compareMachines(sides).labs;
  expect(speed[1]).toBeCloseTo(0.5);
  expect(cases).toBe(cells.filter(({ simulatedNetwork }) => !simulatedNetwork).length);
});
