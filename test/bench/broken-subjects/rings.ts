/** Rings. They are unbounded here, so producers finish before consumers start, and all plain accesses are safe. */
import type { Params, Words } from '../../../src/contract.ts';
import { PRODUCING } from '../../../src/lab/harness/protocol.ts';
import {
  corrupted,
  type Example,
  type Fault,
  LAST_CALL,
  offByOne,
  type Place,
  type Played,
  repeated,
  signFlipped,
  skipped,
  type Thread,
  wrongResult,
} from './example.ts';

function ring(delivery: 'once' | 'all' = 'once') {
  const items: number[] = [];
  const heads = [0, 0];

  function pushMany(_ring: Words, _self: number, from: Words, at: number, count: number): number {
    items.push(...from.subarray(at, at + count));
    return count;
  }

  function popMany(_ring: unknown, self: number, into: Words, at: number, maxCount: number): number {
    const consumer = delivery === 'all' ? self : 0;
    const count = Math.min(maxCount, items.length - heads[consumer]);
    for (let i = 0; i < count; i++) into[at + i] = items[heads[consumer]++];
    return count;
  }

  function pop(): number {
    if (heads[0] === items.length) throw new Error('The consumer would block forever.');
    return items[heads[0]++];
  }

  const push = (_ring: Words, _self: number, item: number): boolean => items.push(item) > 0;
  return {
    delivery,
    overflow: 'reject',
    flush() {},
    tryPush: push,
    tryPop: (words: Words, self: number, into: Words, at: number) => popMany(words, self, into, at, 1) === 1,
    pushMany,
    popMany,
    blockingPush: push,
    blockingPop: pop,
    blockingPushMany: pushMany,
    blockingPopMany: popMany,
    listen(_ring: Words, receive: (received: Words) => boolean) {
      while (receive(Int32Array.of(pop())));
    },
  };
}

/** @param step - the distance between two items of one producer. */
function wrongItem(method: string, step = 1, options: Partial<Fault> = {}): Fault[] {
  const fault = { name: 'stores another item', method, isError: true, ...options };
  return offByOne(fault, ({ proceed, args: [words, self, item] }, delta) => proceed(words, self, item + step * delta));
}

function wrongItems(method: string, step = 1, options: Partial<Fault> = {}): Fault[] {
  return [...wrongItem(method, step, options), skipped(method, true, options), repeated(method, options)];
}

/** The check of a batch is unrolled eight times, and a loop takes the rest. */
const UNROLLED_AND_REST = 10;

/** Each of a batch's first items in turn, and its last. */
function tornBatches(method: string, lengthOf: (params: Params) => number): Fault[] {
  return [...Array(UNROLLED_AND_REST - 1).keys(), -1].flatMap((offset) => {
    const when = (params: Params): boolean => lengthOf(params) > Math.max(1, offset);
    const fault = { name: `tears item ${offset}`, method, calls: [2], isError: true, when };
    const place: Place = ({ args: [, , into, at, count] }) => [into, at + (offset < 0 ? count - 1 : offset)];
    return [...corrupted(fault, place), ...(offset < 0 ? [signFlipped(fault, place)] : [])];
  });
}

const wordsOf = ({ messageBytes }: Params): number => messageBytes / 4;

const RING = {
  subject: () => ring(),
  order: 'ascending',
  verified: { '*': ['items'], consume: ['errors'] },
} satisfies Partial<Played>;

const WITH_SUMS = { '*': ['items', 'sum'], consume: ['errors'] } as const;

/** An item has the producer's number in its low four bits. */
const NUMBERED = 16;
const [EARLIER_ITEM, LATER_ITEM] = wrongItem('tryPush', NUMBERED);

/** The pinging thread gets each item back at once, and the other thread then gets them all. */
function echoingRing(_params: Params, current: () => Thread) {
  const sent: number[] = [];
  return {
    flush() {},
    tryPush: (_ring: Words, _self: number, item: number) => current().rank === 1 || sent.push(item) > 0,
    tryPop(_ring: Words, _self: number, into: Words, at: number) {
      into[at] = (current().rank === 0 ? sent.at(-1) : sent.shift()) as number;
      return true;
    },
    blockingPush: (_ring: Words, _self: number, item: number) => current().rank === 1 || sent.push(item),
    blockingPop: () => (current().rank === 0 ? sent.at(-1) : sent.shift()),
  };
}

const RINGS: Example[] = [
  { ...RING, file: 'ring/throughput', smallest: { capacitySlots: 2, pauses: 1 }, faults: wrongItems('tryPush') },
  {
    ...RING,
    file: 'ring/batches',
    smallest: { capacitySlots: 2, batch: 1, pauses: 0, unitSteps: 0 },
    variants: [{ batch: UNROLLED_AND_REST }],
    stopAfterCalls: 4,
    faults: [
      ...wrongItems('tryPush', 1, { when: ({ batch }) => batch === 1 }),
      ...tornBatches('popMany', ({ batch }) => batch),
    ],
  },
  {
    ...RING,
    file: 'ring/blocking-batches',
    smallest: { capacitySlots: 2, batch: 1 },
    stopAfterCalls: 4,
    faults: [
      skipped('blockingPushMany', undefined, { isError: true, calls: [2] }),
      repeated('blockingPushMany', { isError: true, calls: [2] }),
      ...tornBatches('blockingPopMany', ({ batch }) => batch),
    ],
  },
  {
    ...RING,
    file: 'ring/blocking',
    smallest: { capacitySlots: 2, producers: 1 },
    variants: [{ producers: 2 }],
    verified: WITH_SUMS,
    faults: [
      ...wrongItems('blockingPush', 1, { isError: false }),
      ...wrongItem('blockingPush', 1, { when: ({ producers }) => producers === 1 }),
    ],
  },
  {
    ...RING,
    file: 'adapters/ring-async',
    smallest: { capacitySlots: 2 },
    verified: WITH_SUMS,
    faults: wrongItems('blockingPush'),
  },
  {
    ...RING,
    file: 'ring/messages',
    smallest: { capacitySlots: 2, workNs: 0, messageBytes: 4 },
    variants: [{ messageBytes: 8 }, { messageBytes: 4 * UNROLLED_AND_REST }],
    faults: [
      ...wrongItems('tryPush', 1, { when: (params) => wordsOf(params) === 1 }),
      ...tornBatches('popMany', wordsOf),
    ],
  },
  {
    ...RING,
    file: 'ring/load',
    subject: (_params, current) => ({
      ...ring(),
      beforeRole: () => current().control.fill(1, PRODUCING, PRODUCING + 1),
    }),
    smallest: { capacitySlots: 2, itemsPerSecond: 1000, burstItems: 1, workNs: 0, messageBytes: 4, parks: 0 },
    variants: [{ itemsPerSecond: 1000, messageBytes: 8 }],
    verified: WITH_SUMS,
    faults: [
      ...wrongItems('blockingPush', 1, { isError: false, calls: [2], when: (params) => wordsOf(params) === 1 }),
      ...tornBatches('blockingPopMany', wordsOf),
    ],
  },
  {
    ...RING,
    file: 'ring/fan-in',
    smallest: { capacitySlots: 2, producers: 1, seesAll: 1, workNs: 0 },
    faults: wrongItems('tryPush', NUMBERED),
  },
  {
    ...RING,
    file: 'ring/many',
    smallest: { capacitySlots: 2, producers: 1, consumers: 1, seesAll: 1 },
    variants: [{ consumers: 2, seesAll: 0 }],
    verified: WITH_SUMS,
    faults: [
      ...wrongItems('tryPush', NUMBERED, { isError: false }),
      EARLIER_ITEM,
      { ...LATER_ITEM, calls: [LAST_CALL], when: ({ seesAll }) => seesAll === 1 },
    ],
  },
  {
    ...RING,
    file: 'ring/many',
    subject: () => ring('all'),
    smallest: { capacitySlots: 2, producers: 1, consumers: 2, seesAll: 1 },
    verified: WITH_SUMS,
    faults: [skipped('tryPush', true, { calls: [LAST_CALL] })],
  },
  {
    file: 'ring/ping-pong',
    subject: echoingRing,
    order: 'ascending',
    smallest: { capacitySlots: 2 },
    verified: { '*': ['items'], ping: ['errors'] },
    faults: corrupted(
      { name: 'returns another item', method: 'tryPop', rank: 0, calls: [1, 32, LAST_CALL], isError: true },
      ({ args: [, , into, at] }) => [into, at],
    ),
  },
  {
    ...RING,
    file: 'adapters/ping-pong-async',
    subject: echoingRing,
    order: 'ascending',
    smallest: { capacitySlots: 2 },
    verified: { '*': ['items'], ping: ['errors'] },
    faults: wrongResult('blockingPop', { rank: 0, calls: [1, 32, LAST_CALL] }),
  },
];

function recordRing() {
  const lengths = new Map<number, number>();
  const committed: number[] = [];
  let end = 0;
  return {
    sizeWords: () => 2 ** 14,
    claim(_ring: Words, _self: number, bytes: number) {
      const payload = end;
      lengths.set(payload, bytes);
      end += bytes / 4;
      return payload;
    },
    commit: (_ring: Words, _self: number, payload: number) => committed.push(payload),
    peek: () => committed[0] ?? -1,
    lengthBytes: (_ring: Words, payload: number) => lengths.get(payload),
    release: () => committed.shift(),
  };
}

function tornRecord(name: string, offsetOf: (params: Params) => number, when?: Fault['when']): Fault[] {
  const fault = { name, method: 'commit', calls: [2], isError: true, ...(when && { when }) };
  const place: Place = ({ words, params, args: [, , payload] }) => [words, payload + offsetOf(params)];
  return [...corrupted(fault, place), signFlipped(fault, place)];
}

const WRONG_RECORDS = [skipped('commit'), repeated('commit'), ...wrongResult('lengthBytes')];
const hasSequence = (params: Params): boolean => wordsOf(params) > 1;

const RECORD_RINGS: Example[] = [
  {
    ...RING,
    file: 'record-ring/throughput',
    subject: recordRing,
    smallest: { capacityBytes: 32, messageBytes: 4, producers: 1 },
    variants: [{ messageBytes: 8, producers: 2 }],
    faults: [
      ...WRONG_RECORDS,
      ...tornRecord('tears the second word', () => 1, hasSequence),
      ...tornRecord('tears the last word', (params) => wordsOf(params) - 1, hasSequence),
    ],
  },
  {
    ...RING,
    file: 'record-ring/log',
    subject: recordRing,
    smallest: { capacityBytes: 128, batch: 1, unitSteps: 0 },
    variants: [{ batch: 2 }],
    verified: { '*': ['items'], read: ['errors'] },
    faults: [
      ...WRONG_RECORDS,
      ...[0, 1, 2].flatMap((offset) => tornRecord(`tears word ${offset}`, () => offset)),
      ...tornRecord('tears the last word', ({ batch }) => 4 * batch - 1),
    ],
  },
];

export default [...RINGS, ...RECORD_RINGS];
