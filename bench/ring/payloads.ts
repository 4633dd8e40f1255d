/** As event-loop.ts, with objects or byte arrays in place of integers. Each carries its sequence number. JavaScript only. */

import * as subject from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, NAP, OPS, PARAM, STOP } from '../../src/lab/harness/protocol.ts';
import eventLoop from './event-loop.ts';

const { sendMessage, listenForMessages }: Partial<RingSpec> = subject;

const PAYLOAD_BYTES: i32 = PARAM;
/** The longest message of a default channel. */
const MAX_PAYLOAD_BYTES = 2 ** 17;
const END = null;

interface Job {
  readonly id: number;
  readonly name: string;
  readonly tags: readonly string[];
}

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  const bytes = new Uint8Array(mine[PAYLOAD_BYTES]); // plain: own words
  let items: i32 = 0;
  do send(ring, mine, messageOf(items++, bytes));
  while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  send(ring, mine, END);
  mine[ITEMS] = items; // plain: own words, published by the worker's add to FINISHED
}

function messageOf(id: i32, bytes: Uint8Array): Job | Uint8Array {
  if (bytes.length === 0) return { id, name: 'resize', tags: ['image', 'png'] };
  bytes[0] = bytes[bytes.length - 1] = id;
  return bytes;
}

function send(ring: Words, mine: Words, message: unknown): void {
  for (let paused = 0; !sendMessage?.(ring, message); ) paused = relax(mine, NAP, paused, STAY_AWAY);
}

export async function consume(ring: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const length = mine[PAYLOAD_BYTES]; // plain: own words
  let items: i32 = 0;
  let wrong: i32 = 0;
  await listenForMessages?.(ring, (message) => {
    if (message === END) return false;
    if (!matches(message as Job | Uint8Array, items++, length)) wrong++;
    return true;
  });
  mine[OPS] = items; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = items;
  mine[ERRORS] = wrong;
}

function matches(message: Job | Uint8Array, id: i32, length: i32): boolean {
  if ('id' in message) return message.id === id && message.tags[1] === 'png';
  return message.length === length && message[0] === (id & 255) && message[length - 1] === (id & 255);
}

export default {
  ...eventLoop,
  name: 'payloads',
  title: 'Objects or byte arrays, received in an event loop',
  question: 'How many messages per second reach a consumer that must not block?',
  params: {
    capacitySlots: { default: 1024, what: 'messages that a port may hold; a channel has its default 1 MiB' },
    payloadBytes: {
      default: 0,
      what: 'length of each Uint8Array; 0 sends a small object instead',
      word: PAYLOAD_BYTES,
      max: MAX_PAYLOAD_BYTES,
    },
  },
  refuses: (ring) => (ring.sendMessage ? null : 'it carries only integers'),
} satisfies ScenarioSpec<RingSpec>;
