import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { blockOrder, groupsOf, keptWorkersOf, workersOf } from '../../src/lab/plan/groups.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { readFrom } from '../../src/machine/read.ts';
import { maxKeptMemories, maxParkedWorkers } from '../../src/machine/threads/worker-memory.ts';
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
  const pool = planOf('ladder').cells.find(({ subject }) => subject.spec.peer?.wraps === 'thread-pool')!;
  expect(workersOf([{ ...pool, params: { threads: 64 } }, pool])).toBe(65);
});

test('on 256 CPUs, the workers of lab:locks grow with the CPUs, and cases on all of them are sliced', () => {
  const plan = planOf('locks', { packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 });
  expect(keptWorkersOf(plan.cells).size).toBeLessThan(300);
  const groups = groupsOf(
    plan,
    maxParkedWorkers(2 ** 39, () => undefined, 256),
  ).flat();
  const sliced = groups.filter(({ isSliced }) => isSliced);
  expect(Math.max(...sliced.map(({ cells }) => cells.filter(({ threads }) => threads === 256).length))).toBeGreaterThan(
    4,
  );
});

test.for([
  ['47 address bits', '7ffd2c9e1000', '', 512],
  ['39 address bits', '7fe9c21000', '', 12],
  ['ulimit -v', '7ffd2c9e1000', 'Max address space  68719476736  unlimited  bytes', 1],
] as const)('the memories that kept workers hold are bounded with %s', ([, stack, limits, memories]) => {
  const maps = `00400000-00401000 r--p 0 0:0 0 node\n${stack}-${stack} rw-p 0 0:0 0   [stack]\n`;
  expect(maxKeptMemories(readFrom({ '/proc/self/limits': limits, '/proc/self/maps': maps }))).toBe(memories);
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
  expect(maxParkedWorkers(gibibytes * 2 ** 30, readFrom({ '/proc/self/limits': limits }), 2)).toBe(workers);
});
