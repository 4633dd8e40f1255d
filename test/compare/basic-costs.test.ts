/** Machines are compared first by their basic costs, in the suite's summary, `compare` and `collect` alike. */

import { describe, expect, test } from 'vitest';
import { findOutliers } from '../../src/compare/collect/outliers.ts';
import { summaryOf } from '../../src/compare/collect/summary.ts';
import { renderSummary } from '../../src/compare/collect/summary-page.ts';
import { markedName, outlierText } from '../../src/compare/collect/words.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { html } from '../../src/io/html/html.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { basicCell, basicCostsIn } from '../../src/results/values/basic-costs.ts';
import { recordedRun, recordedSide, withSteadyControl } from '../results/recorded-runs.ts';
import { collectionOf } from './class.ts';
import { caveatsOf } from './compare-sides.ts';
import { shownComparison } from './lab-screens.ts';
import { runOn, sideOf } from './series.ts';

const LABS = ['latency', 'locks', 'speedup', 'numa'];
const SUITE = recordedSide('laptop.simulated', new Set(LABS)).runs.map(({ record }) => record);

/** Returns the suite as that of a real machine. @param slowdowns - by algorithm. */
function machine(label: string, slowdowns: Record<string, number> = {}, edit = (cell: Cell) => cell): LabResult[] {
  return SUITE.map((run) => {
    const cells = run.cells.map(({ simulated, ...cell }) => {
      const factor = slowdowns[cell.subject] ?? 1;
      const trials = cell.trials.map((trial) => ({
        ...trial,
        durationNs: trial.durationNs * factor,
        ...(trial.value !== undefined && { value: trial.value * factor }),
      }));
      return edit({ ...cell, trials, subjectCodeHash: 'old', scenarioCodeHash: 'old' });
    });
    const topology = { ...run.machine.topology, source: 'sysfs' as const };
    const environment = { ...run.environment, otherLoadPct: 0, after: { ...run.environment.after, stealPct: 0 } };
    return {
      ...run,
      environment,
      runId: label + run.lab.name,
      machine: { ...run.machine, id: label, label, topology },
      cells,
    };
  });
}

async function compare(...machines: (readonly LabResult[])[]) {
  return shown(machines.map((runs) => sideOf(runs)));
}

async function shown(sides: readonly Side[]) {
  const { comparison, paragraphs, screen } = await shownComparison(sides);
  // The best strategies come before the sentence on speed.
  return { ...comparison, headline: paragraphs[0], screen: screen(200).join('\n') };
}

const usual = machine('a');
const slowAtomics = machine('b', { 'compare-exchange': 4 });

test('all three commands have the same five times', async () => {
  const times = basicCostsIn(slowAtomics).map(({ ns }) => expect.closeTo(ns, 1));
  expect(times).toHaveLength(5);
  const rows = (await compare(usual, slowAtomics)).keyRows.filter(({ kind }) => kind === 'basic');
  expect(rows.map(({ time }) => time?.ns[1])).toEqual(times);
  const summary = summaryOf(collectionOf([...usual, ...slowAtomics]));
  const { columns } = summary.groups[0];
  expect(columns.slice(0, -1).map((column) => column.times.get(summary.machines[1]))).toEqual(times);
  expect(html`${renderSummary(summary, new Map())}`.text).toMatch(/<circle[^>]*><title>b: 24\.\d ns/);
});

test('the load from memory is a local one, in any order of the cases', () => {
  const run = recordedRun('xeon-2s.suite', 'numa');
  for (const cells of [run.cells, run.cells.toReversed()])
    expect(basicCell('memory', { ...run, cells })?.id).toContain('/0@node0');
});

describe('the verdict', () => {
  test('names the cost that differs most', async () => {
    expect((await compare(usual, slowAtomics)).headline).toMatch(
      /^a is 4\.0x as fast as b at atomic operations \(assumed 95 % CI [^)]+\)\. The other basic costs differ less\.$/,
    );
  });

  test('names what each machine wins', async () => {
    expect((await compare(slowAtomics, machine('c', { 'pointer-chase': 9 }))).headline).toMatch(
      /^b is 9\.0x as fast as c at memory loads \(.*\), but c is 4\.0x as fast as b at atomic operations/,
    );
  });

  test('does not say that the other costs differ less on a machine that is slower throughout', async () => {
    const slowdowns = { 'compare-exchange': 3.02, 'cas-one-line': 3.01, park: 3, sequential: 3, 'pointer-chase': 3 };
    expect((await compare(usual, machine('c', slowdowns))).headline).not.toContain('differ less');
  });

  test('does not say so either if an unclear cost differs more than a named one', async () => {
    const { headline } = await compare(
      usual,
      machine('c', { 'compare-exchange': 4, 'cas-one-line': 2, 'shared-index': 1.4 }),
    );
    expect(headline).toMatch(/and 1\.4x as fast at computing on all CPUs \([^)]+\)\.$/);
  });

  test('names computing on one CPU if only that is clear', async () => {
    const { headline } = await compare(usual, machine('c', { 'compare-exchange': 4, sequential: 1.4 }));
    expect(headline).toContain('and 1.4x as fast at computing on one CPU');
  });

  test('never leads with wake-ups', async () => {
    expect((await compare(usual, machine('c', { park: 13 }))).headline).toMatch(
      /^No basic cost clearly differs except for wake-ups: .*\. a is 13x as fast as c at wake-ups/,
    );
    expect((await compare(usual, machine('c', { park: 13, 'compare-exchange': 4 }))).headline).toMatch(
      /^a is 4\.0x as fast as c at atomic operations.* 13x as fast as c at wake-ups/,
    );
  });

  test('has no winner if no difference is clear', async () => {
    expect((await compare(usual, machine('c', { 'compare-exchange': 1.3 }))).headline).toMatch(
      /^No basic cost clearly differs: at atomic operations, a is 1\.3x .* either may be faster/,
    );
  });

  test('does not rest on a constant of the simulation', async () => {
    const { headline, keyRows } = await compare(SUITE, slowAtomics);
    expect(keyRows.find(({ cost }) => cost === 'atomic')?.speed[0]?.estimate).toBeCloseTo(4);
    expect(headline).not.toContain('atomic');
  });

  test.each([[LABS], [['speedup']]])(
    'does not rest on a simulation’s computing on several CPUs, in %j',
    async (labs) => {
      const sides = [SUITE, machine('c', { sequential: 9, 'shared-index': 9 })];
      const { headline } = await compare(...sides.map((runs) => runs.filter(({ lab }) => labs.includes(lab.name))));
      expect(headline).not.toMatch(/\dx/);
    },
  );

  test.each([
    ['code', (cell: Cell) => ({ ...cell, scenarioCodeHash: 'new' })],
    ['parameters', (cell: Cell) => ({ ...cell, params: { ...cell.params, chained: 0 } })],
  ])('leaves out a row with different %s, which keeps its times and gets a mark', async (differs, edit) => {
    const other = machine('c', { 'compare-exchange': 4 }, (cell) => (cell.kind === 'operation' ? edit(cell) : cell));
    const comparison = await compare(usual, other);
    expect(comparison.headline).not.toContain('atomic');
    expect(comparison.screen).toMatch(
      /atomic operation \* +a compare-and-swap on a local cache line +6\.\d+ ns.* 24\.\d ns/,
    );
    expect(comparison.screen).toMatch(
      differs === 'code' ? 'different versions of this algorithm or benchmark.' : `different ${differs}.`,
    );
  });
});

describe('each lab has a row with times', () => {
  const locksIn = async (...machines: LabResult[][]) =>
    (await compare(...machines)).keyRows.find(({ lab }) => lab === 'locks');

  test('and no average stands beside them', async () => {
    const comparison = await compare(usual, slowAtomics);
    expect(comparison.keyRows.flatMap(({ kind, lab }) => (kind === 'lab' ? lab : []))).toEqual(LABS);
    expect(comparison.keyRows.filter(({ time }) => time === undefined)).toEqual([]);
  });

  test('of contended locks, even if only the uncontended ones ran the same code', async () => {
    const other = machine('c', {}, (cell) =>
      cell.scenario === 'contended' ? { ...cell, scenarioCodeHash: 'new' } : cell,
    );
    expect(await locksIn(usual, other)).toMatchObject({ differs: 'code', threads: [{ max: 16 }, { max: 16 }] });
  });

  test.each([0, 2])('if machine %i of three lacks it', async (position) => {
    const partial = machine('c').filter(({ lab }) => lab.name !== 'locks');
    const times = (await locksIn(...[usual, slowAtomics].toSpliced(position, 0, partial)))?.time?.ns;
    expect(times).toEqual([expect.any(Number), expect.any(Number)].toSpliced(position, 0, null));
  });
});

test('battery power, Rosetta and SMT are named', async () => {
  const [desktop, run] = ['desktop', 'laptop'].map((label) => runOn({ label, cpus: 2, contended: [2] }));
  const laptop: LabResult = {
    ...run,
    environment: { ...run.environment, power: 'battery', rosetta: true },
    machine: { ...run.machine, topology: { ...run.machine.topology, cores: 1 } },
  };
  const text = caveatsOf(await compare([desktop], [laptop])).join(' ');
  expect(text).toContain('laptop ran on battery power');
  expect(text).toContain('hardware threads per core is 1 for desktop, but 2 for laptop.');
  expect(text).toMatch(/architecture is .* for desktop, but .* under Rosetta for laptop\./);
  expect(summaryOf(collectionOf([desktop, laptop])).machines.map(markedName)).toEqual([
    'desktop',
    'laptop (battery, Rosetta)',
  ]);
});

function under(conditions: Partial<LabResult['environment']>, runs: readonly LabResult[]): LabResult[] {
  return runs.map((run) => ({ ...run, environment: { ...run.environment, ...conditions } }));
}

test('turbo and Low Power Mode get a notice, and vulnerabilities are only listed among the properties', async () => {
  const affected = (label: string, vulnerabilities: Record<string, string>): LabResult[] => {
    const run = runOn({ label, cpus: 2, contended: [2] });
    return [{ ...run, machine: { ...run.machine, cpu: { ...run.machine.cpu, vulnerabilities } } }];
  };
  const l1tf = 'Mitigation: PTE Inversion; VMX: vulnerable';
  const safe = under({ turbo: true }, affected('a', { l1tf, meltdown: 'Mitigation: PTI' }));
  const unsafe = under({ turbo: false, lowPowerMode: true }, affected('b', { l1tf, meltdown: 'Vulnerable' }));
  const comparison = await compare(safe, unsafe);
  const text = caveatsOf(comparison).join(' ');
  expect(text).toContain('Turbo mode is on for a, but off for b.');
  expect(text).toContain('b ran in Low Power Mode');
  expect(text).not.toMatch(/meltdown/);
  expect(comparison.facts).toContainEqual({ name: 'Unmitigated vulnerabilities', values: ['none', 'meltdown'] });
});

test('the screen says why four runs do not decide a 2x slowdown', async () => {
  const runsAt = (ns: number): LabResult[] =>
    [0, 1, 2, 3].map((run) => runOn({ label: 'a', cpus: 2, contended: [2], costNs: () => ns + run }));
  expect((await compare(runsAt(100), runsAt(200))).screen).toMatch(
    /\d results? (is|are) inconclusive because a verdict needs 5 runs of each version/,
  );
});

describe('one suite of each machine', () => {
  const slower = machine('c', { sequential: 1.2, 'shared-index': 1.2, 'compare-exchange': 1.2, 'cas-one-line': 2 });
  const clearRows = async (runs: readonly LabResult[]) =>
    (await compare(usual, runs)).keyRows.flatMap(({ kind, lab, speed }) =>
      (speed[0]?.low ?? 0) > 1 ? `${kind} ${lab}` : [],
    );

  test('decides 1.2x in computing, but neither 1.2x in atomic operations nor 2x in handoffs', async () => {
    expect(await clearRows(slower)).toEqual(['basic speedup', 'lab speedup', 'all-cpus speedup']);
    expect((await compare(usual, slower)).screen).toMatch(/1\.2x\?.*the confidence intervals assume/s);
  });

  test.each([{ otherLoadPct: 15 }, { otherLoadPct: null }, { power: 'battery' }, { lowPowerMode: true }])(
    'decides none of them with %j',
    async (conditions) => {
      expect(await clearRows(under(conditions, slower))).toEqual([]);
    },
  );
});

describe('the farthest handoff', () => {
  const server = recordedRun('xeon-2s.suite', 'latency');

  test('crosses the sockets, in any order of the cases', () => {
    for (const cells of [server.cells, server.cells.toReversed()])
      expect(basicCell('far-handoff', { ...server, cells })?.label).toContain('other package');
  });

  test.each([
    ['with SMT', recordedRun('laptop.suite', 'latency')],
    ['without SMT', recordedRun('latency')],
  ])('is the near one on a machine %s whose cores are equally far apart', async (_, small) => {
    const { keyRows } = await compare([small], [server]);
    const [near, far] = ['handoff', 'far-handoff'].map((id) => keyRows.find(({ cost }) => cost === id)!.time!.ns);
    expect(far[0]).toBe(near[0]);
    expect(far[1]).toBeGreaterThan(2 * near[1]!);
    const column = summaryOf(collectionOf([small, server])).groups[0].columns.find(
      ({ cost }) => cost === 'far-handoff',
    );
    expect(column?.times.size).toBe(2);
  });

  test('is unknown if the largest distance was not measured', () => {
    const sections = server.sections.filter(({ id }) => id !== 'distance');
    expect(basicCell('far-handoff', { ...server, sections })).toBeUndefined();
  });
});

describe('the outliers of a collection', () => {
  const throughout = (factor: number): Record<string, number> => ({
    'compare-exchange': factor,
    'cas-one-line': factor,
    park: factor,
  });
  function outliersAmong(slowdowns: readonly Record<string, number>[]): string[] {
    const runs = slowdowns.flatMap((own, at) => machine(`m${at}`, own)).filter(({ lab }) => lab.name === 'latency');
    return findOutliers(summaryOf(collectionOf(runs))).map(
      (outlier) => `${outlier.machine.name}: ${outlierText(outlier)}`,
    );
  }

  test('include a machine that is slower throughout, even if the others are widely spread', () => {
    expect(outliersAmong([0.6, 0.7, 1, 1.4, 2.5].map(throughout))).toEqual([
      expect.stringContaining('m4: slower throughout, with 2.5x the median time'),
    ]);
  });

  test('include a single basic cost, but not its usual variation, or another case', () => {
    expect(outliersAmong([{}, {}, { 'store-two-lines': 50 }, { 'cas-one-line': 2 }, { park: 4 }])).toEqual([
      expect.stringContaining('m4: 4.0x the median time in “wake-up round trip”.'),
    ]);
  });
});

describe('a suite’s own control', () => {
  const slow = machine('b', { 'cas-one-line': 8 });

  /** Compares with a suite whose round trip took 300 ns, except in one lab. */
  async function withRoundTrip(lab: string, ns: number, others: readonly LabResult[] = usual, suite = slow) {
    const runs = suite.map((run) => {
      const controlNs = run.lab.name === lab ? ns : 300;
      const cells = run.cells.map((cell) => ({
        ...cell,
        trials: cell.trials.map((trial) => ({ ...trial, controlNs })),
      }));
      return { path: 'suite.json', sha256: '', record: { ...run, cells } };
    });
    const comparison = await shown([sideOf(others), { from: 'b', runs }]);
    const withheld = comparison.keyRows.filter((row) => row.isInOtherPhase).map((row) => row.cost ?? row.lab);
    return { comparison, withheld };
  }

  test('changes nothing while it is steady', async () => {
    const { comparison, withheld } = await withRoundTrip('latency', 400);
    expect([withheld, comparison.warnings]).toEqual([[], []]);
    expect(comparison.headline).toContain('8.0x');
  });

  test.each([900, 100])('withholds the verdict on handoffs that were measured at %i ns', async (ns) => {
    const { comparison, withheld } = await withRoundTrip('latency', ns);
    expect(withheld).toEqual(['handoff', 'latency']);
    expect(comparison.warnings).toEqual([expect.stringMatching(`^b: .*${ns} ns.*latency.*300 ns`)]);
    expect(comparison.screen).not.toContain('8.0x');
  });

  test('on a virtual machine, one notice says which lab ran at another distance', async () => {
    const virtual = recordedSide('epyc-kvm-2c', new Set(LABS)).runs.map(
      ({ record }) => withSteadyControl(record) as LabResult,
    );
    const other = virtual.map((run) => ({
      ...run,
      runId: `a${run.runId}`,
      machine: { ...run.machine, id: 'a', label: 'a' },
    }));
    const { comparison } = await withRoundTrip('locks', 900, other, virtual);
    expect(comparison.screen.match(/^AMD EPYC: .*900 ns/gm)).toHaveLength(1);
  });

  test('concerns contended rows, but not independent work or labs that are not compared', async () => {
    expect((await withRoundTrip('locks', 900)).withheld).toEqual(['locks']);
    expect((await withRoundTrip('speedup', 900)).withheld).toEqual([]);
    const onlyLocks = usual.filter(({ lab }) => lab.name === 'locks');
    expect((await withRoundTrip('latency', 900, onlyLocks)).comparison.warnings).toEqual([]);
  });
});

describe('handoffs on physical machines', () => {
  const pinned = (cell: Cell): Cell => ({
    ...cell,
    placement: { ...cell.placement, pinned: true, verified: true },
    trials: cell.trials.map((trial) => ({ ...trial, controlNs: 100 })),
  });
  const isDecided = async (
    slowdown: number,
    edit = pinned,
    { virt = null as string | null, profile = 'x64|', platform = 'linux' } = {},
  ) => {
    const sides = [1, slowdown].map((factor) => {
      const [run] = machine(`m${factor}`, { 'cas-one-line': factor }, edit);
      const topology = { ...run.machine.topology, trust: 'bare' as const };
      return [{ ...run, machine: { ...run.machine, profile, topology, os: { ...run.machine.os, virt, platform } } }];
    });
    return Number((await compare(...sides)).keyRows.find(({ cost }) => cost === 'handoff')?.speed[0]?.low) > 1;
  };

  test('2x is decided, and 1.2x is not', async () => {
    expect([await isDecided(2), await isDecided(1.2)]).toEqual([true, false]);
  });

  test('2x stays open with a possible hypervisor, unpinned threads or an unsteady control', async () => {
    const unpinned = (cell: Cell) => ({ ...pinned(cell), placement: { ...cell.placement, pinned: false } });
    const withControl = (controlNs: (block: number) => number | undefined) => (cell: Cell) => ({
      ...pinned(cell),
      trials: cell.trials.map((trial) => ({ ...trial, startNs: `${trial.block}`, controlNs: controlNs(trial.block) })),
    });
    expect(await isDecided(2, pinned, { virt: 'kvm' })).toBe(false);
    expect(await isDecided(2, pinned, { platform: 'win32' })).toBe(false);
    expect(await isDecided(2, pinned, { profile: 'arm64|' })).toBe(false);
    for (const edit of [unpinned, withControl((block) => (block === 0 ? 300 : 100)), withControl(() => undefined)])
      expect(await isDecided(2, edit)).toBe(false);
  });
});
