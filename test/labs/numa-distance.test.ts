/** The NUMA lab's table of near and far, on invented machines whose ratios are known. */
import { expect, test } from 'vitest';
import numa from '../../labs/numa/lab.ts';
import { readNamed } from '../../src/compare/shared/runs/read-sides.ts';
import type { Html } from '../../src/io/html/html.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { type Choice, type Plan, planRun } from '../../src/lab/plan/plan.ts';
import { renderTraffic } from '../../src/report/traffic/block.ts';
import { BARRIER_DISTANCE_ERROR, MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings, sectionFindings } from '../../src/results/text/finding-text.ts';
import { minGain } from '../../src/results/values/contest.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { simulateTraffic } from '../../src/simulate/traffic/traffic.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { registry } from './invented-runs.ts';
import { type InventedMachine, inventedScreen, MACHINES, type Timing } from './invented-screens.ts';

const SOCKETS = { shape: { packages: 2, coresPerL3: 8 } };
const FAR_NS: Record<string, number> = {
  striped: 100,
  'spsc-cached': 120,
  'spsc-padded': 180,
  dissemination: 220,
  hmcs: 110,
};

const timing: Timing = (subject, { scenario, memory, nodes }, span) => {
  if (memory !== null) return memory.node === nodes[0] ? 100 : 140;
  if (span('l3') === 1) return 100;
  return scenario.spec.name === 'ping-pong' ? 250 : (FAR_NS[subject] ?? 200);
};

function planOn({ shape }: InventedMachine, choice: Partial<Choice> = {}): Plan {
  const usual = { effort: 'default', subjects: null, backends: ['wasm'], threads: null, pin: 'cores' } as const;
  return planRun(numa, registry, syntheticTopology(shape), { ...usual, capacitySlots: 1024, ...choice });
}

const { record, tables } = inventedScreen('numa', SOCKETS, timing);

test('the first table has the ratio of each way to coordinate, and draws it', () => {
  const [{ heads, rows, barColumn, barQuantity }] = tables;
  expect(barQuantity).toBe('slowdown');
  expect(heads).toEqual(['near', 'other socket', 'ratio']);
  expect(rows.map(({ values }) => Number.parseFloat(values[barColumn]))).toEqual([1, 1.4, 1.2, 1.8, 2.5, 2.2, 2, 1.1]);
  expect(screenFindings(record.overview).map(({ figure }) => figure.estimate.toFixed(1))).toEqual([
    '2.5',
    '1.2',
    '2.0',
  ]);
});

test('with one node, far is another L3 cache, and neither memory nor a NUMA-aware lock has a row', () => {
  const [{ heads, rows }] = inventedScreen('numa', MACHINES['two L3 caches'], timing).tables;
  expect(heads[1]).toContain('L3');
  expect(rows.map(({ values }) => Number.parseFloat(values[2]))).toEqual([1, 1.2, 1.8, 2.5, 2.2, 2]);
});

test('far is the other socket, even if another node is nearer', () => {
  const { sections } = planOn({ shape: { packages: 2, nodesPerPackage: 2, coresPerL3: 4 } });
  const locks = sections.find(({ spec }) => spec.id === 'distance-lock')!.cells;
  expect(new Set(locks.map(({ nodes }) => nodes.join('')))).toEqual(new Set(['0000', '0022']));
});

test('a lock that is added as the winner is compared with its own near case', () => {
  const fast: Timing = (subject, cell, span) => (subject === 'clh' ? 10 * span('l3') : timing(subject, cell, span));
  const [{ rows }] = inventedScreen('numa', SOCKETS, fast).tables;
  expect(rows.find(({ name }) => name === 'clh')?.values.map(Number.parseFloat)).toEqual([10, 20, 2]);
});

test.for(['two CPUs', 'a hybrid laptop', 'a Mac'] as const)('%s: only memory, then how to simulate', (name) => {
  const screen = inventedScreen('numa', MACHINES[name], timing);
  expect(new Set(screen.record.cells.map(({ kind }) => kind))).toEqual(new Set(['walk']));
  expect(screen.lines.at(-1)).toMatch(/npm run lab:numa .* --machine xeon-2s$/);
});

test('the quick preset, which the suite uses, has no case of the table, and a simulation none of bandwidth', () => {
  const ids = ({ sections }: Plan): string[] => sections.map(({ spec }) => spec.id);
  expect(ids(planOn(SOCKETS, { effort: 'quick' }))).toEqual(['latency', 'bandwidth', 'handover']);
  const simulated = planOn(SOCKETS, { isSimulated: true });
  expect(ids(simulated)).not.toContain('bandwidth');
  expect(simulated.whyEmpty?.get('bandwidth')?.reason).toContain('not modelled');
  expect(ids(planOn(SOCKETS, { isSimulated: true, subjects: ['sequential-read'] }))).toEqual(['bandwidth']);
});

test('in a simulation, only far over near of the same work has the smaller margin', () => {
  const simulated: LabResult = { ...record, cells: record.cells.map((cell) => ({ ...cell, simulated: true })) };
  const [[near, far], [otherNear]] = ['spsc-cached', 'spsc-padded'].map((name) =>
    simulated.cells.filter(({ subject, scenario }) => subject === name && scenario === 'throughput'),
  );
  expect(minGain(simulated, far, near)).toBe(1.5);
  expect(minGain(simulated, far, otherNear)).toBe(MODEL_MARGIN.rings);
  expect(minGain(simulated, near, near)).toBe(MODEL_MARGIN.rings);
});

test('the barrier’s ratio comes with the model’s error only in a simulation', async () => {
  const [stored] = readNamed('reports/gallery/xeon-4s.simulated/numa.json.gz', 'numa');
  const statesError = (run: LabResult): boolean[] =>
    [run.overview.tables[0], sectionFindings(run, { id: 'distance-barrier' })].map((part) =>
      JSON.stringify(part).includes(`by ${BARRIER_DISTANCE_ERROR}x`),
    );
  expect(statesError(await reconcluded(stored.record))).toEqual([true, true]);
  expect(statesError(record)).toEqual([false, false]);
});

test('the diagrams group the cores by node, and the FIFO lock crosses far more often', async () => {
  const machine = { ...simulatedMachine('xeon-2s'), topology: syntheticTopology(SOCKETS.shape) };
  const run = { spec: numa.traffic, plan: planOn(SOCKETS), record, machine };
  const traffic = (await simulateTraffic(run, new AbortController().signal, (_, error) => expect.fail(error.message)))!;
  const [fifo, aware] = traffic.diagrams.map(({ lanes, messages }) => {
    expect(lanes.map(({ node }) => node)).toEqual([0, 0, 0, 0, 1, 1, 1, 1]);
    return messages.filter(({ from, to }) => lanes[from].node !== lanes[to].node).length;
  });
  expect(fifo).toBeGreaterThan(4 * aware);
  const page = renderTraffic({ ...record, traffic }) as Html;
  expect(page.text.match(/class="boundary"/g)).toHaveLength(2);
  expect(page.text).toContain(`nodes: ${fifo} of`);
});
