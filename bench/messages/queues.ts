/** `channel()` and `ring()`, sized for the messages and received with `for await`. */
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

export const throughChannel: MessageWay = channelWay('channel', () => ({}));
export const throughDeclaredChannel: MessageWay = channelWay('declaredChannel', ({ fields }) => ({ type: fields }));

function channelWay(
  obstacle: keyof MessageShape['obstacles'],
  declare: (shape: MessageShape) => ChannelOptions,
): MessageWay {
  const optionsFor = (traffic: Traffic): ChannelOptions => {
    const { shape } = traffic;
    const wantedBytes = Math.max(shape.channelBytes, powerOfTwo(messagesToHold(traffic) * shape.meanBytes));
    const capacity = Math.min(wantedBytes, MAX_BYTES);
    return { ...declare(shape), ...(capacity > DEFAULT_BYTES && { capacity }), ...producersOption(traffic) };
  };
  return {
    obstacle,
    connect: (traffic) => shareWithAll(traffic, () => channel(optionsFor(traffic))),
    openSender(connection) {
      const queue = open(connection as Channel);
      return { send: (message) => queue.send(message), sendMany: (batch) => queue.sendMany(batch) };
    },
    openReceiver: (connection) => iterating(open(connection as Channel)),
    code: (traffic) => ({
      create: { name: 'channel', args: optionsCode(optionsFor(traffic)) },
      send: (to, message) => `${to}.send(${message})`,
      sendMany: (to) => `${to}.sendMany(batch)`,
      receive: iterationCode,
    }),
  };
}

export const throughRing: MessageWay = {
  obstacle: 'ring',
  connect: (traffic) => shareWithAll(traffic, () => ring(ringOptions(traffic))),
  openSender(connection, shape) {
    const queue = open(connection as AnyRing);
    const send = (message: unknown): boolean => queue.push(message);
    if (shape.fields) return { send, sendMany: (batch) => queue.pushMany(batch) };
    const Elements = arrayTypeOf(elementsName(shape)) as unknown as new (batch: unknown[]) => ArrayLike<unknown>;
    return { send, sendMany: (batch) => queue.pushMany(new Elements(batch)) };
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
    return {
      create: { name: 'ring', args: optionsCode(ringOptions(traffic)) },
      send: (to, message) => `${to}.push(${message})`,
      sendMany: (to) => `${to}.pushMany(${batch})`,
      receive: shape.blockLength === undefined ? iterationCode : inPlaceCode,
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
    ...producersOption(traffic),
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

function producersOption({ producers }: Traffic): { producers?: number } {
  return producers > 1 ? { producers } : {};
}

function shareWithAll({ producers }: Traffic, create: () => object): PeerConnection[] {
  closeBlocks(); // so that no page is shared with another case, which may want another NUMA node
  const connection = create();
  return Array.from({ length: producers + 1 }, () => ({ connection }));
}

function iterating(queue: AsyncIterable<unknown> & { batches(): AsyncIterable<ArrayLike<unknown>> }): MessageReceiver {
  return {
    async listen(onMessage) {
      for await (const message of queue) if (!onMessage(message)) return;
    },
    async listenForBatches(onBatch) {
      for await (const batch of queue.batches()) if (!onBatch(batch)) return;
    },
  };
}

function iterationCode(from: string, isBatched: boolean): string {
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
