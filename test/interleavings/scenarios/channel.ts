import assert from 'node:assert/strict';
import type { Channel, ChannelOptions } from '../../../src/library/index.ts';
import {
  close,
  delivered,
  drain,
  drainAsync,
  filled,
  nothingMore,
  oneToOne,
  PADDING,
  pop,
  popAborted,
  popAsync,
  popRest,
  popTimed,
  push,
  pushAsync,
  type Queue,
  receive,
  tryPop,
  twoProducers,
} from './_queues.ts';
import {
  type Action,
  afterExit,
  type Context,
  DEAD_THREAD,
  inOrder,
  leave,
  orDeadThread,
  type Rows,
  type Scenarios,
  TIMED,
  TIMEOUT_MS,
  table,
  together,
  unlessAborted,
  untilAsleep,
  untilDone,
} from './_table.ts';

/** Messages in the smallest channel. */
const CAPACITY = 4;
/** The same with a declared field, whose messages are longer. */
const CAPACITY_WITH_FIELDS = 5;
const FULL = filled(CAPACITY);
const DELIVERED = { verify: delivered() };

const mine = ({ object }: Context<Queue>) => object as Channel<number>;

/** @param call - reports how many messages it has sent. */
function sendingMany(
  call: (context: Context<Queue>, messages: number[], onProgress: (sent: number) => void) => unknown,
): (...items: number[]) => Action<Queue> {
  return (...items) =>
    async (context) => {
      let sent = 0;
      for (const item of items) context.note({ offered: item });
      try {
        const messages = items.map((item) => PADDING + item);
        await call(context, messages, (count) => {
          sent = count;
        });
      } catch (error) {
        if (!(error instanceof context.library.Closed)) throw error;
        sent = error.pushed;
      }
      for (const [i, item] of items.entries()) context.note(i < sent ? { accepted: item } : { rejected: item });
    };
}

const sendMany = sendingMany((context, messages, report) => report(mine(context).sendMany(messages)));
const sendManyTimed = sendingMany((context, messages, report) => report(mine(context).sendMany(messages, TIMEOUT_MS)));
const sendManyAsync = sendingMany((context, messages, onProgress) =>
  mine(context).sendManyAsync(messages, { onProgress }),
);
const sendManyAborted = sendingMany((context, messages, onProgress) =>
  unlessAborted(context, (options) => mine(context).sendManyAsync(messages, { ...options, onProgress })),
);

function drainMany(max: number): Action<Queue> {
  return (context) => {
    for (let batch = mine(context).receiveMany(max); batch.length > 0; batch = mine(context).receiveMany(max))
      for (const item of batch) receive(context, item);
  };
}

function drainBatches(max: number): Action<Queue> {
  return async (context) => {
    for await (const batch of mine(context).batches(max)) for (const item of batch) receive(context, item);
  };
}

const abort: Action<Queue> = (context) => mine(context).abort('no');

function untilAborted(action: Action<Queue>): Action<Queue> {
  return (context) => assert.rejects(async () => action(context), /The channel was aborted/);
}

/** In the smallest channel, each message has a record of its own. */
const RECORD_BY_RECORD: Rows<Queue> = {
  'sendMany waits': [{ producer: [sendMany(1, 2)], consumer: [pop(CAPACITY + 2)] }, FULL],
  'sendManyAsync waits, and keeps its turn': [
    { producer: [together(sendManyAsync(1, 2), pushAsync(3)), close], consumer: [drainBatches(3)] },
    FULL,
  ],
  'receiveMany wakes': [{ producer: [push(1, 2), close], consumer: [drainMany(3)] }, FULL],
  'close ends sendMany': [
    { producer: [sendMany(1, 2)], consumer: [pop(), close, drain, nothingMore('producer')] },
    FULL,
  ],
  'close ends sendManyAsync': [{ producer: [sendManyAsync(1, 2)], consumer: [pop(), close, drain] }, FULL],
  'sendMany times out': [
    { producer: [sendManyTimed(1, 2), close], consumer: [drain] },
    { ...FULL, ...TIMED },
  ],
  'sendManyAsync is aborted': [
    { producer: [sendManyAborted(1, 2), close], consumer: [drain] },
    { ...FULL, ...TIMED },
  ],
};

/** The producer sends 1 into the room that this makes, and then backs off with 2. */
const untilBackoff = inOrder(untilAsleep('producer'), pop(), untilAsleep('producer'));

function backoffs(send: typeof push): Rows<Queue> {
  return {
    'ends when the channel is half empty': [
      { producer: [send(1, 2)], consumer: [untilBackoff, pop(2), leave] },
      { ...FULL, last: popRest },
    ],
    'ends by itself if the consumer stops': [
      { producer: [send(1, 2)], consumer: [untilBackoff, pop(), untilDone('producer'), popRest] },
      { ...FULL, ...TIMED },
    ],
    'is ended by close': [
      { producer: [send(1, 2)], consumer: [untilBackoff, close, leave] },
      { ...FULL, last: drain },
    ],
  };
}

const ABORTS: Rows<Queue> = {
  'abort follows the accepted messages': [{ producer: [push(1), abort], consumer: [untilAborted(drain)] }],
  'two threads abort': [{ a: [abort], b: [abort], consumer: [untilAborted(drainAsync)] }],
  'abort wakes push': [
    { producer: [push(1)], main: [abort] },
    { ...FULL, last: untilAborted(drain) },
  ],
  'abort after close changes nothing': [{ producer: [push(1), close, abort], consumer: [drain] }],
};

/** Two messages share a record. */
const BATCHES: Rows<Queue> = {
  'are received one by one': [{ producer: [sendMany(1, 2, 3)], consumer: [pop(3)] }],
  'are received in other batches': [{ producer: [push(1), sendMany(2, 3), close], consumer: [drainMany(2)] }],
  'race with close': [{ producer: [sendMany(1, 2)], consumer: [close, drainBatches(2), nothingMore('producer')] }],
  'leave their rest to the next consumer': [
    { producer: [sendMany(1, 2)], a: [pop(), leave], b: [untilDone('a'), pop()] },
  ],
  'outlive a terminated consumer': [
    {
      producer: [sendMany(1, 2), sendMany(3, 4), close],
      consumer: [pop(2)],
      main: [afterExit('consumer'), drainAsync],
    },
    { victim: 'consumer', exits: ['consumer'], verify: delivered(1) },
  ],
  'of a terminated producer': [
    { producer: [sendMany(1, 2)], main: [afterExit('producer'), close], consumer: [drainMany(2)] },
    { victim: 'producer', exits: ['producer'] },
  ],
};

const TWO_SENT = { first: (context: Context<Queue>) => [push(1, 2)(context), leave(context)] };

const mustReceive: Action<Queue> = (context) =>
  receive(context, mine(context).tryReceive() ?? assert.fail('tryReceive() has missed a message'));

const TWO_CONSUMERS: Rows<Queue> = {
  'both wait': [{ producer: [push(1, 2)], a: [pop()], b: [pop()] }],
  'both sleep': [{ producer: [untilAsleep('a', 'b'), push(1, 2)], a: [pop()], b: [pop()] }],
  'both sleep, and one batch comes': [{ producer: [untilAsleep('a', 'b'), sendMany(1, 2)], a: [pop()], b: [pop()] }],
  'one blocks and one awaits': [{ producer: [sendMany(1, 2)], a: [pop()], b: [popAsync()] }],
  'both take at once': [{ a: [pop()], b: [pop()] }, TWO_SENT],
  'tryReceive misses no message': [{ a: [mustReceive], b: [mustReceive] }, TWO_SENT],
  'close wakes both': [{ a: [drain], b: [drain], main: [untilAsleep('a', 'b'), close] }],
  'neither sees the end early': [{ a: [close, drain, nothingMore()], b: [tryPop] }, TWO_SENT],
  'both drain batches': [{ producer: [sendMany(1, 2, 3), close], a: [drainMany(2)], b: [drainBatches(1)] }],
  'one times out': [{ producer: [push(1), close], a: [popTimed], b: [drain] }, TIMED],
  'one is aborted': [{ producer: [push(1), close], a: [popAborted], b: [drain] }, TIMED],
  'one is terminated': [
    { a: [tryPop], b: [close, drain] },
    { ...TWO_SENT, victim: 'a', verify: delivered(1) },
  ],
};

const TWO_OF_EACH: Rows<Queue> = {
  'both consumers wait': [{ p: [push(1)], q: [push(11)], a: [pop()], b: [popAsync()] }],
  'both consumers drain': [{ producer: [push(1, 2), close], a: [drain], b: [drain] }],
  'a consumer is terminated': [
    { a: [tryPop], consumer: [close, orDeadThread(drain)] },
    { ...TWO_SENT, victim: 'a', verify: (notes) => delivered(notes.consumer.includes(DEAD_THREAD) ? 2 : 1)(notes) },
  ],
};

const bytes = (context: Context<Queue>) => context.object as unknown as Channel<Uint8Array>;

/** The longest message of the smallest channel. */
function sendBytes(...items: number[]): Action<Queue> {
  return (context) => {
    for (const item of items) {
      context.note({ offered: item });
      bytes(context).send(new Uint8Array(8).fill(item));
      context.note({ accepted: item });
    }
  };
}

const receiveInto: Action<Queue> = (context) => {
  const into = new Uint8Array(8);
  assert.equal(bytes(context).receiveInto(into), 8);
  assert.equal(into[0], into[7]);
  receive(context, into[0]);
};

const receiveIntoTooShort: Action<Queue> = (context) => {
  try {
    assert.equal(bytes(context).receiveInto(new Uint8Array(1)), undefined);
  } catch (error) {
    assert.match((error as Error).message, /stays in the channel/);
  }
};

const INTO: Rows<Queue> = {
  waits: [{ producer: [sendBytes(1, 2)], consumer: [receiveInto, receiveInto] }],
  'leaves a message that is too long to another consumer': [
    {
      a: [receiveIntoTooShort],
      b: [untilAsleep('a'), receiveInto, close],
      main: [untilAsleep('a', 'b'), sendBytes(1)],
    },
  ],
};

function channels(title: string, options: ChannelOptions, rows: Rows<Queue>): Scenarios {
  return table<Queue>(title, ({ channel }) => channel<number>(options), rows, DELIVERED);
}

export default {
  ...channels('channel', { capacity: 64 }, { ...oneToOne(CAPACITY), ...RECORD_BY_RECORD, ...ABORTS }),
  ...channels('channel with fields', { capacity: 128, type: { item: 'i32' } }, oneToOne(CAPACITY_WITH_FIELDS)),
  ...channels('channel with two producers', { capacity: 64, producers: 2 }, twoProducers(CAPACITY)),
  ...channels('channel with two consumers', { capacity: 512, consumers: 2 }, TWO_CONSUMERS),
  ...channels('channel with two of each', { capacity: 64, producers: 2, consumers: 2 }, TWO_OF_EACH),
  ...channels('channel, a backoff of send', { capacity: 64 }, backoffs(push)),
  ...channels('channel, a backoff of sendAsync', { capacity: 64, producers: 2 }, backoffs(pushAsync)),
  ...channels('channel, batches', { capacity: 512 }, BATCHES),
  ...channels('channel, receiveInto', { capacity: 64, consumers: 2 }, INTO),
} satisfies Scenarios;
