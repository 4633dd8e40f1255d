/** Exercise 13.2 accepts other plans, and runs them on real threads. */
import { expect, test } from 'vitest';
import { usualCase } from '../../labs/numa/exercises/13.2-make-it-scale/cases.ts';
import { hostOf } from '../../labs/numa/exercises/13.2-make-it-scale/host.ts';
import { measure } from '../../labs/numa/exercises/13.2-make-it-scale/measure.ts';
import type { Plan } from '../../labs/numa/exercises/13.2-make-it-scale/program.ts';
import solution from '../../labs/numa/exercises/13.2-make-it-scale/solution.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { type Variant, verdictOf } from './variants.ts';

// After variants.ts, whose hooks resolve `crosscore/exercise`.
const { planOf, STEPS } = await import('../../labs/numa/exercises/13.2-make-it-scale/plans.ts');
const { itemsPerMicrosecond, PLACEMENTS } = await import('../../labs/numa/exercises/13.2-make-it-scale/results.ts');

/** Every variable gets `stride` words from word `from`, and the inputs begin at multiples of `align`. */
const spaced = (stride: string, align: string, from = 0): string => `
  let end = ${from};
  const take = () => (end += ${stride}) - ${stride};
  const layout = { seed: take(), next: [take(), take()], sum: job.teamOf.map(take), count: job.teamOf.map(take) };
  const aligned = (word) => Math.ceil(word / ${align}) * ${align};
  return { ...layout, input: [aligned(end), aligned(aligned(end) + job.items)] };`;

/** Only the pages of the inputs get a node. */
const byInput = (nodeOf: string, first = 'Math.floor'): string => `
  const nodeOf = ${nodeOf};
  const free = [...new Map(machine.cpus.map((cpu, id) => [cpu.core, { ...cpu, id }])).values()];
  const cpus = job.teamOf.map((team) => free.splice(free.findIndex(({ node }) => node === nodeOf(team)), 1)[0].id);
  const pages = [];
  for (const [team, word] of layout.input.entries())
    for (let page = ${first}(word / machine.pageWords); page * machine.pageWords < word + job.items; page++) pages[page] = nodeOf(team);
  return { cpus, pages };`;

const plan = (layout: string, placement = byInput('(team) => team')): Variant => ({
  holes: { 'return a layout': layout, 'the CPU of each thread': placement },
});
const units = (size: string): Variant => ({
  holes: { 'number of items': `const each = job.items / (job.teamOf.length / 2); return ${size};` },
});
const PADDED = spaced('machine.lineWords', 'machine.pageWords');

test.each<[string, Variant]>([
  ['all variables on node 0', plan(PADDED)],
  ['the teams on the opposite nodes', plan(PADDED, byInput('(team) => 1 - team'))],
  ['a page per variable', plan(spaced('machine.pageWords', 'machine.pageWords'))],
  ['the largest sizes on every machine', plan(spaced('32', '4096', 5))],
  [
    'one socket if it has enough cores',
    plan(
      PADDED,
      byInput('(team) => (new Set(machine.cpus.map(({ core }) => core)).size >= 2 * job.teamOf.length ? 1 : team)'),
    ),
  ],
  ['10 units per thread', units('Math.ceil(each / 10)')],
  ['100 units per thread', units('Math.ceil(each / 100)')],
  ['at least 4 items per unit', units('Math.max(4, Math.round(each / 64))')],
  ['the square root', units('Math.ceil(Math.max(Math.sqrt(each), each / 120))')],
])('correct: %s', async (_, variant) => {
  expect(await verdictOf('13.2', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  ['the slow layout', plan('return SLOW.layout(job);'), /^layout.*holds seed, next\[0\]/],
  ['the slow units', units('SLOW.unitSize()'), /^work units/],
  ['the slow placement', plan(PADDED, 'return SLOW.placement(job);'), /^placement/],
  ['one word less than a line', plan(spaced('(machine.lineWords - 1)', 'machine.pageWords')), /^layout/],
  [
    'inputs that are aligned to lines',
    plan(spaced('machine.lineWords', 'machine.lineWords')),
    /^placement.*input\[0\] and input\[1\]/,
  ],
  ['assumes small pages', plan(spaced('machine.lineWords', '1024')), /^placement.*4096 per page/],
  [
    'the memory on the other node',
    plan(PADDED, byInput('(team) => team').replace('= nodeOf(team);', '= 1 - team;')),
    /^placement.*is on node/,
  ],
  ['a fractional unit', units('each / 30'), /must be an integer/],
  ['five units per thread', units('Math.ceil(each / 5)'), /idle/],
  ['300 units per thread', units('Math.ceil(each / 300)'), /transfers/],
  ['at most 512 items per unit', units('Math.min(512, Math.ceil(each / 40))'), /199,000 items/],
  ['no layout', plan('return null;'), /layout.next is undefined/],
  ['no CPUs', plan(PADDED, 'return { cpus: [], pages: [] };'), /must be an array of 4 CPU numbers/],
])('wrong: %s', async (_, variant, diagnosis) => {
  expect(await verdictOf('13.2', variant)).toMatch(diagnosis);
});

test("the simulation agrees with the handout's answers", () => {
  expect(itemsPerMicrosecond(solution, 16, 'nothing')).toBeLessThan(1.5 * itemsPerMicrosecond(solution, 2, 'nothing'));
  const times = STEPS.map((step) => 1 / itemsPerMicrosecond(solution, 16, step));
  const [layout, unitSize, placement] = times.slice(1).map((time, at) => times[at] - time);
  expect(layout).toBeGreaterThan(unitSize);
  expect(unitSize).toBeGreaterThan(placement);
  expect(placement).toBeGreaterThan(0);
});

test('a two-socket host gives each team four cores of one node, and a laptop is split in halves', () => {
  const { topology } = simulatedMachine('xeon-2s');
  const host = hostOf(topology);
  const used = host?.cpuIds.map((id) => topology.cpus.find((cpu) => cpu.id === id)) ?? [];
  expect(host?.nodeIds).toEqual([0, 1]);
  expect(used.map((cpu) => cpu?.numa)).toEqual([0, 0, 0, 0, 1, 1, 1, 1]);
  expect(new Set(used.map((cpu) => cpu?.core)).size).toBe(8);
  expect(hostOf(simulatedMachine('laptop').topology)?.nodeIds).toBeNull();
  expect(hostOf(simulatedMachine('core:1 pu:2').topology)).toBeNull();
});

test('every step computes the right result on real threads, also with bound pages', async ({ skip }) => {
  const topology = readTopology();
  const host = hostOf(topology);
  if (!host) return skip('needs two cores');
  const { job } = usualCase(host.cpuIds.length, 5000);
  const plans = STEPS.map((step) => planOf(solution, job, host.machine, step) as Plan);
  const node = topology.numa[0]?.id ?? 0;
  const timings = await measure(plans, { ...host, nodeIds: host.nodeIds ?? [node, node] });
  expect(timings.map(({ elapsedMs }) => elapsedMs.length)).toEqual([5, 5, 5, 5]);
  const overlapping = { ...plans[1], layout: { ...plans[1].layout, count: plans[1].layout.sum } };
  await expect(measure([overlapping], host)).rejects.toThrow('wrong result');
});

test('placement matters for memory-bound work, up to the ratio of the memory latencies', async () => {
  const [compute, memory] = (await PLACEMENTS.rows({ path: '', program: solution })).map(([, own, ...others]) =>
    others.map((cell) => Number.parseFloat(cell) / Number(own)),
  );
  expect(Math.max(...compute)).toBeLessThan(1.05);
  expect(memory[0]).toBeGreaterThan(1.15);
  expect(memory[1]).toBeCloseTo(137 / 95, 1);
});
