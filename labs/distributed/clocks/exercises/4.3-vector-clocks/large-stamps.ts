/** Timestamps from late in a long run of many nodes, which would take too long to simulate. */
import { frozenCopy, type Generated, type Random, shown, type Verdict } from 'crosscore/exercise';
import type { Clock } from './events.ts';
import type { Order, Stamp } from './solution.ts';

/** Where a count gains a digit, or outgrows an integer type or a 32-bit float. */
const EDGES = [0, 10, 100, 1000, 2 ** 8, 2 ** 16, 2 ** 24, 2 ** 31, 2 ** 32, 2 ** 40];
const AWKWARD_NAMES = ['n', '10', '9', 'N', 'db-1.eu:80', 'a, b', ''];
const OPPOSITE = { before: 'after', after: 'before', concurrent: 'concurrent' } as const;

function anyCount(random: Random): number {
  return Math.max(0, EDGES[random.below(EDGES.length)] - random.below(3));
}

export function wrongLargeStamp(clock: Clock, { size, random }: Generated): Verdict {
  const nodes = Array.from({ length: size }, (_, nth) => AWKWARD_NAMES[nth] ?? `n${nth}`);
  const rounds = Math.min(200, Math.ceil(5000 / size));
  for (let round = 0; round < rounds; round++) {
    const sender = size - 1 - (round % size);
    const receiver = (sender + 1 + random.below(size - 1)) % size;
    const wrong = wrongExchange(clock, nodes, nodes[sender], nodes[receiver], random);
    if (wrong) return `With ${size.toLocaleString('en')} nodes, ${wrong}`;
  }
}

/** Two nodes know the same past. Each has further events of its own, and then one sends the other a message. */
function wrongExchange(
  clock: Clock,
  nodes: readonly string[],
  sender: string,
  receiver: string,
  random: Random,
): string | undefined {
  const past: Stamp = Object.fromEntries(nodes.map((node) => [node, anyCount(random)]));
  const plus = (stamp: Stamp, node: string, events: number): Stamp =>
    Object.freeze({ ...stamp, [node]: stamp[node] + events });
  const [atSender, atReceiver] = [sender, receiver].map((node) => plus(past, node, random.below(2) * anyCount(random)));
  const sent = frozenCopy(clock.tick(atSender, sender));
  const next = frozenCopy(clock.tick(sent, sender));
  const own = frozenCopy(clock.tick(atReceiver, receiver));
  const received = frozenCopy(clock.tick(frozenCopy(clock.merge(own, sent)), receiver));

  const counts: [string, Stamp, Stamp][] = [
    ['tick()', sent, plus(atSender, sender, 1)],
    ['tick()', next, plus(atSender, sender, 2)],
    ['tick()', own, plus(atReceiver, receiver, 1)],
    ['merge() and tick()', received, { ...plus(atReceiver, receiver, 2), [sender]: atSender[sender] + 1 }],
  ];
  for (const [calls, found, expected] of counts) {
    const node = nodes.find((one) => (found?.[one] ?? 0) !== expected[one]);
    if (node !== undefined)
      return `the stamp after ${calls} should count ${expected[node]} of ${shown(node)}, not ${shown(found?.[node])}.`;
  }

  const orders: [Stamp, Stamp, Order][] = [
    [sent, next, 'before'],
    [sent, own, 'concurrent'],
    [sent, received, 'before'],
    [own, received, 'before'],
    [next, received, 'concurrent'],
  ];
  const part = (stamp: Stamp): string => shown({ [sender]: stamp[sender] ?? 0, [receiver]: stamp[receiver] ?? 0 });
  const wrongAnswer = (a: Stamp, b: Stamp, expected: Order): string | undefined => {
    const found = clock.compare(a, b);
    if (found !== expected)
      return `compare() answered ${shown(found)} instead of ${shown(expected)} for two stamps that differ only in these counts: ${part(a)} and ${part(b)}.`;
  };
  for (const [a, b, order] of orders) {
    const wrong = wrongAnswer(a, b, order) ?? wrongAnswer(b, a, OPPOSITE[order]);
    if (wrong) return wrong;
  }
}
