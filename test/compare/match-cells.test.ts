import { expect, test } from 'vitest';
import { casesOf } from '../../src/compare/shared/cases/cases.ts';
import { matchMachines, matchVersions } from '../../src/compare/shared/cases/match-cells.ts';
import { machineIdentity } from '../../src/compare/shared/runs/machine-identity.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { withPlans } from '../results/sample.ts';
import { runOn, sideOf } from './series.ts';

/** `section: threads of each side` for the cases of one subject that all sides have. */
function matched(isOneMachine: boolean, ...sides: LabResult[][]): string[] {
  return (isOneMachine ? matchVersions : matchMachines)(sides.map(sideOf))
    .filter(({ cell, occurrences }) => cell.subject === 'ticket' && occurrences.every(({ length }) => length > 0))
    .map(
      ({ section, occurrences }) =>
        `${section.id}: ${occurrences.map((side) => side.map(({ cell }) => cell.threads)).join(' ')}`,
    );
}

test('between machines, cases match by section and role, and equal thread counts of a sweep match too', () => {
  const small = runOn({ cpus: 4, contended: [4], crowded: [16], sweep: [1, 4, 16] });
  const large = runOn({ cpus: 88, contended: [88], sweep: [1, 4, 16, 88] });
  expect(matched(false, [small], [large])).toEqual(['contended: 4 88', 'sweep: 1 1', 'sweep: 4 88', 'sweep: 4 4']);
});

test('threads that crowd a few CPUs of a large machine are oversubscribed', () => {
  const small = runOn({ cpus: 2, crowded: [8] });
  const large = runOn({ cpus: 88, crowded: [16], crowdedCpus: 4 });
  expect(matched(false, [small], [large])).toEqual(['crowded: 8 16']);
});

test('on one machine, equal thread counts go first, and roles match what is left', () => {
  const old = runOn({ cpus: 64, contended: [32], sweep: [1, 32] });
  const newer = runOn({ cpus: 64, contended: [64], sweep: [1, 32, 64] });
  expect(matched(true, [old], [newer])).toEqual(['contended: 32 32', 'sweep: 1 1', 'sweep: 32 32']);
  expect(matched(true, [runOn({ cpus: 64, contended: [2] })], [newer])).toEqual(['contended: 2 64']);
});

test('the runs of a side are pooled only where they had the same threads', () => {
  const runs = [[2], [8], [8]].map((contended) => runOn({ cpus: 8, contended }));
  expect(matched(true, runs, [runOn({ cpus: 8, contended: [8] })])).toEqual(['contended: 8,8 8']);
});

test('keys ignore pinning, thread counts and trial length, but tell the cases of a run apart', () => {
  const keysOf = (run: LabResult) => casesOf(run).map(({ key }) => key);
  const linux = keysOf(runOn({ cpus: 4, contended: [4], sweep: [1, 2, 4, 8, 16] }));
  expect(keysOf(runOn({ cpus: 10, contended: [10], sweep: [1, 2, 10, 20, 40], isPinned: false }))).toEqual(linux);
  expect(new Set(linux).size).toBe(linux.length);
});

test('a parameter that only one version has does not prevent a match, and the others still tell cases apart', () => {
  const withReads = (added: Record<string, number>, ...reads: number[]) => {
    const run = runOn({ cpus: 4, contended: [4] });
    const cells = reads.map((share) => ({ ...run.cells[0], id: `${share}`, params: { share, ...added } }));
    return sideOf([withPlans({ ...run, cells, sections: [{ ...run.sections[0], cells: cells.map(({ id }) => id) }] })]);
  };
  const matches = matchMachines([withReads({}, 50, 90), withReads({ steps: 0 }, 99, 90)]);
  expect(matches.map(({ occurrences }) => occurrences.map(([one]) => one?.cell.id ?? '–').join())).toEqual([
    '50,–',
    '90,90',
    '–,99',
  ]);
});

test('placements that a section studies are not matched with each other', () => {
  const at = (policy: string) => {
    const run = runOn({ cpus: 4, contended: [2] });
    return withPlans({
      ...run,
      cells: run.cells.map((cell) => ({ ...cell, placement: { ...cell.placement, policy } })),
    });
  };
  expect(matched(false, [at('same-l3')], [at('cross-l3')])).toEqual([]);
  expect(matched(false, [at('same-l3')], [at('same-l3')])).toEqual(['contended: 2 2']);
});

const { machine } = runOn({ cpus: 4 });

test('a machine is known by its id and its label', () => {
  const count = (...runs: [id: string | null, label: string | null][]) =>
    new Set(runs.map(([id, label]) => machineIdentity({ ...machine, id, label }))).size;
  expect(count(['a', null], ['a', null], ['b', null])).toBe(2);
  expect(count(['a', 'one'], ['a', 'two'], ['a', null])).toBe(3);
  expect(count([null, 'mac'], [null, 'mac'], [null, null])).toBe(2);
});
