import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { blockOrder, groupsOf, workersOf } from '../../src/lab/plan/groups.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { readFrom } from '../../src/machine/read.ts';
import { maxParkedWorkers } from '../../src/machine/worker-memory.ts';
import { createRandom } from '../../src/stats/random.ts';
import { type SyntheticMachine, syntheticTopology } from '../machine/synthetic-machine.ts';

const registry = await discover();
const labs = await findLabs();

function planOf(name: string, machine: SyntheticMachine = { coresPerL3: 2 }, pin = 'cores') {
  const choice = { effort: 'default', subjects: null, backends: ['js', 'wasm'], threads: null } as const;
  return planRun(labs.get(name)!, registry, syntheticTopology(machine), { ...choice, pin, capacitySlots: 1024 });
}

test.for([...labs.keys()])('%s: every case is in one group, and only cases that allow it are sliced', (name) => {
  for (const machine of [{ coresPerL3: 2 }, { packages: 2, coresPerL3: 32, threadsPerCore: 2 }]) {
    const plan = planOf(name, machine);
    const groups = groupsOf(plan, 40).flat();
    expect(groups.flatMap(({ cells }) => cells.map(({ id }) => id)).sort()).toEqual(
      plan.cells.map(({ id }) => id).sort(),
    );
    for (const { cells, isSliced } of groups) {
      if (cells.length > 1)
        expect([workersOf(cells) <= 40, cells.every((cell) => cell.megabytes < 1 && !cell.tour)]).toEqual([true, true]);
      if (isSliced) expect(cells.filter((cell) => cell.placement.oversubscribed || cell.megabytes > 1)).toEqual([]);
    }
    const sliced = new Set(groups.flatMap(({ cells, isSliced }) => (isSliced ? cells : [])));
    for (const { spec, cells } of plan.sections)
      if (spec.views?.some((view) => view === 'percentiles' || view === 'tails'))
        expect(
          cells.filter((cell) => sliced.has(cell)),
          spec.id,
        ).toEqual([]);
  }
});

test('sections that share cases are measured in one group', () => {
  const plan = planOf('locks');
  const cellsOf = (id: string) => plan.sections.find(({ spec }) => spec.id === id)!.cells;
  const group = groupsOf(plan, 256)
    .flat()
    .find(({ cells }) => cells.includes(cellsOf('contended')[0]));
  const compared = [...cellsOf('contended'), ...cellsOf('section-length')];
  expect(new Set(group?.cells)).toEqual(new Set(compared));
});

test('unpinned cases are sliced only if they have one thread', () => {
  const sliced = groupsOf(planOf('locks', undefined, 'none'), 256)
    .flat()
    .filter(({ isSliced }) => isSliced);
  expect(new Set(sliced.flatMap(({ cells }) => cells.map(({ threads }) => threads)))).toEqual(new Set([1]));
});

test('nothing is sliced where no workers may be parked', () => {
  const groups = groupsOf(planOf('locks'), 0).flat();
  expect(groups.filter(({ cells, isSliced }) => isSliced || cells.length > 1)).toEqual([]);
});

test('the threads of a pool that a case starts count as workers', () => {
  expect(
    workersOf([
      { threads: 1, params: { threads: 64 } },
      { threads: 2, params: {} },
    ]),
  ).toBe(66);
});

test('the seed decides the order of a block', () => {
  const groups = groupsOf(planOf('ringbuf'), null);
  const order = (seed: number) => blockOrder(groups, createRandom(seed)).map(({ cells }) => cells[0].id);
  expect(order(1)).toEqual(order(1));
  expect(order(1)).not.toEqual(order(2));
  expect(order(1).toSorted()).toEqual(order(2).toSorted());
});

test.for([
  ['1 GiB', 1, '', 23],
  ['a large machine', 512, 'Max open files  unlimited  unlimited  files', 256],
  ['few file descriptors', 512, 'Max open files  1024  1024  files', 64],
  ['few processes', 512, 'Max processes  200  200  processes', 50],
  ['ulimit -v', 512, 'Max address space  68719476736  unlimited  bytes', 0],
] as const)('parked workers are bounded on %s', ([, gibibytes, limits, workers]) => {
  expect(maxParkedWorkers(gibibytes * 2 ** 30, readFrom({ '/proc/self/limits': limits }))).toBe(workers);
});
