/** The lab's own scenarios, run by their drivers. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import lab from '../../labs/replication/lab.ts';
import { THREE_CONTINENTS } from '../../labs/replication/links.ts';
import { discover } from '../../src/kernel/registry.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import { type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { SETTINGS } from '../../src/lab/plan/settings.ts';
import { readTopology } from '../../src/machine/topology.ts';
import type { NodeProgram } from '../../src/net/program.ts';
import { PARTS } from '../../src/net/workers/stopwatch.ts';
import raft from '../../src/replication/protocols/raft.ts';
import agreement from '../../src/report/views/agreement.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { createRandom } from '../../src/stats/random.ts';
import { invent, recordOf } from './invented-runs.ts';

const whole = planRun(lab, await discover(), readTopology(), {
  ...{ effort: 'default', subjects: ['raft'], backends: ['js'], threads: null, pin: 'none', capacitySlots: 1024 },
});

async function measure(section: string, change = (cell: PlannedCell) => cell, trialMs = 1) {
  const found = whole.sections.find(({ spec }) => spec.id === section)!;
  const cells = found.cells.map(change);
  const plan = { ...whole, cells, sections: [{ ...found, cells }], control: undefined };
  const settings = { ...SETTINGS.quick, blocks: 1, trialMs };
  const runs = await runPlan(plan, new Map(), settings, 7, { visit() {}, trial() {} }, new AbortController().signal);
  return recordCells(plan, runs).cells;
}

/** A loaded machine needs a longer trial. */
async function onThreads(section: string, change?: (cell: PlannedCell) => PlannedCell) {
  for (let trialMs = 1; ; trialMs += 200) {
    const cells = await measure(section, change, trialMs);
    if (cells.every(({ error, trials }) => error ?? trials[0].ops > 100)) return cells;
  }
}

const LIAR = {
  init() {},
  onMessage(node, from, { type, msg_id }) {
    node.send(from, { type: `${type}_ok`, value: -1, in_reply_to: msg_id } as never);
  },
} satisfies NodeProgram;

test('the round trips between the cities are those that the handout names', () => {
  const shortest = { ...createRandom(1), next: () => 0 };
  const roundTrip = (from: string, to: string) => Math.round(2 * THREE_CONTINENTS.latency(shortest, from, to));
  expect([roundTrip('client1', 'n1'), roundTrip('n1', 'n2'), roundTrip('n3', 'n1'), roundTrip('n2', 'n3')]).toEqual([
    0, 56, 109, 96,
  ]);
});

test('a simulated update of Raft takes two round trips, is marked as simulated, and repeats with its seed', async () => {
  const [lan, continents] = await measure('links');
  expect(lan.trials[0].value).toBeGreaterThanOrEqual(200e3);
  expect(lan.trials[0].value).toBeLessThanOrEqual(220e3);
  expect(continents.trials[0].value).toBeGreaterThan(55e6);
  expect([lan.simulatedNetwork, lan.simulated, lan.warmup.trials]).toEqual([true, undefined, 0]);
  expect((await measure('links'))[1].trials[0].value).toBe(continents.trials[0].value);
});

test('a crash and a partition stop Raft for an election timeout, and then it recovers', async () => {
  const [none, ...faults] = (await measure('faults')).map(({ trials }) => trials[0].value! / 1e6);
  expect(none).toBeLessThan(20);
  expect(faults.map((ms) => ms > 20 && ms < 150)).toEqual([true, true]);
});

test('Raft runs over rings and over postMessage, with its messages counted and its latencies kept', async () => {
  const cells = await onThreads('transport');
  expect(cells.map(failureOf)).toEqual([null, null]);
  for (const { trials, latency, simulatedNetwork } of cells) {
    expect(trials[0].figures?.messagesPerOp).toBeGreaterThan(2);
    expect([latency?.unit, simulatedNetwork]).toEqual(['ns', undefined]);
  }
});

test('a profiled run splits the working time into parts, over rings and over postMessage', async () => {
  const cells = await onThreads('profile');
  expect(cells.map(failureOf)).toEqual([null, null]);
  for (const { trials } of cells) {
    const shares = PARTS.map((part) => trials[0].figures?.[`${part}Share`] ?? 0);
    expect(Math.min(...shares)).toBeGreaterThan(0);
    expect(shares.reduce((sum, share) => sum + share)).toBeCloseTo(1, 2);
  }
});

test('a store with wrong answers has no result, simulated or on threads', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'liar.ts');
  writeFileSync(path, `export default { init() {}, ${LIAR.onMessage} };`);
  const { invariant: _, ...protocol } = { ...raft, program: () => LIAR };
  const lying = (cell: PlannedCell) => ({ ...cell, subject: { path, spec: { ...cell.subject.spec, protocol } } });
  const cells = [
    ...(await measure('links', lying)),
    ...(await measure('faults', lying)),
    ...(await onThreads('threads', lying)),
  ];
  for (const cell of cells) expect(failureOf(cell), cell.id).toContain('not linearizable');
});

test.for([
  [2, ['measured', 'measured, oversubscribed', 'simulated LAN', 'simulated continents']],
  [8, ['measured', 'simulated LAN', 'simulated continents']],
] as const)('on %i CPUs, the first chart marks its points and names each consistency', ([coresPerL3, marks]) => {
  const record = recordOf(invent(lab, { coresPerL3 }), () => ({ ns: 1000 }));

  const { chart, table } = agreement.build(record);
  expect(chart?.data.datasets.map(({ label }) => label)).toEqual(marks);
  const names = table?.rows.map(([name]) => name);
  expect(names?.[0]).toBe('Compare-and-swap');
  expect(names).toEqual(
    expect.arrayContaining(['Mutex', 'Owner thread', 'raft, linearizable', 'zab, sequential', 'dynamo, eventual']),
  );
});
