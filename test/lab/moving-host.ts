/** Runs a lab in virtual time on a guest whose host moves its CPUs. */
import { vi } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLab } from '../../src/lab/find.ts';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { compilePlan } from '../../src/lab/measure/compile-plan.ts';
import { measureLab, planLab } from '../../src/lab/measure/measure.ts';
import { RoundTrip } from '../../src/lab/measure/round-trip.ts';
import type { OverviewTable, RunFields } from '../../src/results/format/schema.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

export const [NEAR, FAR] = [60, 450];
/** Caching gains 12x when near, and 24x when far. */
export const ITEM_NS: Record<string, Record<number, number>> = {
  'spsc-cached': { [NEAR]: 5, [FAR]: 10 },
  'spsc-padded': { [NEAR]: 60, [FAR]: 240 },
};
/** Two cases take this long for a block, with their controls. */
const BLOCK_MS = 109;

const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;
const QUIET = { step() {}, end() {} };
export const [ringLab, registry] = await Promise.all([findLab('ringbuf'), discover()]);

/** @param roundTripAt - gets the time in blocks. @param controlAt - what the control reads, if not the truth. */
export async function runOnMovingHost(
  roundTripAt: (blocks: number) => number,
  { controlAt = roundTripAt, isSliced = true } = {},
) {
  let nowMs = 0;
  const openCell = ({ subject }: CellSetup): MeasuredCell => {
    const trial = async (ms: number): Promise<ThreadTrial[]> => {
      const ns = ITEM_NS[subject.spec.name][roundTripAt((nowMs + ms / 2) / BLOCK_MS)];
      const ops = Math.round((1e6 * ms) / ns);
      const times = { ...UNKNOWN_TIMES, startNs: BigInt(1e6 * nowMs), endNs: BigInt(1e6 * (nowMs + ms)) };
      nowMs += ms;
      const counts = { errors: 0, failedTries: 0, sum: 0, items: ops, samples: Int32Array.of(ns), times };
      return ['producer', 'consumer'].map((role, rank) => ({ ...counts, rank, role, ops: rank * ops }));
    };
    const report = { pinned: true, verified: true, reason: null, memory: null };
    return { threads: 2, trial, move: () => trial(1), close: async () => Array(2).fill(report) };
  };
  const host = { ...simulatedHost(simulatedMachine('core:2'), 1), isSimulated: false, warnings: [] };
  host.prepare = async (plan) => ({ kernels: await compilePlan(plan, QUIET), openCell });
  const choice = {
    effort: 'quick',
    subjects: Object.keys(ITEM_NS),
    backends: ['js'],
    threads: null,
    pin: 'cores',
    capacitySlots: 1024,
  } as const;
  const lab = { ...ringLab, sections: ringLab.sections.slice(0, 1) };
  const planned = planLab(lab, {
    choice,
    registry,
    host,
    budgetS: null,
    seed: 1,
    runs: 1,
    label: null,
    command: 'npm run lab:ringbuf',
  });
  const machine = {
    ...planned.machine,
    id: 'guest',
    topology: { ...planned.machine.topology, source: 'sysfs', trust: 'virtual' },
  } as const;
  const settings = {
    blocks: 6,
    trialsPerVisit: 1,
    trialMs: 52,
    warmupTrialMs: 0,
    mostWarmupTrials: 0,
    ...(isSliced && { sliceMs: 4 }),
  };
  const tables: OverviewTable[] = [];
  const progress = { visit() {}, trial() {}, table: (table: OverviewTable) => void tables.push(table) };
  const onStart = (): void => {
    const startMs = Math.ceil(performance.now());
    vi.spyOn(performance, 'now').mockImplementation(() => startMs + nowMs);
    vi.spyOn(Date, 'now').mockImplementation(() => nowMs);
    vi.spyOn(RoundTrip.prototype, 'measure').mockImplementation(async () => controlAt(nowMs++ / BLOCK_MS));
  };
  try {
    const options = { compiling: QUIET, progress, onStart, signal: new AbortController().signal, noiseFloor: null };
    const record: RunFields = await measureLab({ ...planned, machine, settings }, options);
    return { record, tables, blocks: nowMs / BLOCK_MS };
  } finally {
    vi.restoreAllMocks();
  }
}
