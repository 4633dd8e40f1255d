import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { place } from '../../src/machine/placement.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { countError, countsOf } from '../../src/simulate/check/counts.ts';
import { comparableCells, compareRecord } from '../../src/simulate/check/records.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const registry = await discover();
const machine = simulatedMachine('xeon-2s');
const modified = machine.profile.costs.transfer['same-l3']?.modified ?? 0;

/** A cell of handoffs: 21 trials of 1000 to 1200 ns each with round trips of 800 ns, then 9 in which CPUs were nearer. */
function recorded(): LabResult {
  const record = recordedRun('latency');
  const found = record.cells.find((cell) => cell.subject === 'cas-one-line' && cell.backend === 'wasm' && !cell.pairs);
  if (!found) throw new Error('no handoffs');
  const trials = Array.from({ length: 30 }, (_, i) => {
    const [handoffNs, controlNs] = i < 21 ? [1000 + 10 * i, 800] : [250, 200];
    return { ...found.trials[0], startNs: String(i * 1e7), durationNs: 1000 * handoffNs, ops: 1000, controlNs };
  });
  const { cpus } = place(machine.topology, 'same-l3', 2);
  return { ...record, cells: [{ ...found, trials, placement: { ...found.placement, cpus: [...cpus] } }] };
}

async function compared(roundTrip: number | undefined) {
  const cells = await Array.fromAsync(
    compareRecord(registry, { ...machine, profile: { ...machine.profile, roundTrip } }, recorded()),
  );
  expect(cells).toHaveLength(1);
  return cells[0];
}

test('only trials count during which the CPUs were as far apart as in most', async () => {
  expect((await compared(undefined)).measuredNs).toBeCloseTo(1100);
});

test.each([
  ['took twice as long as for the profile', 400, 2],
  ['took about as long', 700, 1],
  ['are unknown for the profile', undefined, 1],
])('transfers are as slow as the round trips of the record, which %s', async (_, roundTrip, factor) => {
  expect((await compared(roundTrip)).simulatedNs / modified).toBeCloseTo(factor, 1);
});

test('a simulated run is no measurement to compare a simulation with', () => {
  const record = recordedRun('xeon-4s.locks');
  expect(record.cells.length).toBeGreaterThan(0);
  expect(comparableCells(record)).toEqual([]);
});

test('counts are per operation of all trials and threads', () => {
  const perThread = [{ failedTries: 10 }, { failedTries: 30 }];
  const trials = [
    { ops: 100, figures: { changedHands: 1 }, perThread },
    { ops: 300, figures: { changedHands: 0 }, perThread },
  ];
  expect(countsOf(trials)).toEqual({ handoffs: 0.25, failedAttempts: 0.2 });
  expect(countsOf([{ ops: 100, perThread }]).handoffs).toBeUndefined();
});

test('an event that only one side has is an error, and one that neither has is no agreement', () => {
  expect(countError(0, 0.39)).toBeCloseTo(39);
  expect(countError(0.9, 0.1)).toBeCloseTo(9);
  expect(countError(0, 0.001)).toBeUndefined();
});

test('the comparison has the failed attempts of a real and of a simulated CAS loop', async () => {
  const record = recordedRun('xeon/counters');
  const cells = record.cells.filter(({ subject, threads }) => subject === 'cas-loop' && threads === 2);
  const [loop] = await Array.fromAsync(compareRecord(registry, machine, { ...record, cells }));
  expect(loop.measuredCounts.failedAttempts).toBeGreaterThan(0.2);
  expect(loop.simulatedCounts.failedAttempts).toBeGreaterThan(0.2);
});
