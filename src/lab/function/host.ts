/** This machine, with the function's process in place of the harness's threads. */
import { duration } from '../../io/quantity.ts';
import type { MachineWarning } from '../../machine/types.ts';
import type { MeasuredCell, ThreadTrial } from '../harness/cell.ts';
import { CannotMeasure } from '../harness/errors.ts';
import { TIMES, type Times } from '../harness/task.ts';
import type { Host } from '../measure/host.ts';
import type { Settings } from '../plan/settings.ts';
import type { Started } from './function-process.ts';
import { caseMs, passMsOf, startUpMs, variantOf } from './plan.ts';
import type { Mismatch, Timing, Variant } from './protocol.ts';

/** A trial may take so many times its expected time, plus `--timeout`. */
const MAX_SLOWDOWN = 10;

interface Probed extends Started {
  readonly timeoutS: number;
  /** Gets the first wrong result of each method. */
  readonly mismatches: Map<string, Mismatch>;
}

export function functionHost(machine: Host, probed: Probed, settings: Settings): Host {
  const { probe } = probed;
  return {
    ...machine,
    settings: () => settings,
    estimate: async ({ cells, cpus }) =>
      new Map(
        cells.map((cell) => {
          const blocks = Math.min(settings.blocks, cell.singleShot?.maxBlocks ?? settings.blocks);
          return [cell, caseMs(variantOf(cell), probe, { ...settings, blocks }, cpus)];
        }),
      ),
    prepare: async () => ({ kernels: new Map(), openCell: (setup) => openCell(variantOf(setup), probed, settings) }),
    get warnings() {
      return [...machine.warnings, ...warningsOf(probed)]; // the function may print at any time
    },
  };
}

function openCell(variant: Variant, probed: Probed, { keepsThreads }: Settings): MeasuredCell {
  const { child, probe, timeoutS, mismatches } = probed;
  const expectedMs = MAX_SLOWDOWN * passMsOf(variant, probe, 1) + startUpMs(variant.threads, probe, 1);
  const limitS = timeoutS + Math.floor(expectedMs / 1000);
  return {
    threads: variant.threads,
    async trial(durationMs) {
      const startNs = process.hrtime.bigint();
      const timing = await child.trial(variant, durationMs, limitS);
      if (timing.mismatch && !mismatches.has(variant.method)) mismatches.set(variant.method, timing.mismatch);
      return [callerTrial(timing, startNs)];
    },
    move: () => Promise.reject(new CannotMeasure('its threads are not pinned')),
    async close() {
      if (!keepsThreads)
        await child.release(variant, limitS).catch((error) => {
          if (!(error instanceof CannotMeasure)) throw error;
        });
      return Array(variant.threads).fill({ pinned: false, verified: false, reason: 'not asked for', memory: null });
    },
  };
}

const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;

/** The thread that calls `map` stands for all. */
function callerTrial({ ops, durationNs, wrong }: Timing, startNs: bigint): ThreadTrial {
  const times = { ...UNKNOWN_TIMES, startNs, endNs: startNs + BigInt(Math.round(durationNs)) };
  const unused = { failedTries: 0, sum: 0, samples: new Int32Array() };
  return { rank: 0, role: 'caller', ops, items: ops, errors: wrong, ...unused, times };
}

function warningsOf({ child, probe }: Probed): MachineWarning[] {
  const { items, measuredItems, alteredItem, alteredResult, cache, overlap } = probe;
  const atOnce = measuredItems * (overlap?.copies ?? 1);
  const found = {
    sampled:
      measuredItems < items &&
      `To fit the budget, a sample of ${measuredItems} of the ${items} items was measured. A larger --budget measures more.`,
    overlap:
      probe.isAsync &&
      !overlap?.error &&
      atOnce < items &&
      `Promise.all was measured with ${atOnce} calls at once. With all ${items}, it may reach a limit of memory, files or connections.`,
    cached:
      cache !== null &&
      `A repeated call for an item took only ${duration(1e6 * cache.repeatedMs)}, as if results were cached. So the times are those of first calls, on fresh threads. Each thread fills a cache of its own: if your program mostly repeats items, keep the loop.`,
    'not-deterministic':
      !probe.isDeterministic &&
      'The function returns different results for the same items, so the results of the threads were not verified.',
    mutates:
      probe.mutatesItems &&
      'The function changes its argument. Threads change only a copy, so your items would stay as they are. Each pass got fresh items.',
    'altered-item': alteredItem !== null && lostClass('items', alteredItem),
    'altered-result': alteredResult !== null && lostClass('results', alteredResult),
    prints: child.hasPrinted && 'The module prints. Its output was discarded, but printing counts in the times.',
    compiled:
      child.tsx !== null &&
      'Node.js cannot run this TypeScript by itself, so tsx loaded it, which counts in the start-up. Compiled JavaScript starts faster.',
  };
  return Object.entries(found).flatMap(([code, message]) =>
    message === false ? [] : [{ code: `function/${code}`, severity: 'warn', message, evidence: {}, cure: null }],
  );
}

function lostClass(what: string, name: string): string {
  return name === 'Buffer'
    ? `The ${what} hold a Buffer. pool().module() keeps it, but Piscina passes a Uint8Array.`
    : `Copies of the ${what} lack the class ${name} and its methods. Pass plain data between threads, and create the instances where you use them.`;
}
