/** Queues with `maxDelayMs`. Time does not pass unless a scenario allows it, so a delay that must be cut short is a hang. */
import assert from 'node:assert/strict';
import {
  close,
  delivered,
  drain,
  drainAsync,
  pop,
  popAborted,
  popAsync,
  popRest,
  popTimed,
  push,
  pushAsync,
  type Queue,
  receive,
  tryPush,
} from './_queues.ts';
import { upTo } from './_rings.ts';
import {
  type Action,
  type Library,
  leave,
  type Options,
  type Rows,
  type Scenarios,
  TIMED,
  table,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

/** Within TIMED, so that it can expire at any step. */
const SHORT_MS = 2;
/** Beyond every scenario's time. */
const LONG_MS = 60_000;

/** A consumer that takes these items has emptied the queue, so its next wait is a delay. */
function holding(...items: number[]): Options<Queue> {
  return { first: (context) => [push(...items)(context), leave(context)], verify: delivered() };
}

function select(count = 1): Action<Queue> {
  return async (context) => {
    for (let i = 0; i < count; i++) receive(context, (await context.library.select([context.object]))?.value);
  };
}

const selectAll: Action<Queue> = async (context) => {
  const next = () => context.library.select([context.object]);
  for (let taken = await next(); taken; taken = await next()) receive(context, taken.value);
};

const asleep = untilAsleep('consumer');

const TAKES = { pop: [pop, drain], popAsync: [popAsync, drainAsync], select: [select, selectAll] } as const;

function forEachCall(rows: (take: typeof pop, takeAll: Action<Queue>) => Rows<Queue>): Rows<Queue> {
  const all = Object.entries(TAKES).flatMap(([call, [take, takeAll]]) =>
    Object.entries(rows(take, takeAll)).map(([name, row]) => [`${call}, ${name}`, row]),
  );
  return Object.fromEntries(all);
}

function cutShort(capacity: number): Rows<Queue> {
  const tooMany = upTo(capacity + 1);
  return {
    ...forEachCall((take, takeAll) => ({
      'close ends it': [{ producer: [push(1), close], consumer: [takeAll] }],
      'a third thread closes': [{ producer: [push(1)], consumer: [takeAll], main: [close] }],
      'a full queue ends it': [{ producer: [untilNoted('consumer'), push(...tooMany), close], consumer: [takeAll] }],
      'no delay follows a full queue at once': [
        {
          producer: [untilNoted('consumer'), asleep, tryPush(...tooMany), asleep, push(99)],
          consumer: [take(capacity + 2)],
        },
      ],
      'a failed tryPush ends it': [
        { producer: [untilNoted('consumer'), asleep, tryPush(...tooMany)], consumer: [take(2)] },
        { verify: delivered(capacity) },
      ],
    })),
    'a full queue ends it for pushAsync': [{ producer: [pushAsync(...tooMany), close], consumer: [drain] }],
    'a send does not end it': [
      {
        producer: [untilNoted('consumer'), asleep, push(1), asleep, isUnread, close],
        consumer: [drain],
      },
    ],
    'a shorter timeout ends it': [
      { producer: [push(1)], consumer: [pop(), popTimed, untilDone('producer'), popRest] },
      TIMED,
    ],
    'an abort ends it': [{ producer: [push(1)], consumer: [pop(), popAborted, untilDone('producer'), popRest] }, TIMED],
  };
}

const isUnread: Action<Queue> = ({ object }) => assert.ok(object.size > 0, 'the send has woken the consumer');

/** No close follows the items, which would make up for a lost wake-up. */
const EXPIRING: Rows<Queue> = forEachCall((take) => ({
  'no wake-up is lost': [{ producer: [push(1, 2)], consumer: [take(3)] }],
  'a sleep follows an empty look': [{ producer: [({ delay }) => delay(3 * SHORT_MS), push(1)], consumer: [take(2)] }],
}));

const SEVERAL_EXPIRING: Rows<Queue> = {
  'two consumers lose no wake-up': [{ producer: [push(1, 2)], a: [pop(2)], b: [popAsync(2)] }, holding(101, 102)],
  'a consumer that sleeps is woken while another delays': [{ producer: [push(1, 2)], a: [pop(2)], b: [pop()] }],
  'two producers': [{ p: [push(1)], q: [pushAsync(11)], consumer: [pop(3)] }],
};

function severalCutShort(capacity: number): Rows<Queue> {
  return {
    'close ends it for both consumers': [
      { producer: [push(1), close], a: [drain], b: [drainAsync] },
      holding(101, 102),
    ],
    'two producers fill the queue': [
      { p: [push(11)], q: [push(...upTo(capacity)), untilDone('p'), close], consumer: [drain] },
    ],
    'close races with another producer': [{ p: [push(1)], q: [close], consumer: [drain] }],
  };
}

interface Kind {
  readonly capacity: number;
  create(library: Library, options: object): Queue;
}

const KINDS: Record<string, Kind> = {
  channel: { capacity: 4, create: ({ channel }, options) => channel<number>({ capacity: 64, ...options }) },
  ring: { capacity: 2, create: ({ ring }, options) => ring({ capacity: 2, ...options }) },
  'typed ring': {
    capacity: 2,
    create: ({ ring }, options) => ring({ type: Int32Array, capacity: 2, ...options }) as unknown as Queue,
  },
};

function scenariosOf(name: string, { capacity, create }: Kind): Scenarios {
  const several = { producers: 2, consumers: 2 };
  const rows = (title: string, options: object, all: Rows<Queue>, time = {}): Scenarios =>
    table(`${name}, ${title}`, (library) => create(library, options), all, { ...holding(101), ...time });
  return {
    ...rows('a long delay', { maxDelayMs: LONG_MS }, cutShort(capacity)),
    ...rows('a long delay with several ends', { maxDelayMs: LONG_MS, ...several }, severalCutShort(capacity)),
    ...rows('a short delay', { maxDelayMs: SHORT_MS }, EXPIRING, TIMED),
    ...rows('a short delay with several ends', { maxDelayMs: SHORT_MS, ...several }, SEVERAL_EXPIRING, TIMED),
  };
}

export default Object.assign({}, ...Object.entries(KINDS).map(([name, kind]) => scenariosOf(name, kind))) as Scenarios;
