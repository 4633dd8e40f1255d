/** What reading adds to the files of old releases, so that no other code needs to know their version. */
import { expect, test } from 'vitest';
import { requestedNode } from '../../../src/results/caveats/placement-doubts.ts';
import { trialP99s } from '../../../src/results/caveats/tail.ts';
import { narrowingFlags } from '../../../src/results/format/narrowing.ts';
import { readResult } from '../../../src/results/format/read-result.ts';
import type { RunFields } from '../../../src/results/format/schema.ts';
import { upgradeRun } from '../../../src/results/format/upgrade-run.ts';
import { withoutOldConclusions } from '../../release/old-conclusions.ts';
import { pathOf, readRecorded } from '../../release/releases.ts';
import { sampleRecord } from '../sample.ts';

const read = (release: string, name: string): RunFields => readResult(readRecorded(pathOf(release, `results/${name}`)));

test('a run of 0.1.0 gets a title, a method, a plan for each case, and its share of lost additions', () => {
  const run = read('0.1.0', 'counters.json');
  expect(run).toMatchObject({ lab: { title: 'The counters lab' }, config: { method: 1 }, mixesDistances: true });
  for (const { cells, plan } of run.sections) {
    expect(Object.keys(plan.cases).sort()).toEqual(cells.toSorted());
    expect(plan.calibratedWork).toContain('thinkNs');
  }
  const [{ figures, ops }] = run.cells.flatMap(({ trials }) => trials).filter(({ figures }) => figures?.lost);
  expect(figures).toMatchObject({ additions: ops, lostShare: figures!.lost / ops });
  expect(upgradeRun(run)).toEqual(run);
});

test('the request of a run of 0.2.0 is inferred from its command', () => {
  const run = read('0.2.0', 'simulated.json.gz');
  expect(run.request).toMatchObject({ machine: 'xeon-2s', choice: { effort: 'quick', backends: ['wasm'] } });
  expect(narrowingFlags(run)).toEqual(['--quick', '--threads', '--subjects', '--backend']);
});

test('a case gets its NUMA node from its id, and an open loop its p99 from its figures', () => {
  const sample = sampleRecord();
  const cell = sample.cells.find(({ latency }) => latency)!;
  const old = {
    ...cell,
    id: 'numa/chase/pointer-chase/wasm/1/0@node1/lines=8',
    latency: { ...cell.latency!, correctedForOmission: true },
    trials: [{ ...cell.trials[0], figures: { p99Ns: 900 } }],
  };
  const [upgraded] = upgradeRun({ ...sample, sections: [], cells: [old] }).cells;
  expect([requestedNode(upgraded), trialP99s(upgraded)]).toEqual([1, [900]]);
});

test('a recent run is read as it is stored, apart from its conclusions', () => {
  const text = readRecorded(pathOf('0.15.0', 'results/counters.json.gz'));
  const { overview: _stored, ...stored } = withoutOldConclusions(JSON.parse(text)) as RunFields;
  const { overview: _read, ...run } = readResult(text);
  expect(run).toEqual(stored);
});
