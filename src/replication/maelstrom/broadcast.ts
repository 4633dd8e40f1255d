/** Maelstrom's broadcast workload: every acknowledged value must reach every node. */
import { counted } from '../../io/counted.ts';
import { type Addition, fatesOf, type Read } from '../../net/judges/broadcast-set.ts';
import { topology } from '../../net/topologies.ts';
import { DEFINITE_ERRORS } from '../client.ts';
import { excerpt, type Fields } from './messages.ts';
import { NodeFailure } from './node-process.ts';
import {
  CLIENT_TIMEOUT_MS,
  CLIENTS,
  type Judged,
  MAX_PAUSE_MS,
  type Outcome,
  readEverywhere,
  runPhases,
  type Workload,
} from './workload.ts';

const READ = { type: 'read' };
const FINAL_READ_GAP_MS = 200;

export const broadcast: Workload = async (network, timing) => {
  const { nodes } = network;
  await network.tellAll(() => ({ type: 'topology', topology: topology('grid', nodes.length) }), timing.timeoutMs);
  await readEverywhere(network, READ, timing.timeoutMs);
  const additions: Addition[] = [];
  const outcomes: Outcome[] = [];
  let [values, isOver] = [0, false];

  /** @throws NodeFailure if a value is invented. */
  function valuesIn(node: string, reply: Fields): Set<number> {
    const messages = reply.type === 'read_ok' ? ((reply.messages as number[] | null) ?? []) : [];
    const invented = messages.find((value) => !(Number.isInteger(value) && value >= 0 && value < values));
    if (invented === undefined) return new Set(messages);
    throw new NodeFailure(
      node,
      `A read at ${node} returned ${excerpt(JSON.stringify(invented))}, which no client broadcast.`,
    );
  }

  async function runClient(): Promise<void> {
    const call = network.caller();
    for (let nth = 0; !isOver; nth++) {
      const node = nodes[Math.floor(Math.random() * nodes.length)];
      const request: Fields = nth % 2 === 0 ? { type: 'broadcast', message: values++ } : READ;
      const reply = await call(node, request, CLIENT_TIMEOUT_MS);
      const isOk = reply !== null && reply.type !== 'error';
      const isRejected = DEFINITE_ERRORS.includes(reply?.code as number);
      outcomes.push({ type: request.type, outcome: isOk ? 'ok' : isRejected ? 'fail' : 'unknown' });
      if (isOk && request !== READ) additions.push({ value: request.message as number, acknowledgedMs: network.now() });
      else if (isOk) valuesIn(node, reply); // it may be stale
      await network.until(() => false, MAX_PAUSE_MS * Math.random());
    }
  }

  const clients = Array.from({ length: CLIENTS }, () => runClient().catch(network.fail));
  await runPhases(network, timing, () => outcomes.length);
  isOver = true;
  await Promise.all(clients);

  const deadlineMs = network.now() + timing.recoveryMs;
  let finals: Read[];
  for (; ; await network.until(() => false, FINAL_READ_GAP_MS)) {
    const atMs = network.now();
    const replies = await readEverywhere(network, READ, timing.timeoutMs);
    finals = replies.map((reply, nth) => ({ node: nodes[nth], atMs, values: valuesIn(nodes[nth], reply) }));
    if (atMs >= deadlineMs || finals.every((read) => additions.every(({ value }) => read.values.has(value)))) break;
  }

  function judge(): Judged {
    if (additions.length === 0) return { verdict: 'fail', sentence: 'No node acknowledged a broadcast.' };
    const fates = fatesOf(additions, finals);
    const lost = fates.filter(({ fate }) => fate === 'lost');
    const all = counted(additions.length, 'acknowledged value');
    if (lost.length === 0) return { verdict: 'pass', sentence: `Every node has all ${all}.` };
    const example = `${timing.recoveryMs / 1000} s after the workload, ${lost[0].missed?.node} still lacks ${lost[0].value}`;
    const advice =
      'Send a value again until its receiver acknowledges it; if the nodes are only slow, raise --recovery.';
    return { verdict: 'fail', sentence: `${lost.length} of ${all} did not reach every node: ${example}. ${advice}` };
  }
  return { outcomes, judge };
};
