/** The stages that limit what one value may cost on a network without faults. */
import {
  type Broadcast,
  caseStage,
  excerpt,
  type Flight,
  fail,
  ms,
  pass,
  type Read,
  type Stage,
} from 'crosscore/exercise';
import {
  busiestNode,
  connections,
  HOP_MS,
  MAX_CONNECTIONS,
  MAX_HOPS,
  NODES,
  namesOf,
  type Program,
  type Spread,
  spread,
  wayTo,
} from './spread.ts';

function shortened(names: readonly string[], separator: string): string {
  return (names.length <= 10 ? names : [...names.slice(0, 4), '…', ...names.slice(-2)]).join(separator);
}

interface Bound {
  readonly name: string;
  readonly property: string;
  /** What is counted in each run. */
  readonly what: string;
  /** How much is allowed with so many nodes. */
  most(nodes: number): number;
  count(run: Spread): number;
  /** About a run with more: what happened, and the messages that show it. */
  complaint(run: Spread): [sentence: string, shown: readonly Flight<Broadcast>[]];
}

const FULLY_TESTED = [3, 5, NODES];
const OTHER_SIZES = Array.from({ length: NODES - 1 }, (_, i) => i + 2).filter((size) => !FULLY_TESTED.includes(size));

/** Lets the value begin at each node in turn, first of a few and then of 25. For other sizes it begins at the last node. */
function bounded({ name, property, what, most, count, complaint }: Bound): Stage<Program> {
  return caseStage({
    ...{ name, property, seeds: 1, budget: { [what]: most(NODES) } },
    check(program) {
      let highest = 0;
      for (const size of [...FULLY_TESTED, ...OTHER_SIZES])
        for (const origin of namesOf(size).slice(FULLY_TESTED.includes(size) ? 0 : -1)) {
          const run = spread(program, size, origin);
          highest = Math.max(highest, count(run));
          if (count(run) <= most(size)) continue;
          const [sentence, flights] = complaint(run);
          const nodes = run.nodes.filter((node) => flights.some(({ from, to }) => node === from || node === to));
          return fail(sentence, { nodes, trace: excerpt(run.trace, flights), faults: [] });
        }
      return pass({ [what]: highest });
    },
  });
}

export const BUDGETS = [
  bounded({
    name: 'few messages',
    property: 'A value takes at most 2 messages per node, acks included.',
    what: 'messages per value',
    most: (nodes) => 2 * nodes,
    count: ({ trace }) => trace.flights.length,
    complaint({ nodes, trace: { flights }, tellings, sources }) {
      const sentence = `With ${nodes.length} nodes the value took ${flights.length} messages, and at most ${2 * nodes.length} are allowed.`;
      const useless = tellings.filter((telling) => sources.get(telling.to) !== telling);
      if (useless.length === 0) return [sentence, tellings];
      const [{ from, to, sentMs }] = useless;
      return [
        `${sentence} ${useless.length} of them told a node what it knew already: the first went from ${from} to ${to} at ${ms(sentMs)}. The run below shows only what led to it.`,
        // From whom both had it, and what they had told each other by then.
        flights.filter(
          (flight) =>
            flight === sources.get(from) ||
            flight === sources.get(to) ||
            (flight.sentMs <= sentMs && [flight.from, flight.to].every((node) => node === from || node === to)),
        ),
      ];
    },
  }),
  bounded({
    name: 'few connections',
    property: `No node exchanges messages with more than ${MAX_CONNECTIONS} others.`,
    what: 'connections per node',
    most: () => MAX_CONNECTIONS,
    count: (run) => connections(run.trace)[0][1].size,
    complaint: ({ trace }) => [
      busiestNode(trace),
      trace.flights.filter(({ from }) => from === connections(trace)[0][0]),
    ],
  }),
  bounded({
    name: 'soon',
    property: `After ${MAX_HOPS} hops of ${HOP_MS} ms clients find the value at every node.`,
    what: 'ms until no read misses it',
    most: () => MAX_HOPS * HOP_MS,
    count: ({ fate }) => fate.latencyMs,
    complaint(run) {
      const { node, atMs } = run.fate.missed as Read;
      const way = wayTo(node, run);
      const sentence = `A client gave the value to ${run.origin} at 0 ms, and another did not find it at ${node} at ${ms(atMs)}.`;
      // A program may send its values in another form.
      if (way.length === 0) return [sentence, run.trace.flights];
      const nodes = shortened([run.origin, ...way.map(({ to }) => to)], ' → ');
      return [`${sentence} It took ${way.length} hops, and at most ${MAX_HOPS} are allowed: ${nodes}.`, way];
    },
  }),
];
