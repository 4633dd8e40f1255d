/** Maelstrom's lin-kv workload: reads, writes and compare-and-swaps, whose history must be linearizable. */
import type { Body, NodeProgram } from '../../net/program.ts';
import client, { type ClientState, type Workload as ClientWorkload, isFinished } from '../client.ts';
import { violationOf } from '../consistency.ts';
import type { History } from '../history.ts';
import { ERROR } from '../kv.ts';
import { ABORT, excerpt, type Fields, TIMEOUT } from './messages.ts';
import { NodeFailure } from './node-process.ts';
import type { ProcessNetwork } from './process-network.ts';
import { RealTimeNode } from './real-time-node.ts';
import {
  CLIENT_TIMEOUT_MS,
  CLIENTS,
  type Judged,
  MAX_PAUSE_MS,
  readEverywhere,
  runPhases,
  type Workload,
} from './workload.ts';

/** As Maelstrom's clients do, they send each request once. */
const WORKLOAD: ClientWorkload = {
  ...{ operations: ['read', 'read', 'write', 'cas'], keys: 3, sessions: 1, roamsOneIn: 1 },
  ...{ timeoutMs: CLIENT_TIMEOUT_MS, maxAttempts: 1, retriesWrites: false, maxPauseMs: MAX_PAUSE_MS },
  untilMs: Number.POSITIVE_INFINITY,
};
const PROBE = { type: 'read', key: 0 };
/** Reads that an isolated node must get of keys that the others have changed. */
const MIN_STALE_READS = 3;

export const linKv: Workload = async (network, timing) => {
  await readEverywhere(network, PROBE, timing.timeoutMs);
  let ticks = 0;
  const programOf = (workload: ClientWorkload, nth: number): NodeProgram<ClientState> =>
    client({ ...workload, number: nth + 1 }, () => ++ticks);
  const clients = Array.from({ length: CLIENTS }, (_, nth) => startClient(network, programOf(WORKLOAD, nth)));
  const historyNow = () => clients.flatMap(({ state }) => state.history);
  let hasRecovered: boolean;
  try {
    const ended = (): History => historyNow().filter(({ endMs }) => Number.isFinite(endMs));
    await runPhases(
      network,
      timing,
      () => ended().length,
      (startMs) => couldReadStale(ended(), network.isolated, startMs),
    );
    const timeoutMs = Math.max(CLIENT_TIMEOUT_MS, timing.recoveryMs / 10);
    const final = { ...WORKLOAD, timeoutMs, untilMs: 0, finalFromMs: 0 };
    for (const [nth, one] of clients.entries()) one.program = programOf(final, nth);
    hasRecovered = await network.until(() => clients.every(({ state }) => isFinished(state, final)), timing.recoveryMs);
  } finally {
    for (const one of clients) one.stop();
  }
  await readEverywhere(network, PROBE, timing.timeoutMs);
  const history = historyNow();

  function judge(): Judged {
    const violation = violationOf(history, 'linearizable');
    if (violation?.verdict === 'fail') return { verdict: 'fail', sentence: violation.sentence };
    if (!hasRecovered) {
      const sentence = `${timing.recoveryMs / 1000} s after the workload, with the network whole, the clients still cannot write and read. If the nodes are only slow, raise --recovery.`;
      return { verdict: 'fail', sentence };
    }
    if (violation) return { verdict: 'inconclusive', sentence: `${violation.sentence} Try fewer --seconds.` };
    return { verdict: 'pass', sentence: 'The history is linearizable.' };
  }
  return { outcomes: history.map(({ operation: { type }, outcome }) => ({ type, outcome })), judge };
};

/** Have the connected nodes written since `sinceMs`, and has each isolated node then been asked for what they wrote? */
function couldReadStale(ended: History, isolated: readonly string[], sinceMs: number): boolean {
  const writes = ended.filter(
    ({ result, node, startMs }) => result?.type === 'write_ok' && startMs >= sinceMs && !isolated.includes(node),
  );
  const isLateRead = ({ operation, startMs }: History[number]): boolean =>
    operation.type === 'read' && writes.some((write) => write.operation.key === operation.key && write.endMs < startMs);
  const lateReadsAt = (node: string): number => ended.filter((call) => call.node === node && isLateRead(call)).length;
  return writes.length > 0 && isolated.every((node) => lateReadsAt(node) >= MIN_STALE_READS);
}

function startClient(network: ProcessNetwork, program: NodeProgram<ClientState>): RealTimeNode<ClientState> {
  const self = network.addClient((reply, request) => {
    // Any node may answer for the one that was asked.
    const from = node.state.history[request.msg_id! - 1].node;
    if (reply.type === 'read_ok' && reply.value !== null && typeof reply.value !== 'number') {
      const value = excerpt(JSON.stringify(reply.value));
      network.fail(new NodeFailure(from, `A read at ${from} returned ${value}, but clients write only numbers.`));
    } else node.handle({ kind: 'message', from, message: resultOf(request, reply) });
  });
  const node: RealTimeNode<ClientState> = new RealTimeNode(program, {
    ...{ self, peers: network.nodes, now: network.now, fail: network.fail },
    send: (to, message) => network.request(self, to, message),
  });
  node.handle({ kind: 'init' });
  return node;
}

/**
 * A read of null has found no key. An error that says nothing about the key of this operation is a plain rejection.
 * One without a code leaves the outcome unknown.
 */
function resultOf(request: Body, { type, in_reply_to, code, value }: Fields): Fields {
  if (type === 'read_ok' && value === null) return { type: 'error', in_reply_to, code: ERROR.keyMissing };
  if (type !== 'error') return { type, in_reply_to, ...(type === 'read_ok' && { value }) };
  const isRejection =
    (code === ERROR.keyMissing && request.type === 'write') ||
    (code === ERROR.preconditionFailed && request.type !== 'cas');
  return { type, in_reply_to, code: isRejection ? ABORT : Number.isInteger(code) ? code : TIMEOUT };
}
