/** What threads do before and after their operations count must not enter the values per operation. */
import { expect, test } from 'vitest';
import type { Kind, Params } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { measured } from '../../src/lab/measure/measured.ts';
import { place } from '../../src/machine/placement.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();

async function simulate(kind: Kind, name: string, scenarioName: string, asked: Params, ms = 1) {
  const subject = registry.ofKind(kind).find(({ spec }) => spec.name === name)!;
  const scenario = registry.scenario(kind, scenarioName);
  const defaults = Object.entries(scenario.spec.params).map(([param, spec]) => [param, spec.default]);
  const params = { ...Object.fromEntries(defaults), ...asked };
  const machine = simulatedMachine('xeon-2s');
  const { cpus } = place(machine.topology, 'cores', scenario.spec.roles(params).length);
  const cell = new SimulatedCell({ subject, scenario, params, cpus, kernel: null }, machine, 1);
  const threads = await cell.trial(ms);
  expect(scenario.spec.violations(threads, params, subject.spec)).toEqual([]);
  const trial = measured(threads, 0, 0);
  return { ...trial, nsPerOp: trial.durationNs / trial.ops, lines: cell.lines() };
}

test('a compare-and-swap handoff takes one transfer', async () => {
  const { ops, lines } = await simulate('signal', 'cas-one-line', 'ping-pong', {});
  expect(lines[0].transfers / ops).toBeCloseTo(1, 1);
});

test('the thread that computes the expected result first has no more CPU time than the trial lasts', async () => {
  const { threads, durationNs } = await simulate('dispatch', 'shared-index', 'mandelbrot', { threads: 2, rows: 64 });
  for (const { times } of threads) expect(Number(times.cpuNs) / durationNs).toBeCloseTo(1, 1);
});

test('threads that share nothing scale linearly, although one of them verifies the result', async () => {
  const one = await simulate('counter', 'per-thread', 'add', { threads: 1 }, 0.02);
  const all = await simulate('counter', 'per-thread', 'add', { threads: 44 }, 0.02);
  expect(one.nsPerOp / all.nsPerOp / 44).toBeCloseTo(1, 1);
});

test.for([
  ['counter', 'striped', 'read', 8],
  ['counter', 'fetch-add', 'add', 44],
  ['lock', 'ticket', 'contended', 16],
  ['stack', 'treiber', 'pairs', 8],
] as const)(
  '%s %s, %s, %i threads: the value does not depend on the length of the trial',
  async ([kind, name, scenario, threads]) => {
    const short = await simulate(kind, name, scenario, { threads }, 0.05);
    const long = await simulate(kind, name, scenario, { threads }, 0.5);
    expect(short.overlap).toBe(1);
    expect(Math.abs(short.nsPerOp / long.nsPerOp - 1)).toBeLessThan(0.1);
  },
);

test('a trial of slow operations lasts until each thread of a FIFO lock has had 32', async () => {
  const { threads, nsPerOp } = await simulate('lock', 'ticket', 'contended', { threads: 3, insideNs: 20_000 }, 0.1);
  expect(threads.map(({ ops }) => ops)).toEqual([32, 32, 32]);
  expect(nsPerOp).toBeGreaterThan(20_000);
});

test('the check of a barrier takes no time, and an array is named after its first word', async () => {
  const { lines } = await simulate('barrier', 'dissemination', 'episodes', { threads: 8 }, 0.05);
  expect(lines.map(({ name }) => name)).toEqual(['FLAGS onwards']);
});

test('the writers beside a reader count only the additions of the measured time', async () => {
  const alone = await simulate('counter', 'striped', 'add', { threads: 1 }, 0.05);
  const { threads, durationNs } = await simulate('counter', 'striped', 'read', { threads: 32 }, 0.05);
  for (const { items } of threads.slice(1)) expect(durationNs / items).toBeGreaterThan(alone.nsPerOp);
});
