/** The tables of the labs barriers, counters and speedup. */
import { describe, expect, test } from 'vitest';
import { findLab } from '../../src/lab/find.ts';
import { type Choice, planRun } from '../../src/lab/plan/plan.ts';
import { withWorkload } from '../../src/lab/workload/workload-lab.ts';
import { scoreboardOf } from '../../src/report/scoreboard/scoreboard.ts';
import type { LabResult, OverviewTable } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { registry } from './invented-runs.ts';
import { type InventedMachine, inventedScreen } from './invented-screens.ts';
import { concludedAgain } from './outcomes.ts';

const EIGHT_CPUS = { coresPerL3: 8 };
const SIMULATED = { backends: ['wasm'], isSimulated: true } as const;

const RUNS = {
  'two CPUs': { shape: {} },
  'eight CPUs': { shape: EIGHT_CPUS },
  'a simulation': { shape: EIGHT_CPUS, choice: SIMULATED },
  'a quick run': { shape: {}, choice: { effort: 'quick' } },
} satisfies Record<string, InventedMachine>;

function tablesOf(lab: string, machine: InventedMachine): readonly OverviewTable[] {
  const withRequest = (record: LabResult): LabResult => ({
    ...record,
    config: { ...record.config, effort: machine.choice?.effort ?? 'default' },
  });
  return inventedScreen(lab, machine, () => 1000, withRequest).record.overview!.tables;
}

/** Counts have no unit. */
function speedsIn(tables: readonly OverviewTable[]): string[] {
  return tables.flatMap(({ rows }) =>
    rows.flatMap(({ cells, values }) => cells.flatMap((id, at) => (id && /[sx]$/.test(values[at]) ? id : []))),
  );
}

describe.for([
  ['barriers', 5, 6],
  ['counters', 7, 5],
  ['speedup', 4, 6],
] as const)('%s', ([lab, strategies, workloads]) => {
  test.for(Object.entries(RUNS))('shows no case twice with %s', ([name, machine]) => {
    const tables = tablesOf(lab, machine);
    const ids = speedsIn(tables);
    expect(ids.filter((id, at) => ids.indexOf(id) < at)).toEqual([]);
    expect(tables.flatMap(({ notes }) => notes).join()).not.toContain('short of');
    if (name === 'two CPUs') {
      expect(tables[0].rows).toHaveLength(strategies);
      expect(speedsIn(tables.slice(0, 1))).toHaveLength(strategies * workloads);
    }
  });
});

test.for([
  ['barriers', ['How to wait in a tight loop', 'Algorithms in a tight loop', 'From JavaScript']],
  ['counters', ['Additions, by threads', 'From JavaScript, by threads', 'With 99 % reads']],
  ['speedup', ['Speedup', 'Speedup by length of a unit']],
] as const)('an older run of %s keeps its tables', ([lab, titles]) => {
  expect(concludedAgain(recordedRun(lab)).overview?.tables.map(({ title }) => title)).toEqual(titles);
});

test('the shaded table of speedup shows speedups, as the terminal does', () => {
  const machine = { shape: {}, sections: ['picture', 'unit-length'] };
  const { record } = inventedScreen('speedup', machine, (subject) => (subject === 'sequential' ? 2000 : 1000));
  const [{ rows }] = scoreboardOf(record, summarize(record))!.tables;
  expect(new Set(rows.flatMap(({ scores }) => scores.map(({ text }) => text)))).toEqual(new Set(['2.0x']));
});

test.for([
  [950, true],
  [1000, false],
] as const)(
  'a speedup of 2000 over %i ns on units of one length is called more than two CPUs allow: %s',
  ([ns, isCalled]) => {
    const machine = { shape: {}, sections: ['picture', 'unit-length'] };
    const { record } = inventedScreen('speedup', machine, (subject, { params, threads }) => {
      if (threads === 1) return 2000;
      return subject === 'guided' && params.unitNs === 10 ? ns : 1000;
    });
    expect(record.overview!.tables[0].notes.join().includes('For guided, 2 threads allow at most 2x')).toBe(isCalled);
  },
);

test('a simulated table of counters says that its fetch-add is not V8’s', () => {
  const simulated = (record: LabResult): LabResult => ({
    ...record,
    cells: record.cells.map((cell) => ({ ...cell, simulated: true })),
  });
  const notesOf = (change?: typeof simulated) =>
    inventedScreen('counters', RUNS['a simulation'], () => 1000, change).record.overview!.tables[0].notes.join();
  expect(notesOf(simulated)).toContain('is one instruction');
  expect(notesOf()).not.toContain('is one instruction');
});

const CHOICE: Choice = {
  effort: 'default',
  subjects: null,
  backends: ['js', 'wasm'],
  threads: null,
  pin: 'cores',
  capacitySlots: 1024,
};

async function plannedCases(name: string, choice: Choice, sections?: string[], values = new Map<string, number[]>()) {
  const declared = await findLab(name);
  const lab = sections ? withWorkload(declared, registry, { sections, values }, choice) : declared;
  return planRun(lab, registry, syntheticTopology({}), choice).cells;
}

test('--param workNs keeps the barrier that sleeps at once', async () => {
  const cases = await plannedCases('barriers', CHOICE, ['own-cpu'], new Map([['workNs', [0, 5000]]]));
  const atOnce = cases.filter(({ backend, params }) => backend === 'js' && params.spins === 0);
  expect(atOnce.map(({ params }) => params.workNs)).toEqual([0, 5000]);
});

test('a simulation has short phases only on request', async () => {
  const hasShortPhases = async (sections?: string[]) =>
    (await plannedCases('barriers', { ...CHOICE, ...SIMULATED }, sections)).some(
      ({ params }) => params.workNs === 2000,
    );
  expect([await hasShortPhases(), await hasShortPhases(['short-phases'])]).toEqual([false, true]);
});
