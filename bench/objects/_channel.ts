/** `channel()` as a subject. Where it is polled like a ring, each integer is a message. */
import type { i32, RingSpec, Words } from '../../src/contract.ts';
import { type Channel, channel } from '../../src/library/index.ts';
import algorithm from '../../src/ringbuf/spsc-bytes.ts';
import { throughChannel } from '../messages/queues.ts';
import { Attached } from '../ring/_attached.ts';
import { objectFields } from './_object.ts';

const channels = new Attached<Channel>();

export function init(words: Words, capacitySlots: i32, consumers: i32): void {} // done by connect

export function tryPush(words: Words, self: i32, value: i32): boolean {
  return channels.of(words).trySend(value);
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  return popMany(words, self, into, at, 1) === 1;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  return channels.of(words).sendMany([...from.subarray(at, at + count)], 0); // plain: the caller's words
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  const items = count > 0 ? channels.of(words).receiveMany(count, 0) : [];
  into.set(items as i32[], at); // plain: the caller's words
  return items.length;
}

export function blockingPush(words: Words, self: i32, value: i32): void {
  channels.of(words).send(value);
}

/** Sends one array, as a program would. Only `listen` receives it. */
export function blockingPushMany(words: Words, self: i32, from: Words, at: i32, count: i32): void {
  channels.of(words).send(from.slice(at, at + count)); // plain: the caller's words
}

export async function listen(words: Words, onItems: (items: Words) => boolean): Promise<void> {
  const single = new Int32Array(1);
  for await (const message of channels.of(words))
    if (!onItems(typeof message === 'number' ? single.fill(message) : (message as Words))) return;
}

export function flush(words: Words, self: i32): void {} // every send is published at once

export function size(words: Words): i32 {
  return channels.of(words).size;
}

export default {
  ...objectFields<[], Channel>({
    create: channel,
    source: 'src/library/channels/channel.ts',
    args: () => [],
    variable: 'messages',
    attach: (messages, words) => channels.add(words, messages),
  }),
  kind: 'ring',
  title: 'The library’s channel() with its defaults',
  producers: 1,
  consumers: 1,
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'separate',
  otherSide: 'cached-index',
  publishes: 'each',
  refusals: 'exact',
  batches: 'one-by-one',
  progress: 'blocking',
  useWhen: 'messages are objects, strings or typed arrays',
  restrictions: ['its capacity and its size are in bytes'],
  sources: algorithm.sources,
  init,
  messages: throughChannel,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  blockingPush,
  blockingPushMany,
  listen,
  flush,
  size,
} satisfies RingSpec;
