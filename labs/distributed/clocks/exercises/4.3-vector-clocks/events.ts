/** Runs of nodes that send each other messages, with the stamps that the learner's clock gives their events. */
import {
  type Body,
  fail,
  type LogicalClock,
  latency,
  Network,
  type NodeProgram,
  type Random,
  type StampedEvent,
  stamped,
  type Trace,
  type Verdict,
  wrongOrder,
} from 'crosscore/exercise';
import type { Stamp } from './solution.ts';

export type Clock = LogicalClock<Stamp>;
type Events = readonly StampedEvent<Stamp>[];

/** By node: when it sends a message, and to which node. To itself: something else happens there. */
type Script = Readonly<Record<string, readonly (readonly [atMs: number, to: string])[]>>;

export const ONE_NODE: Script = {
  a: [
    [0, 'a'],
    [100, 'a'],
  ],
};
export const STRANGERS: Script = { ...ONE_NODE, b: [[50, 'b']] };
/** The diagram of the handout. */
export const SEVEN_EVENTS: Script = {
  a: [
    [0, 'b'],
    [300, 'a'],
  ],
  b: [[150, 'c']],
  c: [
    [50, 'c'],
    [200, 'c'],
  ],
};

/** Each of `count` nodes does `size` things at random times. */
export function chatter(count: number, size: number, random: Random): Script {
  const nodes = Array.from({ length: count }, (_, nth) => (count <= 26 ? String.fromCharCode(97 + nth) : `n${nth}`));
  const next = () => [random.below(200 * size), nodes[random.below(nodes.length)]] as const;
  return Object.fromEntries(nodes.map((node) => [node, Array.from({ length: size }, next)]));
}

/** In all but the handout's small runs, messages can overtake each other. */
function play(script: Script, untilMs: number): Trace {
  const actor: NodeProgram<null, Body> = {
    init(context) {
      for (const [atMs, to] of script[context.self]) context.setTimer(to, atMs);
    },
    onMessage() {},
    onTimer(context, to) {
      if (to === context.self) context.note('');
      else context.send(to, { type: 'hello' });
    },
  };
  const topology = Object.fromEntries(Object.keys(script).map((node) => [node, []]));
  const isSmall = Object.values(script).flat().length <= 6;
  const network = new Network(actor, topology, {
    isTraced: true,
    latency: isSmall ? latency.constant(100) : latency.uniform(10, 600),
  });
  network.run(untilMs);
  return network.trace;
}

export function eventsOf(script: Script, clock: Clock): Events {
  const zero = Object.fromEntries(Object.keys(script).map((node) => [node, 0]));
  return stamped(play(script, Number.MAX_VALUE), zero, clock);
}

export function judge(clock: Clock, script: Script): Verdict {
  const events = eventsOf(script, clock);
  const failed = (sentence: string, until: Events): Verdict => {
    const notes = until.map((one) => ({ ...one.event, text: textOf(one) }));
    const { flights } = play(script, notes[notes.length - 1].atMs);
    return fail(sentence, { nodes: Object.keys(script), trace: { flights, notes }, faults: [] });
  };
  const wrong = wrongOrder(events, clock);
  if (wrong) {
    const { pair, found, truth } = wrong;
    const until = events.slice(0, Math.max(...pair.map((one) => events.indexOf(one))) + 1);
    const [a, b] = pair.map(textOf);
    const cause = firstWrongStamp(until) ?? 'The stamps are right, so the mistake is in compare().';
    return failed(`compare() answered ${JSON.stringify(found)} for ${a} and ${b}. But ${truth}. ${cause}`, until);
  }
  const miscounted = firstWrongStamp(events);
  return miscounted && failed(`A stamp must count the events that its node knows. ${miscounted}`, events);
}

/** `a2 {a:2, b:0}`. */
function textOf({ name, stamp }: StampedEvent<Stamp>): string {
  const counts = Object.entries(stamp).map(([node, count]) => `${node}:${count}`);
  return `${name} {${counts.join(', ')}}`;
}

/** A student should look there first: later stamps depend on it. */
function firstWrongStamp(events: Events): string | undefined {
  for (const { name, event, stamp } of events)
    for (const node in { ...stamp, ...event.clock }) {
      const [known, found] = [event.clock[node] ?? 0, stamp[node] ?? 0];
      if (found !== known)
        return `The first wrong stamp is that of ${name}: it should count ${known} of ${node}, not ${found}.`;
    }
}

export function concurrentPairs(events: Events, clock: Clock): number {
  const pairs = events.flatMap((a, nth) => events.slice(0, nth).map((b) => [a, b] as const));
  return pairs.filter(([a, b]) => clock.compare(a.stamp, b.stamp) === 'concurrent').length;
}
