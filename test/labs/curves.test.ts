/** The curves with which the labs on locks, counters, barriers and speedup open, from invented times. */

import { describe, expect, test } from 'vitest';
import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { findLabs } from '../../src/lab/find.ts';
import { tableEntries } from '../../src/report/page/table-csv.ts';
import { screenTables } from '../../src/report/terminal/screen-tables.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { shownTables } from '../../src/results/values/overview-table.ts';
import { concludedFrom, plannedFor, sentences } from '../lab/invented-experiments.ts';
import { invent, withFigures } from './invented-runs.ts';
import { type InventedMachine, inventedScreen, type Timing } from './invented-screens.ts';

const labs = await findLabs();
const LAPTOP = { shape: { coresPerL3: 8, threadsPerCore: 2 } };
const SERVER = { shape: { packages: 2, coresPerL3: 22, threadsPerCore: 2 } };

function findingsOn(lab: string, machine: InventedMachine, timing: Timing) {
  const { record } = inventedScreen(lab, machine, timing, (run) =>
    machine.choice?.isSimulated
      ? { ...run, cells: run.cells.map((cell) => ({ ...cell, simulated: true as const })) }
      : run,
  );
  return screenFindings(record.overview);
}

describe.for([
  { lab: 'locks', quantity: 'throughput', rows: 9, maxCases: [122, 141] },
  { lab: 'counters', quantity: 'throughput', rows: 8, maxCases: [88, 88] },
  { lab: 'barriers', quantity: 'time', rows: 7, maxCases: [74, 74] },
  { lab: 'speedup', quantity: 'speedup', rows: 4, maxCases: [118, 113] },
])('$lab', ({ lab, quantity, rows, maxCases }) => {
  test.for(['quick', 'default'] as const)('a %s run on 16 CPUs opens with whole curves', (effort) => {
    const { tables, record } = inventedScreen(lab, { ...LAPTOP, choice: { effort } }, () => 500_000);
    const [curve] = tables;
    const next = tables.find((table) => !table.curve)!;
    const points = curve.columns.flatMap(({ threads, boundary }) => (threads ? [[threads, boundary]] : []));
    expect(curve.curve?.quantity).toBe(quantity);
    expect(points.slice(-4)).toEqual([
      [2, undefined],
      [4, undefined],
      [8, 'all cores'],
      [16, 'all CPUs'],
    ]);
    expect(curve.rows.flatMap(({ figures }) => figures.slice(0, points.length))).not.toContain(null);
    expect(record.overview.findings[0].table).toBe(0);
    expect(record.overview.choice?.sentence).toMatch(/^In your own program, use/);
    if (effort === 'default')
      expect([curve.rows.length, next.title]).toEqual([rows, expect.stringMatching(/with 16 threads \(/)]);
  });

  test('two CPUs have no curve', () => {
    const { tables } = inventedScreen(lab, { shape: {}, choice: { effort: 'quick' } }, () => 500_000);
    expect(tables.filter(({ curve }) => curve)).toEqual([]);
  });

  test('the curve keeps the number of cases bounded in a default run on 16 or 88 CPUs', () => {
    for (const [at, { shape }] of [LAPTOP, SERVER].entries())
      expect(invent(labs.get(lab)!, shape).plan.cells.length).toBeLessThanOrEqual(maxCases[at]);
  });
});

test('from four CPUs on, five locks have a second curve with work, in place of two workloads', () => {
  const { tables, record } = inventedScreen('locks', { shape: { coresPerL3: 4 } }, (_, { threads }) => 2000 / threads);
  const [, loaded, others] = tables;
  expect(loaded.rows.map(({ values }) => values.slice(0, 3))).toEqual(Array(5).fill(['0.50', '1.0', '2.0']));
  const cases = record.cells.filter(({ id }) => loaded.rows.some(({ cells }) => cells.includes(id)));
  expect(new Set(cases.map(({ params }) => `${params.insideNs} ${params.outsideNs}`))).toEqual(new Set(['200 1000']));
  expect(others.heads).toHaveLength(2);
});

describe('the first finding of the lock lab', () => {
  const machine = { ...LAPTOP, sections: ['threads'] };
  const timing: Timing = (name, { threads }) => {
    if (name === 'tas') return 10 * threads;
    return name === 'ticket' && threads === 16 ? 100 : 50;
  };

  test('says which locks lose throughput, and from how many threads on', () => {
    const [finding] = findingsOn('locks', machine, timing);
    expect(finding.figure.estimate).toBeCloseTo(1 / 8);
    expect(findingText(finding)).toMatch(
      /^From 2 to 16 threads, tas loses 8[78] %.* at 4 threads for tas, and at 16 for ticket\./,
    );
  });

  test('gives the largest share of handoffs if several locks pay that price', () => {
    const shares: Record<string, number> = { futex: 0.002, adaptive: 0.04 };
    const { record } = inventedScreen('locks', machine, timing, (run) =>
      withFigures(run, ({ subject }) => ({ changedHands: shares[subject] ?? 0.9 })),
    );
    expect(record.headline).toMatch(/at most 4\.0 %/);
  });

  test('gives the price of a lock that keeps its throughput by not changing hands', () => {
    const { record } = inventedScreen('locks', machine, timing, (run) =>
      withFigures(run, ({ subject }) => ({ changedHands: subject === 'futex' ? 0.002 : 0.9 })),
    );
    expect(record.headline).toMatch(/but futex changes hands in only 0\.2 %/);
  });

  test('does not say that a noisy lock keeps its throughput', () => {
    const noisy = { ns: 50, noise: (block: number) => (block % 2 ? 3 : 1 / 3) };
    const [finding] = findingsOn('locks', machine, (name, { threads }) =>
      name === 'futex' && threads === 16 ? noisy : 50,
    );
    expect(findingText(finding)).toMatch(/no strategy clearly loses.* ticket/);
    expect(findingText(finding)).not.toContain('futex');
  });
});

describe('a boundary', () => {
  const machine = { ...SERVER, sections: ['threads'] };
  const aboutSockets = (timing: Timing) =>
    findingsOn('locks', machine, timing)
      .map(findingText)
      .filter((text) => text.includes('socket'));

  test('gets the estimate of a time’s growth, however wide its interval', () => {
    const noise = (block: number) => [0.9, 1 / 0.9][block % 2];
    const barriers = { ...SERVER, sections: ['own-cpu', 'scaling', 'episodes'] };
    const findings = findingsOn('barriers', barriers, (name, _, span) =>
      name === 'central' && span('package') > 1 ? { ns: 4000, noise } : 1000,
    );
    expect(findings.map(findingText).find((text) => text.includes('socket'))).toContain('central grows 4.0x');
  });

  test('gets a finding if a curve bends there', () => {
    expect(aboutSockets((name, _, span) => (name === 'mcs' && span('package') > 1 ? 200 : 50))).toEqual([
      'From 22 to 44 threads, which adds another socket, mcs loses 75 % of its throughput.',
    ]);
  });

  test('gets none from a curve that falls at the same rate throughout', () => {
    expect(aboutSockets((_, { threads }) => 10 * threads)).toEqual([]);
  });

  // The step to the second socket doubles the threads, and the one before it multiplies them by more.
  test('is judged by the trend per doubling, not by that per step', () => {
    expect(aboutSockets((_, { threads }) => threads ** 2)).toEqual([]);
    const bent = aboutSockets((name, { threads }, span) => threads ** 2 * (name === 'mcs' ? span('package') : 1));
    expect(bent).toEqual([expect.stringMatching(/^From 22 to 44 threads.* mcs loses/)]);
  });
});

test('the barrier lab says from how many threads on the rounds beat the counter', () => {
  const [finding] = findingsOn('barriers', { ...LAPTOP, sections: ['scaling'] }, (name, { threads }) =>
    name === 'dissemination' ? 100 * Math.log2(threads) : 50 * threads,
  );
  expect(findingText(finding)).toMatch(/8\.0x with central.* 4\.0x with dissemination\. With 8 or more threads/);
});

describe('in a simulation, a finding names only differences beyond the model’s error', () => {
  const machine = { ...LAPTOP, choice: { effort: 'quick', backends: ['wasm'], isSimulated: true } } as const;

  test('the onset of a loss', () => {
    const [finding] = findingsOn('locks', { ...machine, sections: ['threads'] }, (name, { threads }) =>
      name === 'ticket' ? 50 * Math.sqrt(threads) : 50,
    );
    expect(findingText(finding)).toContain('The loss first shows at 8 threads');
  });

  test('the onset of a lead', () => {
    const [finding] = findingsOn('barriers', { ...machine, sections: ['scaling'] }, (name, { threads }) =>
      name === 'dissemination' ? 75 : 50 * threads,
    );
    expect(findingText(finding)).toContain('With 4 or more threads, dissemination');
  });

  test.each([
    [1.4, false],
    [2, true],
  ])('a rival that keeps %fx as much of its throughput is named: %s', (factor, isNamed) => {
    const [finding] = findingsOn('locks', { ...machine, sections: ['threads'] }, (name, { threads }) =>
      name === 'mcs' && threads === 16 ? (50 * threads) / factor : 50 * threads,
    );
    expect(findingText(finding).includes('but mcs')).toBe(isNamed);
  });

  test('the counters’ first finding sets a CAS loop against fetch-add', () => {
    const [finding] = findingsOn('counters', { ...machine, sections: ['adding', 'one-word'] }, (name, { threads }) => {
      if (name === 'cas-loop') return 10 * threads;
      return name === 'fetch-add' ? 10 * Math.min(threads, 2) : 10 / threads;
    });
    expect(findingText(finding)).toMatch(/cas-loop loses 94\s%.* fetch-add only 50\s%/);
  });
});

test('a simulated lock curve shows its throughputs beside “changes hands”, and saves both as simulated', async () => {
  const [curve] = shownTables(await readLabRun('locks', 'simulated'));
  expect(screenTables([curve])[0].table.heads).toEqual(['1', '2', '4', '8', '16', 'changes hands']);
  expect(tableEntries(curve).filter(({ source }) => source !== 'simulated')).toEqual([]);
});

test('a curve that still rises beyond a boundary is said to bend there', () => {
  const [, boundary] = findingsOn('counters', { ...LAPTOP, sections: ['adding'] }, (name, { threads }) => {
    if (name === 'striped') return 10 / Math.min(threads, 9);
    return name === 'fetch-add' && threads === 16 ? 40 : 10;
  });
  expect(findingText(boundary)).toMatch(/From 8 to 16 threads.* The curve also bends there for striped/);
});

test.for(['locks', 'counters', 'barriers'])('each workload of %s has the threads of its title or its head', (lab) => {
  for (const machine of [{ shape: {} }, SERVER]) {
    const { record } = inventedScreen(lab, machine, () => 500_000);
    const { title, heads, rows } = record.overview.tables.find(({ shaded }) => shaded)!;
    for (const [at, head] of heads.entries()) {
      const [, stated] = /(\d+|one) thread/.exec(`${head} ${title}`) ?? [];
      const cells = record.cells.filter(({ id }) => rows.some((row) => row.cells[at] === id));
      expect([...new Set(cells.map(({ threads }) => threads))], head).toEqual([stated === 'one' ? 1 : Number(stated)]);
    }
  }
});

test('with many threads, the expectation that tas beats ticket is not stated', () => {
  const { record } = inventedScreen('locks', { ...LAPTOP, sections: ['threads'] }, (name, { threads }) =>
    name === 'tas' ? 25 * threads : 50,
  );
  expect(record.overview.findings.map(findingText).join()).not.toMatch(/tight loop, tas .* ticket/);
});

test('a simulation states the speedup with SMT siblings as its headline does', () => {
  const choice = { effort: 'quick', backends: ['wasm'], isSimulated: true } as const;
  const findings = findingsOn('speedup', { ...LAPTOP, choice }, (_, { threads }) => 7200 / Math.min(threads, 9));
  expect(findings.map(findingText).join()).toContain('8 SMT siblings put it at 9.0x');
});

test('below a curve, each finding of the barrier lab compares two cases of one workload', () => {
  const findings = findingsOn(
    'barriers',
    { shape: { coresPerL3: 4 } },
    (_, { params }) => params.workNs + (params.spins === 0 ? 30_000 : 300),
  );
  expect(findings.slice(1).map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^With 4 threads in a tight loop, a barrier .*Atomics\.wait at once/),
    expect.stringMatching(/adds 30 µs to a phase of 100 µs, and spinning adds less than 5\.0 µs/),
  ]);
});

test('the barrier lab subtracts the work of a phase, and gives a bound within its error', () => {
  const { tables } = inventedScreen('barriers', { shape: {} }, (name, { params, threads, scenario }) => {
    const workNs = params.workNs * (scenario.spec.name === 'uneven' ? 4 / 3 : threads / 2);
    return workNs + (name === 'central' ? 500 : 30_000);
  });
  const valuesOf = (name: string) => tables[0].rows.find((row) => row.name === name)?.values;
  expect(valuesOf('parking')?.slice(0, 5)).toEqual(Array(5).fill('30 µs'));
  expect(valuesOf('central')).toEqual(['500 ns', '510 ns', '< 5.0 µs', '< 6.7 µs', '500 ns', '< 20 µs']);
});

test('a loop that team() divides is described by the threads of the team', async () => {
  const planned = await plannedFor('speedup --quick --section loops --param loopNs=10ms'.split(' '));
  const record = concludedFrom(planned, (name) => (name === 'plain-loop' ? 1e7 : 5e6));
  expect([...record.overview.tables[0].heads, ...sentences(record)].join()).not.toContain('1 thread');
});
