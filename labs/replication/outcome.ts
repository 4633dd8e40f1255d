/** What the lab's scenarios share: how a client history becomes a trial. */
import type { ScenarioSpec, ThreadOutcome } from '../../src/contract.ts';
import type { ThreadTrial } from '../../src/lab/harness/cell.ts';
import { CannotMeasure } from '../../src/lab/harness/errors.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import type { Violation } from '../../src/replication/consistency.ts';
import type { Call, History } from '../../src/replication/history.ts';
import { isProtocol } from './protocols.ts';

/** The clients, as the one thread that counts. */
interface Clients extends ThreadOutcome {
  readonly violation?: string | undefined;
  readonly figures?: Readonly<Record<string, number>>;
}

export interface Observed {
  readonly ops: number;
  readonly durationMs: number;
  readonly samplesMs: readonly number[];
  readonly figures: Readonly<Record<string, number>>;
  readonly violation: Violation | null;
}

const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;

/** Samples are 32-bit nanoseconds. */
const MAX_SAMPLE_NS = 2 ** 31 - 1;

/** @throws CannotMeasure if the checker gave up, since an unchecked result has no speed either. */
export function clientsTrial({ ops, durationMs, samplesMs, figures, violation }: Observed): ThreadTrial & Clients {
  if (violation?.verdict === 'unknown') throw new CannotMeasure(violation.sentence);
  const startNs = process.hrtime.bigint();
  return {
    ...{ rank: 0, role: 'client', ops, items: ops, failedTries: 0, sum: 0, figures },
    ...{ errors: Number(violation !== null), violation: violation?.sentence },
    samples: Int32Array.from(samplesMs, (ms) => Math.min(ms * 1e6, MAX_SAMPLE_NS)),
    times: { ...UNKNOWN_TIMES, startNs, endNs: startNs + BigInt(Math.round(durationMs * 1e6)) },
  };
}

export function succeeded(history: History): Call[] {
  return history.filter(({ outcome }) => outcome === 'ok');
}

export const isUpdate = ({ operation }: Call): boolean => operation.type !== 'read';
export const latencyMs = ({ startMs, endMs }: Call): number => endMs - startMs;

export const UPDATE_LATENCY = {
  metric: { name: 'latency', unit: 'ns', better: 'lower' },
  operations: 'updates',
  value: 'median-sample',
} as const;

/** The parts of a scenario that only the harness needs, and the checks. */
export const DRIVEN = {
  kind: 'call',
  instances: 1,
  selves: () => [],
  refuses: (subject) => (isProtocol(subject) ? null : 'it is not a replication protocol'),
  sizeWords: () => 0,
  init: () => {},
  figures: ([{ figures = {} }]: readonly Clients[]) => figures,
  violations: ([{ errors, violation = 'The history is wrong.' }]: readonly Clients[]) =>
    errors > 0 ? [violation] : [],
} as const satisfies Partial<ScenarioSpec>;
