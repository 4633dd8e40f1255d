/** Every finding of every lab, on rows with random but known times, and on the same rows with the times turned round. */
import { describe, expect, test } from 'vitest';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { pairOf, weighFindings } from '../../src/lab/conclude/overview-findings.ts';
import { gridsOf } from '../../src/lab/conclude/overview-tables.ts';
import { COST, SPEED } from '../../src/lab/conclude/quantities.ts';
import { findLabs } from '../../src/lab/find.ts';
import { ownSubjectsOf } from '../../src/lab/plan/own-registry.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { createRandom } from '../../src/stats/random.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';
import { inventedScreen } from './invented-screens.ts';
import { MALFORMED, withTimes } from './outcomes.ts';

const SEED = Number(process.env.TEST_SEED ?? 1);
const labs = await findLabs();
const FACTOR = /([\d.]+)x as (fast|long|slow)/;
const EIGHT_CPUS = { shape: { coresPerL3: 8 } };

/** Returns the sentence of each finding that compares two times, with the true speedup of its first row over its second. */
function statedComparisons(run: LabResult, times: ReadonlyMap<string, number>) {
  const lab = labs.get(run.lab.name)!;
  const record = withTimes(run, ({ id }) => times.get(id));
  const found = new Findings(record, [...subjects, ...ownSubjectsOf(lab)]);
  const grids = gridsOf(found, lab.overview!.tables);
  return (lab.overview!.findings ?? []).flatMap((spec) => {
    const [weighed] = weighFindings(found, grids, [spec]);
    if (weighed === undefined || ![SPEED, COST].includes(spec.quantity ?? SPEED)) return [];
    const [of, than] = pairOf(found, grids, spec)!.map(({ row }) => times.get(row.cell.id)!);
    return { ...weighed.finding, speedup: than / of, isQuestion: 'answer' in spec };
  });
}

/** Returns the speedup that a reader takes from a sentence. */
function speedupIn(sentence: string): number | 'far faster' | 'far slower' | undefined {
  const [, factor, adjective] = FACTOR.exec(sentence) ?? [];
  if (factor !== undefined) return adjective === 'fast' ? Number(factor) : 1 / Number(factor);
  if (/about as|hardly change/.test(sentence)) return 1;
  return /far faster|far slower/.exec(sentence)?.[0] as 'far faster' | 'far slower' | undefined;
}

/** These labs have their findings only on larger machines, or further ones there. */
const LARGER = {
  numa: { shape: { packages: 2, coresPerL3: 2 } },
  locks: { ...EIGHT_CPUS, sections: ['threads', 'loaded-threads'] },
  barriers: { ...EIGHT_CPUS, sections: ['own-cpu', 'scaling', 'episodes'] },
};
/** The litmus tests count outcomes, and the findings on tails compare percentiles. */
const WITHOUT_TIMES = ['litmus', 'tail', 'numa'];
const RUNS = [
  ...[...labs.keys()]
    .filter((name) => !WITHOUT_TIMES.includes(name))
    .map((name) => [name, () => recordedRun(name)] as const),
  ...Object.entries(LARGER).map(
    ([name, machine]) => [`${name} on more CPUs`, () => inventedScreen(name, machine, () => 1e5).record] as const,
  ),
];

test.for(RUNS)(`with the seed ${SEED}, the findings of %s state the true direction and factor`, ([, runOf]) => {
  const run = runOf();
  const random = createRandom(SEED);
  const exponents = run.cells.map(() => [0, 0, 1, 2, 3, 5][random.below(6)]);
  const stated = [1, -1].flatMap((sign) =>
    statedComparisons(run, new Map(run.cells.map(({ id }, at) => [id, 1e7 * 3 ** (sign * exponents[at])]))),
  );
  expect(stated.length).toBeGreaterThan(0);
  for (const { sentence, speedup, isQuestion, cause } of stated) {
    expect(sentence).not.toMatch(MALFORMED);
    const said = speedupIn(sentence);
    // A question may be answered with values, or with a share of the throughput.
    if (said === undefined) expect(isQuestion, sentence).toBe(true);
    else if (typeof said === 'number') expect(said / speedup, sentence).toBeCloseTo(1, 1);
    else expect(said === 'far faster' ? speedup : 1 / speedup, sentence).toBeGreaterThan(100);
    if (speedup === 1) expect(isQuestion || cause === undefined, sentence).toBe(true);
  }
});

describe.for([
  ['locks', 'tas', ['threads'], 2],
  ['counters', 'fetch-add', ['adding', 'one-word'], 1],
] as const)('the curve of %s', ([lab, loser, sections, fromThreads]) => {
  test(`with the seed ${SEED}, the stated loss is that of the estimate, however wide its interval`, () => {
    const loss = 40 + createRandom(SEED).below(40);
    const noise = (block: number) => [0.8, 1.25][block % 2];
    const { record } = inventedScreen(lab, { ...EIGHT_CPUS, sections }, (name, { threads }) =>
      name === loser && threads > fromThreads ? { ns: 1e5 / (100 - loss), noise } : 1000,
    );
    const [, stated] = new RegExp(`${loser} loses (\\d+) %`).exec(record.headline) ?? [];
    expect(Math.abs(Number(stated) - loss), record.headline).toBeLessThanOrEqual(1);
  });
});

test('the advice says among which rows its object is the fastest, and gives its value', () => {
  const times: Record<string, number> = { 'counter()': 20, 'per-thread': 2 };
  const { record } = inventedScreen('counters', { shape: {} }, (name) => times[name] ?? 100);
  expect(record.overview.choice?.sentence).toMatch(
    /takes 20 ns, which is faster than counter\(.* in JavaScript\. To measure/,
  );
});
