/** More input never gives fewer answers, on the gallery's machines. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labsOf } from '../../src/cli/results/with-reference.ts';
import { answerFor, reconcludedSide } from '../../src/compare/answer.ts';
import { readNamed, type Side } from '../../src/compare/shared/runs/read-sides.ts';
import { referenceNames, referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { shownComparison } from './lab-screens.ts';

const SIMULATED = referenceNames().filter((name) => name.endsWith('.simulated'));

/** Returns what a comparison says about its first two sides. */
async function answersOf(...sides: Side[]) {
  const [{ workloads, findings, shaded }] = (await answerFor(sides)).opening.labs;
  const shared = workloads.filter(({ sides: [first, second] }) => first && second);
  // A workload's name gives its size only while that is the same on all machines.
  const unsized = (name: string) =>
    name.replace(/^\d+ threads on \d+ CPUs$/, 'oversubscription').replace(/^200 ns inside, .*/, 'mostly think time');
  const namesOf = (...verdicts: string[]) =>
    shared.flatMap((own) => (verdicts.includes(own.verdict) ? unsized(own.workload) : []));
  return {
    decided: namesOf('same', 'differs'),
    // A third machine has measured these, and may or may not prefer another strategy.
    questioned: shared.flatMap((own) =>
      own.verdict === 'inconclusive' && own.sides[2]?.wrongChoices.some(({ isClear }) => !isClear)
        ? unsized(own.workload)
        : [],
    ),
    changed: namesOf('differs'),
    factors: findings.flatMap(({ factors }) => factors.slice(0, 2)).filter(Boolean).length,
    values: shaded.slice(0, 2).flatMap((own) => own?.table.rows.flatMap(({ cells }) => cells.filter(Boolean)) ?? [])
      .length,
  };
}

describe.each(['locks', 'counters', 'barriers', 'ringbuf', 'speedup'])('%s on both real machines', async (lab) => {
  const labs = new Set([lab]);
  const sideOf = (name: string, quick = new Set<string>()) => reconcludedSide(referenceSide(name, labs, quick)!);
  const [epyc, xeon] = [await sideOf('epyc-kvm-2c'), await sideOf('xeon-kvm-2c')];
  const before = await answersOf(epyc, xeon);

  test.each(SIMULATED)('keeps its answers beside %s', async (name) => {
    const after = await answersOf(epyc, xeon, await sideOf(name));
    expect(before.decided).not.toEqual([]);
    expect([...after.decided, ...after.questioned]).toEqual(expect.arrayContaining(before.decided));
    expect(after.changed).toEqual(expect.arrayContaining(before.changed));
    expect(after.factors).toBeGreaterThanOrEqual(before.factors);
    expect(after.values).toBeGreaterThanOrEqual(before.values);
  });

  test('keeps its answers with a suite in the folder', async () => {
    const folder = { ...epyc, runs: [...epyc.runs, ...(await sideOf('epyc-kvm-2c', labs)).runs] };
    const after = await answersOf(folder, await sideOf('xeon-kvm-2c', labsOf([folder], 'quick')));
    expect(after.decided).toEqual(expect.arrayContaining(before.decided));
    expect(after.factors).toBeGreaterThanOrEqual(before.factors);
    expect(after.values).toBeGreaterThanOrEqual(before.values);
  });
});

describe('a folder with a suite and a full run', async () => {
  const folderOf = (name: string): Promise<Side> => {
    const paths = globSync(join(PROJECT, 'reports/gallery', name, '{counters,locks,suite}.json*'));
    return reconcludedSide({ from: name, runs: paths.flatMap((path) => readNamed(path, path)) });
  };
  const xeon = await folderOf('xeon-kvm-2c');

  test.each(['epyc-kvm-2c', 'xeon-4s.simulated'])(
    'has all findings on its page beside %s, and no claim of a guest’s cache',
    async (name) => {
      const { labs: compared, page } = await shownComparison([xeon, await folderOf(name)]);
      const text = await page();
      expect(compared.find(({ lab }) => lab === 'counters')?.findings.length).toBeGreaterThan(1);
      expect(text).toContain('backoff makes a CAS loop');
      expect(text).not.toMatch(/Intel Xeon, medians: same L3/);
    },
  );
});
