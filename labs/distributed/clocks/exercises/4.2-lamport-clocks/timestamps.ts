/** Part 1: Lamport times and their total order, on generated executions. */
import { type Flight, fail, type Generated, type Note, type Verdict } from 'crosscore/exercise';
import type program from './solution.ts';
import type { Stamp } from './solution.ts';

type Clock = typeof program.clock;

const EVENT_MS = 10;

/** An execution of `size` events on two to four nodes. Messages overtake each other. */
export function checkTimes(clock: Clock, { size, random }: Generated): Verdict {
  const nodes = ['n0', 'n1', 'n2', 'n3'].slice(0, 2 + random.below(3));
  // The long executions continue ones that have run for a while.
  const times = nodes.map(() => (size > 20 ? 2 ** 31 - 1 - random.below(20) : 0));
  const trace = { flights: [] as Flight[], notes: [] as Note[] };
  const inFlight: { flight: Flight; to: number; time: number }[] = [];
  for (let step = 0; step < size; step++) {
    const atMs = step * EVENT_MS;
    const [arrival] = random.below(2) === 0 ? inFlight.splice(random.below(inFlight.length), 1) : [];
    const at = arrival?.to ?? random.below(nodes.length);
    const [node, previous] = [nodes[at], times[at]];
    if (arrival) Object.assign(arrival.flight, { arrivedMs: atMs, arrivedStep: step, fate: 'delivered' });
    const time = arrival ? clock.next(previous, arrival.time) : clock.next(previous);
    trace.notes.push({ node, atMs, step, text: `time ${time}` });
    const wrong = wrongTime(time, previous, arrival?.time);
    if (wrong)
      return fail(`The last event at ${node} has the time ${time}, but ${wrong}.`, { nodes, trace, faults: [] });
    times[at] = time;
    if (arrival || random.below(3) === 0) continue;
    const to = (at + 1 + random.below(nodes.length - 1)) % nodes.length;
    const flight: Flight = {
      ...{ kind: 'message', from: node, to: nodes[to], message: { type: `time ${time}` }, isCopy: false },
      ...{ sentMs: atMs, sentStep: step, arrivedMs: null, arrivedStep: null, fate: 'on its way' },
    };
    trace.flights.push(flight);
    inFlight.push({ flight, to, time });
  }
  return null;
}

function wrongTime(time: number, previous: number, received = 0): string | null {
  if (!Number.isInteger(time)) return 'a Lamport time is an integer';
  if (time <= previous) return `the clock condition requires more than ${previous}, the node's time before it`;
  if (time <= received) return `the clock condition requires more than ${received}, the time of the send event`;
  const least = Math.max(previous, received) + 1;
  return time > least ? `the smallest time that satisfies the clock condition is ${least}` : null;
}

/** `size` different events, many with equal times. Any consistent tie-breaker passes. */
export function checkOrder(clock: Clock, { size, random }: Generated): Verdict {
  const first = [1, 9, 99, 2 ** 31 - 2][random.below(4)];
  const all = Array.from({ length: 36 }, (_, i): Stamp => ({ time: first + (i % 3), node: `n${Math.floor(i / 3)}` }));
  const stamps = random.shuffled(all).slice(0, size);
  const shown = ({ time, node }: Stamp): string => `(${time}, ${node})`;
  const order = (a: Stamp, b: Stamp): number => clock.compare({ ...a }, { ...b });
  for (const a of stamps)
    for (const b of stamps) {
      const found = order(a, b);
      const said = `compare returned ${found} for ${shown(a)} and ${shown(b)}`;
      if (typeof found !== 'number' || Number.isNaN(found)) return `${said}, but it must return a number.`;
      if (a === b && found !== 0) return `${said}, but 0 is the answer for the same event.`;
      if (a !== b && found === 0) return `${said}, but a total order has no ties between different events.`;
      if (a.time !== b.time && found < 0 !== a.time < b.time) return `${said}, but the smaller time comes first.`;
      if (Math.sign(found) !== -Math.sign(order(b, a)))
        return `${said}, and ${order(b, a)} for the reverse: two nodes would disagree on the order.`;
      const c = found < 0 && stamps.find((c) => order(b, c) < 0 && order(c, a) < 0);
      if (c) return `The order has a cycle: ${[a, b, c, a].map(shown).join(' before ')}.`;
    }
  return null;
}
