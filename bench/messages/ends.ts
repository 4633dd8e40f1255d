/**
 * What both loops share: each thread's end of the way, and how a trial ends. A typed queue has no room for a closing message,
 * so a producer announces its total before its last send.
 *
 * Words (each on its own line, and free-running):
 *   ANNOUNCED  the producers' totals      SENT, RECEIVED  only for a way that is unbounded, at full speed
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type {
  i32,
  MessageShape,
  MessageWay,
  PeerConnection,
  RingSpec,
  ScenarioSpec,
  Traffic,
  Words,
} from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS, PRODUCING } from '../../src/lab/harness/protocol.ts';
import { type MessageFunction, messageIn } from '../../src/user-modules/message-export.ts';
import type { Prepared } from '../../src/user-modules/prepare.ts';
import { EXAMPLES, type ExampleName } from './examples.ts';
import { Inbox } from './inbox.ts';
import { Originals } from './originals.ts';
import { createMessages, Outbox } from './outbox.ts';

const ANNOUNCED: i32 = 0;
export const SENT: i32 = LINE_WORDS;
export const RECEIVED: i32 = 2 * LINE_WORDS;

export const MAX_PRODUCERS = 64;

/** One of the lab's examples, or a user's file. */
export type MessageSource = ExampleName | Prepared;

interface Connection {
  readonly source: MessageSource;
  readonly traffic: Traffic;
  readonly ofWay: unknown;
  /** A producer posts its messages to the consumer once, for the check. */
  readonly ports: readonly MessagePort[];
  /** The producers come first, and then the consumer. */
  readonly rank: number;
}

/** This thread's end. Each visit has an instance of this module. */
export const end = {} as { way: MessageWay; shape: MessageShape; outbox: Outbox; inbox: Inbox };
let checkPorts: readonly MessagePort[] = [];
let originals: Originals | undefined;
let announcedBefore: i32 = 0;

export function connect(way: MessageWay, source: MessageSource, traffic: Traffic): PeerConnection[] {
  const channels = Array.from({ length: traffic.producers }, () => new MessageChannel());
  return way.connect(traffic).map(({ connection: ofWay, transfer = [] }, rank) => {
    const isProducer = rank < traffic.producers;
    const ports = isProducer ? [channels[rank].port1] : channels.map(({ port2 }) => port2);
    const connection: Connection = { source, traffic, ofWay, ports, rank };
    return { connection, transfer: [...transfer, ...ports] };
  });
}

async function attach(subject: RingSpec, connection: unknown): Promise<void> {
  const { source, traffic, ofWay, ports, rank } = connection as Connection;
  const { shape, producers, isBatched } = traffic;
  const way = subject.messages as MessageWay;
  Object.assign(end, { way, shape });
  if (rank === producers) {
    end.inbox = new Inbox(way.openReceiver(ofWay, shape), shape.buffers, isBatched);
    checkPorts = ports;
    return;
  }
  const messages = createMessages(await messageFunction(source), traffic, rank);
  ports[0].postMessage(messages);
  end.outbox = new Outbox(way.openSender(ofWay, shape), messages, isBatched);
}

async function messageFunction(source: MessageSource): Promise<MessageFunction> {
  if (typeof source === 'string') return EXAMPLES[source].message;
  const { loadInWorker } = await import('../../src/user-modules/connection.ts'); // the examples load faster without it
  return messageIn((await loadInWorker(source)).exports) as MessageFunction;
}

/** A producer calls it before its last send. */
export function announce(words: Words, control: Words, mine: Words, total: i32): void {
  mine[ITEMS] = total; // plain: own words, published by the worker's add to FINISHED
  Atomics.add(words, ANNOUNCED, total); // [relaxed] published by the next add; pairs with expectsMore's load
  Atomics.add(control, PRODUCING, 1); // [release] pairs with expectsMore's load
}

export function expectsMore(words: Words, control: Words, producers: i32): boolean {
  // [acquire] pairs with announce's add, which counts the producers that have announced their totals
  if (Atomics.load(control, PRODUCING) < producers) return true;
  return end.inbox.received < ((Atomics.load(words, ANNOUNCED) - announcedBefore) | 0); // [relaxed] pairs with announce's add
}

/** The consumer calls it after each trial, untimed. */
export function checkReceived(mine: Words): void {
  const { inbox } = end;
  // The producers have posted these before the first start line.
  originals ??= new Originals(checkPorts.map((port) => receiveMessageOnPort(port)?.message));
  announcedBefore = (announcedBefore + inbox.received) | 0;
  mine[OPS] = inbox.received; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = inbox.received;
  mine[ERRORS] = inbox.countWrong(originals);
}

/** The fields that the descriptors of both loops share. */
export const COMMON = {
  kind: 'ring',
  operations: 'messages',
  instances: 1,
  roles: ({ producers }) => [...Array<string>(producers).fill('produce'), 'consume'],
  selves: ({ producers }) => [...Array(producers).keys(), 0],
  sizeWords: () => 3 * LINE_WORDS,
  init() {},
  attach,
  violations(threads) {
    const consumer = threads[threads.length - 1];
    const sent = threads.slice(0, -1).reduce((sum, { items }) => sum + items, 0);
    return [
      ...(consumer.errors > 0
        ? [`${consumer.errors} of the checked messages arrived changed, twice or out of order`]
        : []),
      ...(sent === consumer.items ? [] : [`${sent} messages were sent, but ${consumer.items} arrived`]),
    ];
  },
} satisfies Partial<ScenarioSpec<RingSpec>>;
