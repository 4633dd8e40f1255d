/** `channel()` and `ring()`, sized for the messages, with async sends and `for await`. */
import { inspect } from 'node:util';
import type { MessageReceiver, MessageShape, MessageWay, PeerConnection, Traffic } from '../../src/contract.ts';
import { type Channel, type ChannelOptions, channel, open, ring, type TypedRing } from '../../src/library/index.ts';
import { closeBlocks } from '../../src/library/memory/blocks.ts';
import { arrayTypeOf } from '../../src/library/rings/slots-arrays.ts';

type AnyRing = TypedRing<unknown, ArrayLike<unknown>>;

/** Both objects have at most so many bytes, unless a `capacity` asks for more. */
const DEFAULT_BYTES = 2 ** 20;
const MAX_BYTES = 2 ** 30;
const DEFAULT_SLOTS = 1024;
const MIN_SLOTS = 8;
/** A message may take an eighth of a channel. */
const CHANNEL_BYTES_PER_MESSAGE_BYTE = 8;

const WRONG_TYPE = 'does not fit the type';

export const throughChannel: MessageWay = channelWay('channel', 'cannot be copied', () => ({}));
export const throughDeclaredChannel: MessageWay = channelWay('declaredChannel', WRONG_TYPE, ({ fields }) => ({
  type: fields,
}));

function channelWay(
  obstacle: keyof MessageShape['obstacles'],
  refusal: string,
  declare: (shape: MessageShape) => ChannelOptions,
): MessageWay {
  const optionsFor = (traffic: Traffic): ChannelOptions => {
    const capacity = channelCapacity(traffic);
    return { ...declare(traffic.shape), ...(capacity > DEFAULT_BYTES && { capacity }), ...commonOptions(traffic) };
  };
  return {
    obstacle,
    takesMaxDelay: true,
    connect: (traffic) => shareWithAll(traffic, () => channel(optionsFor(traffic))),
    openSender(connection) {
      const queue = open(connection as Channel);
      return { send: (message) => queue.sendAsync(message), sendMany: (batch) => queue.sendManyAsync(batch) };
    },
    openReceiver: (connection) => iterating(open(connection as Channel)),
    code: (traffic) => ({
      create: { name: 'channel', args: optionsCode(optionsFor(traffic)) },
      send: (to, message) => `${to}.sendAsync(${message})`,
      sendMany: (to) => `${to}.sendManyAsync(batch)`,
      receive: (from) => iterationCode(from, traffic),
      limits: [promiseText('channel', `is longer than ${maxMessageText(traffic)} or ${refusal}`)],
    }),
  };
}

function channelCapacity(traffic: Traffic): number {
  const { channelBytes, meanBytes } = traffic.shape;
  return Math.min(Math.max(channelBytes, powerOfTwo(messagesToHold(traffic) * meanBytes)), MAX_BYTES);
}

function maxMessageText(traffic: Traffic): string {
  const kibibytes = channelCapacity(traffic) / CHANNEL_BYTES_PER_MESSAGE_BYTE / 2 ** 10;
  return kibibytes < 2 ** 10 ? `${kibibytes} KiB` : `${kibibytes / 2 ** 10} MiB`;
}

/** @param refusal - completes "a message that". */
function promiseText(queue: string, refusal: string): string {
  return `Await each send: it waits while the ${queue} is full, and rejects a message that ${refusal}.`;
}

export const throughRing: MessageWay = {
  obstacle: 'ring',
  takesMaxDelay: true,
  connect: (traffic) => shareWithAll(traffic, () => ring(ringOptions(traffic))),
  openSender(connection, shape) {
    const queue = open(connection as AnyRing);
    const send = (message: unknown): Promise<void> => queue.pushAsync(message);
    if (shape.fields) return { send, sendMany: (batch) => queue.pushManyAsync(batch) };
    const Elements = arrayTypeOf(elementsName(shape)) as unknown as new (batch: unknown[]) => ArrayLike<unknown>;
    return { send, sendMany: (batch) => queue.pushManyAsync(new Elements(batch)) };
  },
  openReceiver(connection, { blockLength }) {
    const queue = open(connection as AnyRing);
    if (blockLength === undefined) return iterating(queue);
    // `for await` would allocate a copy of each block.
    const listen: MessageReceiver['listen'] = async (onMessage) => {
      for (let isOpen = true; isOpen; queue.release()) isOpen = onMessage(await queue.peekAsync());
    };
    return { ...iterating(queue), listen };
  },
  code(traffic) {
    const { shape } = traffic;
    const batch = shape.fields ? 'batch' : `new ${elementsName(shape)}(batch)`;
    const conversion = `${batch} converts a number that does not fit without an error.`;
    return {
      create: { name: 'ring', args: optionsCode(ringOptions(traffic)) },
      send: (to, message) => `${to}.pushAsync(${message})`,
      sendMany: (to) => `${to}.pushManyAsync(${batch})`,
      receive: (from) => (shape.blockLength === undefined ? iterationCode(from, traffic) : inPlaceCode(from)),
      limits: [promiseText('ring', WRONG_TYPE), ...(traffic.isBatched && !shape.fields ? [conversion] : [])],
    };
  },
};

function ringOptions(traffic: Traffic): object {
  const { fields, arrayType, blockLength, meanBytes } = traffic.shape;
  const type = arrayType === undefined ? fields : arrayTypeOf(arrayType);
  const maxSlots = powerOfTwo(MAX_BYTES / meanBytes) / 2;
  const capacity = Math.min(maxSlots, powerOfTwo(Math.max(MIN_SLOTS, messagesToHold(traffic))));
  const exceedsDefault = capacity > DEFAULT_SLOTS || capacity * meanBytes > DEFAULT_BYTES;
  return {
    ...(type && { type }),
    ...(blockLength && { blockLength }),
    ...(exceedsDefault && { capacity }),
    ...commonOptions(traffic),
  };
}

function elementsName({ arrayType = 'Int32Array' }: MessageShape): string {
  return arrayType;
}

/** A producer can send its next burst while the consumer works on the last one. */
function messagesToHold({ producers, messagesInRow }: Traffic): number {
  return 2 * producers * messagesInRow;
}

function powerOfTwo(atLeast: number): number {
  return 2 ** Math.ceil(Math.log2(atLeast));
}

function commonOptions({ producers, maxDelayMs }: Traffic): { producers?: number; maxDelayMs?: number } {
  return { ...(producers > 1 && { producers }), ...(maxDelayMs > 0 && { maxDelayMs }) };
}

function shareWithAll({ producers }: Traffic, create: () => object): PeerConnection[] {
  closeBlocks(); // so that no page is shared with another case, which may want another NUMA node
  const connection = create();
  return Array.from({ length: producers + 1 }, () => ({ connection }));
}

interface Iterated extends AsyncIterable<unknown> {
  readonly size: number;
  batches(): AsyncIterable<ArrayLike<unknown>>;
}

function iterating(queue: Iterated): MessageReceiver {
  return {
    async listen(onMessage) {
      for await (const message of queue) if (!onMessage(message)) return;
    },
    async listenForBatches(onBatch) {
      for await (const batch of queue.batches()) if (!onBatch(batch)) return;
    },
    hasSurplus: () => queue.size > 0,
  };
}

function iterationCode(from: string, { isBatched }: Traffic): string {
  return isBatched
    ? `for await (const batch of ${from}.batches()) batch.forEach(handle);`
    : `for await (const message of ${from}) handle(message);`;
}

function inPlaceCode(from: string): string {
  return [
    `for (let block; (block = await ${from}.peekAsync()); ${from}.release())`,
    '  handle(block); // the block is valid only until release()',
  ].join('\n');
}

function optionsCode(options: object): string {
  const entries = Object.entries(options).map(([name, value]) => {
    const text = typeof value === 'function' ? value.name : inspect(value, { breakLength: Infinity });
    return `${name}: ${text}`;
  });
  return entries.length === 0 ? '' : `{ ${entries.join(', ')} }`;
}
