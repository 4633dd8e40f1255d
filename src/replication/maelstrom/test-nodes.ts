/** Tests a node in any language on one of Maelstrom's workloads. No process outlives the test. */
import { broadcast } from './broadcast.ts';
import { echo } from './echo.ts';
import { linKv } from './lin-kv.ts';
import { NodeFailure } from './node-process.ts';
import { NotSupported, ProcessNetwork } from './process-network.ts';
import type { Judged, Outcome, Timing, Workload } from './workload.ts';

export const WORKLOADS: Readonly<Record<string, Workload>> = { echo, broadcast, 'lin-kv': linKv };

/** Maelstrom's other workloads. */
export const UNSUPPORTED_WORKLOADS: readonly string[] = [
  'g-counter',
  'g-set',
  'kafka',
  'pn-counter',
  'txn-list-append',
  'txn-rw-register',
  'unique-ids',
];

export interface NodeTest extends Timing {
  readonly workload: Workload;
  /** The program and its arguments. */
  readonly command: readonly string[];
  readonly cwd: string;
  readonly nodes: number;
}

export interface Tested {
  readonly verdict: Judged['verdict'] | 'unsupported' | 'interrupted';
  readonly sentence: string;
  /** The node that broke the protocol or stopped. */
  readonly node: string | null;
  /** Empty unless the workload ran to its end. */
  readonly outcomes: readonly Outcome[];
  readonly messages: number;
  /** By node: the end of its standard error. */
  readonly logs: ReadonlyMap<string, string>;
}

/** @throws CannotStart */
export async function testNodes(test: NodeTest, signal: AbortSignal): Promise<Tested> {
  const network = new ProcessNetwork(test.nodes, signal);
  const run = await network
    .start(test.command, test.cwd, test.timeoutMs)
    .then(() => test.workload(network, test))
    .catch((error: unknown) => ({ error }));
  const ending = { logs: await network.close(), messages: network.messages, node: null, outcomes: [] };
  if ('judge' in run) return { ...ending, outcomes: run.outcomes, ...run.judge() };
  const { error } = run;
  if (error instanceof NodeFailure) return { ...ending, verdict: 'fail', sentence: error.message, node: error.node };
  if (error instanceof NotSupported) return { ...ending, verdict: 'unsupported', sentence: error.message };
  if (error !== signal.reason) throw error;
  return { ...ending, verdict: 'interrupted', sentence: 'The test was interrupted, so there is no verdict.' };
}
