/** Maelstrom's echo workload: every request must come back with its payload. */
import { counted } from '../../io/counted.ts';
import { excerpt } from './messages.ts';
import { NodeFailure } from './node-process.ts';
import { CLIENTS, MAX_PAUSE_MS, type Outcome, runPhases, type Workload } from './workload.ts';

export const echo: Workload = async (network, timing) => {
  const { nodes } = network;
  const outcomes: Outcome[] = [];
  let [requests, isOver] = [0, false];

  async function runClient(): Promise<void> {
    const call = network.caller();
    while (!isOver) {
      const node = nodes[requests % nodes.length];
      const request = { type: 'echo', echo: `Please echo ${requests++}` };
      const reply = await call(node, request, timing.timeoutMs);
      if (reply === null) throw network.silent(node, request, timing.timeoutMs);
      if (reply.type === 'error' || reply.echo !== request.echo)
        throw new NodeFailure(
          node,
          `Expected ${node} to echo "${request.echo}", found ${excerpt(JSON.stringify(reply))}.`,
        );
      outcomes.push({ type: request.type, outcome: 'ok' });
      await network.until(() => false, MAX_PAUSE_MS * Math.random());
    }
  }

  const clients = Promise.all(Array.from({ length: CLIENTS }, runClient));
  clients.catch(network.fail);
  await runPhases(network, timing, () => outcomes.length);
  isOver = true;
  await clients;
  return {
    outcomes,
    judge: () => ({ verdict: 'pass', sentence: `The nodes echoed all ${counted(outcomes.length, 'request')}.` }),
  };
};
