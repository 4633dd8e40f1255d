import { expect, test } from 'vitest';
import speedup from '../../labs/speedup/lab.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { OtherPrograms } from '../../src/lab/measure/other-programs.ts';
import type { Environment } from '../../src/machine/types.ts';
import { disturbedCases, isBusy } from '../../src/results/caveats/disturbance.ts';
import { disturbanceNotice } from '../../src/results/caveats/disturbance-notice.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { compareCells } from '../../src/results/values/compare-cells.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';

/** Two threads are 1.6 times as fast as one. */
const idle = recordOf(invent(speedup, {}, 'quick'), ({ threads }) => ({ ns: threads === 1 ? 1600 : 1000 }));
const [single, pair] = [1, 2].map((count) => idle.cells.find(({ threads }) => threads === count) as Cell);

function losing(shareOf: (cell: Cell) => number, environment: Partial<LabResult['environment']> = {}): LabResult {
  const cells = idle.cells.map((cell) => ({ ...cell, lostShare: shareOf(cell) }));
  return { ...idle, cells, environment: { ...idle.environment, otherLoadPct: 0, ...environment } };
}

test('a case loses what its typical trial lost, or the machine’s load if its own threads hide that', () => {
  const others = new OtherPrograms({} as never, {} as never, undefined, true);
  const environment = { ...idle.environment, otherLoadPct: 20 } as Environment;
  const shareOf = (lost: number[], rivals: number, busiestLoad = 0, cpuNs = 25) => {
    const trials = pair.trials.map((trial, at) => ({
      ...trial,
      durationNs: 100,
      lostNs: lost[at] ?? 0,
      rivalNs: rivals,
      perThread: trial.perThread.map((thread, rank) => ({ ...thread, cpuNs: rank === 1 ? cpuNs : 100 })),
    }));
    others.busiestLoad = () => busiestLoad;
    return others.withLostShare({ ...pair, trials }, environment).lostShare;
  };
  expect(shareOf([90], 0)).toBe(0);
  expect(shareOf([40, 40, 40, 40, 40], 0)).toBe(0.4);
  expect(shareOf([], 100)).toBeCloseTo(0.2);
  expect(shareOf([], 100, 1), 'one CPU is always busy').toBeCloseTo(0.5);
  expect(shareOf([], 100, 1, 96), 'every thread ran nearly all the time').toBeCloseTo(0.04);
  expect(shareOf([], 0, 1), 'the counters show no loss').toBe(0);
  expect(others.withLostShare(pair, environment).lostShare).toBeUndefined();
});

test('the notice follows the trials that count, whatever the mean load was', () => {
  const recovered = losing(() => 0.02, { otherLoadPct: 40 });
  expect([disturbanceNotice(recovered), isBusy(recovered)]).toEqual([null, false]);
  const one = losing((cell) => (cell === pair ? 0.5 : 0), { otherLoadPct: 6 });
  expect(disturbanceNotice(one)).toContain(pair.subject);
  expect(disturbanceNotice(one)).toContain('50 %');
  expect([one, losing(() => 0.5)].map(isBusy)).toEqual([false, true]);
  expect(disturbedCases(mergeRuns([recovered, one])).map(({ id }) => id)).toEqual([pair.id]);
});

test('the notice selects free CPUs only if they would help', () => {
  const flag = (freeCpus: number[]) => disturbanceNotice(losing(() => 0.5, { freeCpus }))?.match(/--pin (\S+)/)?.[1];
  expect([[0, 2, 3, 4], [0], [0, 1, 2]].map(flag)).toEqual(['0,2-4', undefined, undefined]);
});

test('the load covers whole blocks, and the sibling of a busy CPU is not free', async () => {
  const topology = syntheticTopology({ coresPerL3: 4, threadsPerCore: 2 });
  let [total, burstTicks] = [0, 0];
  const read = () => ({
    times: new Map(topology.cpus.map(({ id }) => [id, { busy: id === 1 ? total : burstTicks, steal: 0, total }])),
    ownTicks: 0,
  });
  const sleep = async () => {
    total += 5;
  };
  const others = new OtherPrograms({ read, sleep }, topology, [0], true);
  await others.beginBlock();
  total += 100;
  burstTicks += 30;
  others.endBlock();
  const { otherLoadPct, freeCpus } = others.addTo(idle.environment as Environment);
  expect(otherLoadPct).toBe(30);
  expect([[0, 1, 2, 3], [0, 2], [null]].map((cpus) => others.busiestLoad(cpus))).toEqual([0.6, 0, 0]); // twice what the blocks confirm
  expect(freeCpus?.toSorted()).toEqual(
    topology.cpus.filter(({ core }) => core !== topology.cpus[1].core).map(({ id }) => id),
  );
});

test('a difference has a verdict only if the disturbance cannot explain it', () => {
  const verdictAt = (lostShare: number) => compareCells(pair, { ...single, lostShare }, idle).verdict;
  expect([0, 0.2, 0.4].map(verdictAt)).toEqual(['faster', 'faster', 'inconclusive']);
  expect(compareCells(single, { ...single, lostShare: 0.2 }, idle).verdict).toBe('inconclusive');
});

test('a lab neither states nor denies a speedup that the disturbance could explain', () => {
  const [before, after] = [0, 0.4].map((share) =>
    conclude(
      speedup,
      losing(() => share),
      subjects,
    ),
  );
  expect(before.headline).toContain('1.6x');
  expect(after.headline).not.toMatch(/1\.6x|faster/);
  expect(after.overview?.findings.filter(({ cause }) => cause)).toEqual([]);
});

test('a regression between runs has a verdict only if the disturbance cannot explain it', () => {
  const side = (from: string, factor: number, lostShare: number) => ({
    from,
    runs: [0, 1, 2, 3, 4].map((at) => {
      const trials = pair.trials.map((trial) => ({
        ...trial,
        controlNs: 100,
        durationNs: trial.durationNs * (factor + at / 1000),
      }));
      return { path: '', sha256: '', record: { ...idle, runId: from + at, cells: [{ ...pair, trials, lostShare }] } };
    }),
  });
  const verdictAt = (factor: number, lostShare: number) => {
    const { tables } = compareVersions([side('a', 1, 0), side('b', factor, lostShare)]);
    return tables[0].rows[0].against[0];
  };
  expect([verdictAt(1.3, 0), verdictAt(1.3, 0.25), verdictAt(2, 0.25)]).toMatchObject([
    { verdict: 'slower' },
    { verdict: 'inconclusive', obstacle: 'disturbance', excludesSlowdown: false },
    { verdict: 'slower' },
  ]);
});
