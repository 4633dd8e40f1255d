import { describe, expect, test } from 'vitest';
import { readGallery } from '../../src/cli/lab/gallery.ts';
import { printTable } from '../../src/cli/results/compare-table.ts';
import { compareMachines } from '../../src/compare/machines/compare-machines.ts';
import { speedVerdict } from '../../src/compare/machines/key-row-verdict.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import type { LabComparison } from '../../src/compare/shared/schema.ts';
import { keyTable } from '../../src/compare/shared/tables/key-table.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { upgradeConclusions } from '../../src/results/format/upgrade-conclusions.ts';
import { headlineCells } from '../../src/results/text/finding-text.ts';
import { createRandom } from '../../src/stats/random.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { caveatsOf } from './compare-sides.ts';
import { type MachinePlan, runOn, sideOf } from './series.ts';

const compare = (sides: readonly Side[]) => compareMachines(sides);

const leadSentence = (comparison: LabComparison) => speedVerdict(comparison).join(' ');

function labOn(name: string, plan: MachinePlan, isIndependent = false): LabResult {
  const run = runOn(plan);
  const sections = run.sections.map((section) => {
    const { plan } = section;
    const cases = Object.entries(plan.cases).map(([id, one]) => [id, { ...one, independent: true }]);
    return isIndependent ? { ...section, plan: { ...plan, cases: Object.fromEntries(cases) } } : section;
  });
  return { ...run, lab: { ...run.lab, name }, sections };
}

/** Contention costs in proportion to the threads, and independent work scales. */
function machine(label: string, sweep: readonly number[], slowdown = 1): Side {
  const plan = { label, cpus: Math.max(...sweep), sweep };
  return sideOf([
    labOn('shared', { ...plan, costNs: (_, threads) => slowdown * 10 * threads }),
    labOn('own', { ...plan, costNs: (_, threads) => (slowdown * 320) / threads }, true),
  ]);
}

describe('machines of different sizes', () => {
  const sides = [machine('small', [1, 2, 4, 8]), machine('large', [1, 2, 4, 8, 16, 48], 2)];

  test('are compared at the highest count that they share, and on all their CPUs', () => {
    expect(leadSentence(compare(sides))).toMatch(
      / and 8 threads, small is 2\.0x as fast as large \(assumed 95 % CI .* 48 vs\. 8 threads, large is 3\.0x as fast as small/,
    );
  });

  test('have their thread counts in the headline in the order in which it names them', () => {
    const three = compare([sides[0], machine('medium', [1, 2, 4, 8, 16]), sides[1]]);
    expect(leadSentence(three)).toContain('48 vs. 8 threads, large is 3.0x as fast as small');
  });

  test('are compared on what an older suite shares with a newer one', () => {
    const { keyRows } = compare([machine('old', [1, 2, 16]), machine('new', [1, 2, 4, 8, 16, 48], 2)]);
    expect(keyRows.find(({ lab }) => lab === 'shared')).toMatchObject({
      threads: [{ max: 16 }, { max: 16 }],
      speed: [{ estimate: expect.closeTo(2) }, { estimate: 1 }],
    });
  });

  test('get no row for contention without a shared count, but advice', () => {
    const apart = [machine('small', [1, 8]), machine('large', [1, 48])];
    expect(compare(apart).keyRows.find(({ lab }) => lab === 'shared')?.threads).toMatchObject([{ max: 1 }, { max: 1 }]);
    expect(caveatsOf(compare(apart)).join(' ')).toMatch(/runs of shared and own share no count/);
  });
});

test('counters on cache lines of their own are independent work, and those that share one contend', async () => {
  const { record: run } = (await readGallery()).find(({ record }) => record.lab.name === 'false-sharing')!;
  const strides = (isIndependent: boolean): Set<number> => {
    const cases = run.sections.flatMap((section) => Object.entries(section.plan.cases));
    const ids = cases.filter(([, { independent = false }]) => independent === isIndependent).map(([id]) => id);
    return new Set(run.cells.filter(({ id }) => ids.includes(id)).map(({ params }) => params.strideBytes));
  };
  expect(strides(true)).toEqual(new Set([64, 128, 256]));
  expect(Math.max(...strides(false))).toBe(32);
});

describe('a row of one case', () => {
  // The exact ratio rounds to 2.2, and that of the printed times to 2.1.
  const sides = [32.06, 68.94].map((ns, side) => {
    const run = runOn({ label: 'ab'[side], cpus: 2, contended: [2], costNs: () => ns });
    return sideOf([{ ...run, overview: { ...run.overview, choice: { sentence: '', cell: 'mcs/2', code: '' } } }]);
  });

  test('shows both times, and their quotient as printed, also in the headline', () => {
    const comparison = compare(sides);
    const { rows } = keyTable(comparison, sides);
    expect(rows[0].name).toContain('per acquisition');
    expect(rows[0].values).toEqual(['32.1 ns', '68.9 ns']);
    expect(rows[0].styles?.[0].factor?.text).toBe('2.1x');
    expect(leadSentence(comparison)).toContain('a is 2.1x as fast as b');
    expect(comparison.keyRows[0].speed[0]?.estimate).toBeCloseTo(68.94 / 32.06, 6);
  });

  test.each([80, 60, 40])('keeps its times at %i columns', (columns) => {
    const lines: string[] = [];
    printTable({ columns, colour: false, line: (text = '') => lines.push(text) }, keyTable(compare(sides), sides));
    for (const text of ['32.1 ns', '68.9 ns', '2.1x']) expect(lines.join('\n')).toContain(text);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
  });
});

describe('the recommended algorithm', () => {
  function copyOf(run: LabResult, label: string, slowdownOf: (cell: Cell) => number = () => 1): LabResult {
    const cells = run.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, durationNs: trial.durationNs * slowdownOf(cell) })),
    }));
    return { ...run, runId: `${label}-${run.lab.name}`, machine: { ...run.machine, id: label, label }, cells };
  }
  const rings = recordedRun('ringbuf');
  const advised = rings.cells.find(({ id }) => id === headlineCells(rings.overview)[0])!;
  const slowAdvised = (cell: Cell) => (cell.subject === advised.subject ? 3 : 1);

  test('leads the comparison of a lab, and is the same on both sides in every row', () => {
    const sides = [sideOf([copyOf(rings, 'a')]), sideOf([copyOf(rings, 'b', slowAdvised)])];
    const comparison = compare(sides);
    expect(leadSentence(comparison)).toContain(
      `With ${advised.subject} and 2 threads, a is 3.0x as fast as b (assumed 95 % CI`,
    );
    expect(
      keyTable(comparison, sides)
        .rows.map(({ name }) => name)
        .join(),
    ).not.toContain('vs.');
  });

  test('is named where it departs from the basic costs', () => {
    const others = ['latency', 'counters', 'barriers', 'locks'].map((lab) => recordedRun(lab));
    const sides = [
      sideOf([rings, ...others].map((run) => copyOf(run, 'a'))),
      sideOf([copyOf(rings, 'b', slowAdvised), ...others.map((run) => copyOf(run, 'b'))]),
    ];
    expect(leadSentence(compare(sides))).toContain(
      `In ringbuf, with ${advised.subject} and 2 threads, a is 3.0x as fast as b`,
    );
  });

  test('is the baseline if its rival has no clear gain', () => {
    const unclear = {
      quantity: 'speed',
      unit: 'x',
      estimate: 1.02,
      low: 0.9,
      high: 1.15,
      cells: ['mcs/2', 'ticket/2'],
      required: { above: 1.05 },
    };
    const stored = { answers: [], claims: [], advice: [{ use: ['mcs/2'], gain: unclear }] };
    const sides = ['a', 'b'].map((label) =>
      sideOf([upgradeConclusions({ ...runOn({ label, cpus: 2, contended: [2] }), ...stored })]),
    );
    expect(compare(sides).keyRows[0].subject).toBe('ticket');
  });
});

describe('the confidence interval of the headline', () => {
  const runsOf = (label: string, times: readonly number[]) =>
    sideOf(times.map((ns) => runOn({ label, cpus: 2, contended: [2], costNs: () => ns })));
  const leadOf = (sides: readonly Side[]) => compare(sides).keyRows[0].speed[0]!;

  test('allows for the variation between runs where a side has one, and says how to measure it', () => {
    const comparison = compare([runsOf('a', [100]), runsOf('b', [118, 120, 122])]);
    expect(leadSentence(comparison)).toMatch(
      /a is 1\.2x as fast as b \(assumed 95 % CI 0\.8\d–1\.\d, so either may be faster\)/,
    );
    expect(caveatsOf(comparison).join(' ')).toMatch(/A single run of a cannot .*--runs 6/);
  });

  test('comes from the runs where there are several', () => {
    const sides = [runsOf('a', [99, 100, 101]), runsOf('b', [118, 120, 122])];
    expect(leadOf(sides)).toMatchObject({ low: expect.closeTo(1.16, 1), high: expect.closeTo(1.24, 1) });
    expect(caveatsOf(compare(sides))).toEqual([]);
    expect(leadSentence(compare(sides))).toContain('(95 % CI');
  });

  test('is narrowed by a second run that differs as much as is assumed, and widened by one that differs far more', () => {
    const widthOf = (times: number[]) => {
      const { low, high } = leadOf([runsOf('a', times), runsOf('b', [300, 301, 302])]);
      return high! / low!;
    };
    expect(widthOf([100, 130])).toBeLessThan(widthOf([100]));
    expect(widthOf([40, 250])).toBeGreaterThan(widthOf([100]));
  });

  test('is not said to rest on a single run if one lab has several', () => {
    const run = (lab: string, label: string, ns: number) =>
      labOn(lab, { label, cpus: 2, contended: [2], costNs: () => ns });
    const withRuns = (...more: LabResult[]) =>
      compare([
        sideOf([run('first', 'a', 100), run('second', 'a', 100), ...more]),
        sideOf([run('first', 'b', 200), run('second', 'b', 200)]),
      ]);
    const mixed = withRuns(run('first', 'a', 130));
    expect(caveatsOf(mixed).join(' ')).toMatch(/^Fewer than 3 runs cannot /);
  });

  test('comes with a warning if a run was interrupted', () => {
    const stopped = { ...runOn({ label: 'a', cpus: 2, contended: [2], costNs: () => 100 }), complete: false };
    expect(compare([sideOf([stopped]), runsOf('b', [200])]).warnings).toEqual([
      expect.stringMatching(/^a: a run of \w+ was interrupted/),
    ]);
  });

  test('contains the true ratio in about 95 % of seeded trials with five runs', () => {
    const random = createRandom(1);
    const noisy = (ns: number) => Array.from({ length: 5 }, () => ns * Math.exp(0.6 * (random.next() - 0.5)));
    const leads = Array.from({ length: 40 }, () => leadOf([runsOf('a', noisy(100)), runsOf('b', noisy(300))]));
    expect(leads.filter(({ low, high }) => low! <= 3 && 3 <= high!).length).toBeGreaterThanOrEqual(35);
  });
});
