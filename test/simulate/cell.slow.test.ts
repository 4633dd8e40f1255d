import { expect, test } from 'vitest';
import type { Kind, Params } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { place } from '../../src/machine/placement.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();
const machine = simulatedMachine('xeon-2s');

async function run(kind: Kind, name: string, scenarioName: string, asked: Params, ms = 0.2) {
  const subject = registry.ofKind(kind).find(({ spec }) => spec.name === name);
  const scenario = registry.scenario(kind, scenarioName);
  if (!subject) throw new Error(`no subject ${name}`);
  const params: Record<string, number> = {};
  for (const [param, { default: usual }] of Object.entries(scenario.spec.params)) params[param] = asked[param] ?? usual;
  const { cpus } = place(machine.topology, 'cores', scenario.spec.roles(params).length);
  const cell = new SimulatedCell({ subject, scenario, params, cpus, kernel: null }, machine, 1);
  const threads = await cell.trial(ms);
  const ops = threads.reduce((sum, one) => sum + one.ops, 0);
  const [start, end] = [threads.map(({ times }) => times.startNs), threads.map(({ times }) => times.endNs)];
  const ns = Number(end.reduce((a, b) => (a > b ? a : b)) - start.reduce((a, b) => (a < b ? a : b)));
  return { nsPerOp: ns / ops, violations: scenario.spec.violations(threads, params, subject.spec), threads };
}

test('locks exclude each other’s holders, and never lose an acquisition', async () => {
  const locks = registry.ofKind('lock').filter(({ spec }) => !spec.peer && !spec.control && spec.sharedBy !== 1);
  expect(locks.length).toBeGreaterThan(10);
  for (const { spec } of locks) {
    const { violations, threads } = await run('lock', spec.name, 'contended', { threads: 5 }, 0.05);
    expect(violations, spec.name).toEqual([]);
    expect(Math.min(...threads.map(({ items }) => items)), spec.name).toBeGreaterThan(0);
  }
});

test('queue locks keep their speed with many threads, spin locks do not; a striped counter scales', async () => {
  const ns = async (name: string, threads: number) => (await run('lock', name, 'contended', { threads })).nsPerOp;
  expect((await ns('mcs', 40)) / (await ns('mcs', 8))).toBeLessThan(2);
  expect((await ns('tas', 40)) / (await ns('tas', 8))).toBeGreaterThan(3);
  const add = async (name: string) => (await run('counter', name, 'add', { threads: 40 }, 0.02)).nsPerOp;
  expect((await add('fetch-add')) / (await add('striped'))).toBeGreaterThan(30);
});

test('threads that share a CPU take turns', async () => {
  const subject = registry.ofKind('lock').find(({ spec }) => spec.name === 'futex');
  const scenario = registry.scenario('lock', 'contended');
  if (!subject) throw new Error('no futex');
  const params = { threads: 3, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 };
  const cell = new SimulatedCell({ subject, scenario, params, cpus: [0, 0, 1], kernel: null }, machine, 1);
  const threads = await cell.trial(1);
  expect(scenario.spec.violations(threads, params, subject.spec)).toEqual([]);
  expect(threads.map(({ times }) => times.runDelayNs > 1_000_000n)).toEqual([true, true, false]);
});

test('threads that share a CPU run for enough time slices that a ticket lock collapses', async () => {
  const subject = registry.ofKind('lock').find(({ spec }) => spec.name === 'ticket');
  if (!subject) throw new Error('no ticket');
  const scenario = registry.scenario('lock', 'contended');
  const params = { threads: 2, insideNs: 200, outsideNs: 200, longEvery: 0, longUs: 0 };
  const cell = new SimulatedCell({ subject, scenario, params, cpus: [0, 0], kernel: null }, machine, 1);
  const [one, other] = await cell.trial(1);
  // A thread that never waits takes 415 ns.
  expect(Number(one.times.endNs - one.times.startNs) / (one.ops + other.ops)).toBeGreaterThan(800);
});

test('a line changes hands as fast as the profile says, within a socket and between two', async () => {
  const { transfer } = machine.profile.costs;
  const subject = registry.ofKind('signal').find(({ spec }) => spec.name === 'cas-one-line');
  const scenario = registry.scenario('signal', 'ping-pong');
  if (!subject) throw new Error('no cas-one-line');
  for (const [policy, expected] of [
    ['same-l3', transfer['same-l3']],
    ['cross-numa', transfer['other-package']],
  ] as const) {
    const { cpus } = place(machine.topology, policy, 2);
    const cell = new SimulatedCell({ subject, scenario, params: {}, cpus, kernel: null }, machine, 1);
    const threads = await cell.trial(1);
    const handoffs = threads.reduce((sum, { ops }) => sum + ops, 0);
    const handoffNs = Number(threads[0].times.endNs - threads[0].times.startNs) / handoffs;
    expect(handoffNs / (expected?.modified ?? 0), policy).toBeCloseTo(1, 1);
  }
});

test('hardware threads of one core, and efficiency cores, compute more slowly', async () => {
  const bigLittle = simulatedMachine('big-little');
  const ns = async (name: string, scenarioName: string, cpus: readonly number[]) => {
    const subject = registry.ofKind('dispatch').find(({ spec }) => spec.name === name);
    const scenario = registry.scenario('dispatch', scenarioName);
    if (!subject) throw new Error(`no ${name}`);
    const params: Record<string, number> = {};
    for (const [param, { default: usual }] of Object.entries(scenario.spec.params)) params[param] = usual;
    params.threads = cpus.length;
    const cell = new SimulatedCell({ subject, scenario, params, cpus, kernel: null }, bigLittle, 1);
    await cell.trial(0.1); // computes the expected result as well
    const threads = await cell.trial(0.1);
    return Number(threads[0].times.endNs - threads[0].times.startNs) / threads.reduce((sum, { ops }) => sum + ops, 0);
  };
  const twoCores = await ns('shared-index', 'mandelbrot', [0, 1]);
  expect((await ns('shared-index', 'mandelbrot', [0, 16])) / twoCores).toBeCloseTo(1 / 0.575, 1);
  expect((await ns('shared-index', 'mandelbrot', [8, 9])) / twoCores).toBeCloseTo(1 / 0.55, 1);
  // Equal shares take as long as the slower core needs.
  const mixed = await ns('static-split', 'units', [0, 8]);
  expect(mixed / (await ns('static-split', 'units', [0, 1]))).toBeCloseTo(1 / 0.55, 1);
  expect(mixed / (await ns('shared-index', 'units', [0, 8]))).toBeGreaterThan(1.3);
});

test('a trial of many fast threads ends as soon as it has shown enough', async () => {
  const { threads } = await run('counter', 'striped', 'add', { threads: 64 }, 100);
  const endNs = Math.max(...threads.map(({ times }) => Number(times.endNs)));
  expect(endNs).toBeLessThan(10e6);
  expect(Math.min(...threads.map(({ ops }) => ops))).toBeGreaterThan(1000);
});

test('a seed repeats a run', async () => {
  const [one, other] = [await run('lock', 'tas', 'contended', {}), await run('lock', 'tas', 'contended', {})];
  expect(one).toEqual(other);
});

test('a job may take longer than the explorer lets a thread run alone', async () => {
  const { violations, threads } = await run('dispatch', 'sequential', 'units', { units: 2 ** 20, unitNs: 10 });
  expect(violations).toEqual([]);
  expect(threads[0].ops).toBeGreaterThan(0);
});

test('a waiter polls again only after its pause', async () => {
  const subject = registry.ofKind('lock').find(({ spec }) => spec.name === 'ticket');
  const scenario = registry.scenario('lock', 'contended');
  if (!subject) throw new Error('no ticket');
  const pause = 300;
  const { profile } = machine;
  const slow = { ...machine, profile: { ...profile, costs: { ...profile.costs, pause } } };
  const params = { threads: 2, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 };
  const cell = new SimulatedCell({ subject, scenario, params, cpus: [0, 1], kernel: null }, slow, 1);
  const threads = await cell.trial(0.2);
  const tookNs = Number(threads[0].times.endNs - threads[0].times.startNs);
  // The two threads' pauses overlap, and each acquisition has at most one.
  const pauses = tookNs / threads.reduce((sum, { ops }) => sum + ops, 0) / pause;
  expect(pauses).toBeGreaterThan(0.5);
  expect(pauses).toBeLessThan(1);
});

test('every barrier works with more threads than three levels of a tree hold', async () => {
  for (const { spec } of registry.ofKind('barrier').filter(({ spec }) => !spec.peer && !spec.control)) {
    const { violations, threads } = await run('barrier', spec.name, 'episodes', { threads: 66 }, 0.005);
    expect(violations, spec.name).toEqual([]);
    expect(threads[0].items, spec.name).toBeGreaterThan(0);
  }
});
