/** Part 3: clients ask for IDs in bursts, just before and after the steps of the clock and the crashes. */
import {
  type Fault,
  fail,
  type Generated,
  ms,
  type Network,
  type NetworkTrial,
  type Topology,
  type Verdict,
} from 'crosscore/exercise';
import type { Message } from './solution.ts';

type Nodes = Network<unknown, Message>;
type Request = ReturnType<Nodes['request']>;
/** The requests of a run. */
type Plan = { readonly node: string; readonly atMs: number }[];

const NODES = 16;
const SEQUENCES = 16;
const MAX_REPLY_MS = 50;
const MAX_AHEAD_MS = 100;
const MAX_REQUESTS = 400;
/** Later than all steps back together, so that no wall clock is negative. */
const START_MS = 20_000;
/** The steps of a node's clock, and so its crash loops, are about this far apart. */
const PERIOD_MS = 600;
const FOREVER = Number.MAX_VALUE;
const SHOWN_IDS = 6;

/** `size` of the nodes n0 to n15, without links. */
export function someNodes({ size, random }: Generated): Topology {
  const names = random.shuffled(Array.from({ length: NODES }, (_, i) => `n${i}`));
  return Object.fromEntries(names.slice(0, size).map((name) => [name, []]));
}

/** For each node: up to `maxSteps` steps of its clock, and up to `maxCrashes` crashes, often close to a step. */
export function clockFaults(maxSteps: number, maxCrashes: number) {
  return ({ nodes, random }: Omit<NetworkTrial, 'faults'>): Fault[] =>
    nodes.flatMap((node) => {
      const upTo = (max: number): number[] => Array(max && 1 + random.below(max)).fill(0);
      const steps = upTo(maxSteps).map((_, i): Fault => {
        const byMs = (1 + random.below([3, 200, 5000][random.below(3)])) * (random.below(3) === 0 ? 1 : -1);
        return {
          kind: 'skew',
          nodes: [node],
          byMs,
          startMs: START_MS + PERIOD_MS * i + random.below(200),
          endMs: FOREVER,
        };
      });
      const crashes = upTo(maxCrashes).flatMap((_, i): Fault[] => {
        const startMs = (steps[i]?.startMs ?? START_MS + PERIOD_MS * i) + [-1, 0, 5, 100][random.below(4)];
        const endMs = startMs + [0, 1, 80][random.below(3)];
        const again = random.below(4) === 0 ? [endMs + 4, endMs + 8] : [];
        const periods = [{ startMs, endMs }, ...again.map((atMs) => ({ startMs: atMs, endMs: atMs }))];
        return periods.map((period) => ({ kind: 'crash', nodes: [node], ...period }));
      });
      return [
        { kind: 'skew', nodes: [node], byMs: random.below(2000), startMs: 0, endMs: FOREVER },
        ...steps,
        ...crashes,
      ];
    });
}

/** Bursts around each fault. */
export function bursts({ nodes, faults, random, size }: NetworkTrial): Plan {
  return nodes.flatMap((node) => {
    // A clock that stepped back shows the same times again when it has caught up.
    const moments = faultsOf(node, faults).flatMap((one) => {
      const startMs = Math.max(one.startMs, START_MS - 200);
      return [startMs, one.kind === 'skew' ? startMs + Math.abs(one.byMs) : one.endMs];
    });
    const times = moments.flatMap((atMs) => [atMs - 1, atMs, atMs + 1]).filter(() => random.below(3) > 0);
    const counts = size === 1 ? [1, 1, 1, 2, 2, 3, SEQUENCES, SEQUENCES + 1, 40, 40, 150, MAX_REQUESTS] : [1, 2, 3];
    const all = random.shuffled(times).flatMap((atMs) => Array(counts[random.below(counts.length)]).fill(atMs));
    return all.slice(0, MAX_REQUESTS).map((atMs: number) => ({ node, atMs }));
  });
}

/** The worst case for a node that skips timestamps when it restarts: the skips and those of a full burst add up. */
export const CRASH_LOOP = {
  faults({ nodes, random }: Omit<NetworkTrial, 'faults'>): Fault[] {
    const gapMs = [1, 4][random.below(2)];
    return [1, 2, 3].map((i) => ({ kind: 'crash', nodes, startMs: START_MS + i * gapMs, endMs: START_MS + i * gapMs }));
  },
  /** A request before the first crash and after each restart. One of them is a burst. */
  plan({ nodes: [node], faults, random }: NetworkTrial): Plan {
    const times = [START_MS, ...faults.map(({ endMs }) => endMs)];
    const burst = Array<number>(MAX_REQUESTS - times.length).fill(times[random.below(times.length)]);
    return [...times, ...burst].map((atMs) => ({ node, atMs }));
  },
};

export function requestIds(network: Nodes, { nodes, faults }: NetworkTrial, plan: Plan): Verdict {
  const requests = plan
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ node, atMs }) => {
      network.run(atMs);
      return network.request(node, { type: 'generate' });
    });
  network.run(network.nowMs + MAX_REPLY_MS);

  for (const node of nodes) {
    const own = faultsOf(node, faults);
    const answered: Request[] = [];
    for (const request of requests.filter((one) => one.node === node)) {
      const wrong = lateReply(request, own) ?? (request.reply && wrongId(request, answered, own));
      if (request.reply) answered.push(request);
      if (!wrong) continue;
      const ids = answered.slice(-SHOWN_IDS).map(({ atMs, reply }) => {
        return { node, atMs, text: `wall clock ${wallClock(own, atMs)}: ID ${idText(reply?.id)}` };
      });
      const sinceMs = ids[0]?.atMs ?? request.atMs;
      const noted = network.trace.notes.filter(
        (one) => one.node === node && sinceMs <= one.atMs && one.atMs <= request.atMs,
      );
      const notes = [...noted, ...ids].sort((a, b) => a.atMs - b.atMs).map((note, step) => ({ ...note, step }));
      return fail(wrong, { nodes: [node], trace: { flights: [], notes }, faults: own });
    }
  }
  return null;
}

function faultsOf(node: string, faults: readonly Fault[]): Fault[] {
  return faults.filter((one) => 'nodes' in one && one.nodes.includes(node));
}

function lateReply({ node, atMs, repliedMs }: Request, faults: readonly Fault[]): string | null {
  const dueMs = atMs + MAX_REPLY_MS;
  const crashes = faults.some(({ kind, startMs, endMs }) => kind === 'crash' && startMs <= dueMs && endMs > atMs);
  if (crashes || (repliedMs !== null && repliedMs <= dueMs)) return null;
  return `${node} did not reply within ${ms(MAX_REPLY_MS)} to the request at ${ms(atMs)}, when its wall clock showed ${wallClock(faults, atMs)}.`;
}

function wrongId({ node, atMs, reply, repliedMs }: Request, earlier: readonly Request[], faults: readonly Fault[]) {
  if (reply?.type !== 'id') return `${node} replied '${reply?.type}' to generate, not 'id'.`;
  const id = reply.id as number;
  if (!Number.isSafeInteger(id) || id < 0) return `Expected a non-negative integer as the id of a reply, found ${id}.`;
  const [timestampMs, number] = fieldsOf(id);
  const said = `${node} issued the ID ${idText(id)}`;
  if (`n${number}` !== node)
    return `${said}, which belongs to n${number}. A sequence number outside 0 to ${SEQUENCES - 1} overflows into the node field.`;
  const last = earlier.at(-1)?.reply?.id ?? -1;
  if (id <= last && earlier.some((one) => one.reply?.id === id)) return `${said} twice.`;
  if (id <= last) return `${said} after ${idText(last)}, but the IDs of a node must increase.`;
  const doneMs = Number(repliedMs);
  const minMs = Math.floor(Math.min(wallClock(faults, atMs), wallClock(faults, doneMs)));
  if (timestampMs < minMs) return `${said}, whose timestamp is behind its wall clock, ${minMs}.`;
  const offsets = faults.map(({ startMs }) => (startMs <= doneMs ? wallClock(faults, startMs) - startMs : 0));
  const aheadMs = timestampMs - doneMs - Math.max(...offsets);
  if (aheadMs > MAX_AHEAD_MS)
    return `${said}, whose timestamp is ${ms(aheadMs)} in the future, even by the furthest setting of its wall clock. The limit is ${ms(MAX_AHEAD_MS)}.`;
  return null;
}

function wallClock(faults: readonly Fault[], atMs: number): number {
  return faults.reduce((sum, one) => sum + (one.kind === 'skew' && one.startMs <= atMs ? one.byMs : 0), atMs);
}

function fieldsOf(id: number): [timestampMs: number, node: number, sequence: number] {
  return [Math.floor(id / SEQUENCES / NODES), Math.floor(id / SEQUENCES) % NODES, id % SEQUENCES];
}

function idText(id: number | undefined): string {
  if (!Number.isSafeInteger(id)) return String(id);
  const [timestampMs, node, sequence] = fieldsOf(id as number);
  return `(timestamp ${timestampMs}, node ${node}, sequence ${sequence})`;
}
