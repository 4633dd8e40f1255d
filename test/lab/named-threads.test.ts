/** What the planner makes of named rows and thread counts, on a machine with 32 CPUs. */
import { expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { withOwn } from '../../src/lab/plan/own-registry.ts';
import { type Choice, type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { ascending } from '../../src/lab/plan/thread-counts.ts';
import { omissionsOf } from '../../src/lab/workload/omissions.ts';
import { subjectsOf } from '../../src/lab/workload/parameters.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { threadsOf } from '../../src/results/values/case-roles.ts';
import { registry } from '../labs/invented-runs.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { experiment } from './invented-experiments.ts';

const labs = await findLabs();
const topology = syntheticTopology({ packages: 2, coresPerL3: 16 });
const QUICK: Choice = {
  effort: 'quick',
  subjects: null,
  threads: null,
  backends: ['js', 'wasm'],
  pin: 'cores',
  capacitySlots: 1024,
};

function planned(name: string, flags: Partial<Choice>) {
  const declared = labs.get(name)!;
  const choice = { ...QUICK, ...flags };
  const plan = planRun(declared, registry, topology, choice);
  const omissions = omissionsOf({ declared, registry: withOwn(declared, registry), choice, workload: undefined, plan });
  return { ...plan, omissions };
}

function countsOf(cells: readonly PlannedCell[], row: string): number[] {
  return ascending(cells.filter(({ subject }) => subject.spec.name === row).map(threadsOf));
}

/** In the other labs, some workloads have a fixed number of threads. */
const WITHOUT_GAPS = ['barriers', 'counters', 'delegation', 'false-sharing', 'rwlocks', 'structures'];

test.for([...labs.values()])('$name measures each row with each count, or says that it does not', (lab) => {
  const all = lab.sections.flatMap((section) => subjectsOf(section, withOwn(lab, registry)));
  const subjects = [...new Set(all.map(({ name }) => name))];
  const threads = [3, 6, 12];
  const { cells, omissions } = planned(lab.name, { subjects, threads });
  const gaps = subjects.flatMap((row) => {
    const missing = threads.filter((count) => !countsOf(cells, row).includes(count));
    return missing.length === 0 ? [] : `${row} with --threads ${missing}`;
  });
  expect(omissions.map(({ what }) => what)).toEqual(expect.arrayContaining(gaps));
  if (WITHOUT_GAPS.includes(lab.name)) expect(gaps).toEqual([]);
});

test.for([
  ['rwlocks', 'rw-distributed,rw-ticket', 'lock-threads'],
  ['counters', 'fetch-add,striped', 'adding'],
  ['counters', 'counter(threads),counter()', 'read-heavy-by-threads'],
  ['locks', 'mutex(),tas', 'threads'],
  ['barriers', 'barrier(),tournament', 'scaling'],
  ['speedup', 'guided,static-split', 'picture'],
])('%s compares %s on one workload, also when oversubscribed', ([lab, rows, id]) => {
  const [subjects, threads] = [rows.split(','), [2, 5, 16, 40, 48]];
  for (const effort of ['quick', 'default'] as const) {
    const { sections, omissions } = planned(lab, { subjects, threads, effort });
    const cells = sections.find(({ spec }) => spec.id === id)?.cells ?? [];
    expect(subjects.map((row) => countsOf(cells, row))).toEqual([threads, threads]);
    const workloads = cells.map(({ subject, params }) =>
      JSON.stringify([subject.spec.name, { ...params, threads: 0 }]),
    );
    expect(new Set(workloads).size).toBe(subjects.length);
    expect(omissions).toEqual([]);
  }
});

test.for([
  ['counters', 'striped'],
  ['locks', 'ticket'],
  ['barriers', 'central'],
])('without named rows, a quick run of %s has every count', ([lab, row]) => {
  const threads = [2, 5, 16];
  expect(countsOf(planned(lab, { threads }).cells, row)).toEqual(expect.arrayContaining(threads));
});

test('a count that only one row cannot take is skipped for that row, with the scenario’s reason', () => {
  const { cells, omissions } = planned('ringbuf', { subjects: ['mpsc-vyukov', 'mpmc-vyukov'], threads: [2, 24] });
  expect(countsOf(cells, 'mpmc-vyukov')).toEqual([2, 24]);
  expect(omissions).toEqual([
    { what: 'mpsc-vyukov with --threads 24', reason: expect.stringContaining('16 producers') },
  ]);
});

test('a copy with a family of its own has the sections of a plain copy', () => {
  const original = registry.ofKind('ring').find(({ spec }) => spec.name === 'spsc-cached')!;
  const sectionsWith = (family: string): string[] => {
    const lab = labs.get('ringbuf')!;
    const copy = { ...original, spec: { ...original.spec, name: 'copy', family } };
    const own = { scenarios: [], ...lab.own, subjects: [copy] };
    const plan = planRun({ ...lab, own }, registry, topology, { ...QUICK, subjects: ['copy'], mine: ['copy'] });
    return plan.sections.map(({ spec }) => spec.id);
  };
  expect(sectionsWith('thesis')).toEqual(sectionsWith(original.spec.family));
});

test('the screen shows every named count, and a winner that changes at one of them', async () => {
  const command = 'locks --section choosing --subjects tas,mcs --threads 2,3,4';
  const { overview, cells } = await experiment(command.split(' '), (name, { threads }) => {
    if (name === 'mcs') return 4000;
    return threads === 2 ? 2000 : 12_000;
  });
  const shown = overview?.tables.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  expect(shown).toEqual(expect.arrayContaining(cells.map(({ id }) => id)));
  const winners = screenFindings(overview).map(({ figure }) => cells.find(({ id }) => id === figure.cells[0]));
  expect(winners).toContainEqual(expect.objectContaining({ subject: 'tas', threads: 2 }));
});
