/** One end of a link between two pinned threads. The sender waits after each batch until the other end has it. */
import { once } from 'node:events';
import { type MessagePort, parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { pause } from '../../../src/atomics/pause.ts';
import type { Words } from '../../../src/contract.ts';
import { pinThisThread } from '../../../src/machine/affinity.ts';
import { MAX_BATCH } from '../../../src/net/workers/batches.ts';
import { Inbox, Outbox, sleepOn } from '../../../src/net/workers/link.ts';

export interface End {
  /** `null`: not pinned. */
  readonly cpu: number | null;
  /** How many messages the sender sends at once; `null`: this is the receiver. */
  readonly batch: number | null;
  readonly wire: Rings | Port;
}

export interface Port {
  readonly port: MessagePort;
  /** Are messages that are sent at once posted together, as one JSON text? Otherwise each is posted. */
  readonly isBatching: boolean;
  /** Does this end poll the port? Otherwise it waits in its event loop. */
  readonly isPolling: boolean;
}

export interface Rings {
  readonly in: Words;
  readonly out: Words;
  readonly bell: Words;
  readonly otherBell: Words;
  readonly isBatching: boolean;
  /** Does this end sleep while its ring is empty? Otherwise it polls. */
  readonly isSleeping: boolean;
}

interface Message {
  readonly type: 'broadcast';
  readonly message: number;
  readonly isLast: boolean;
}

interface Wire {
  send(message: Message): void;
  next(): unknown;
  /** Calls back for every message, from now on. */
  serve(take: (message: Message) => void): void;
}

/** The fastest slice counts: the others were disturbed, or came before the code was compiled. */
const SLICES = 60;
const SLICE_MS = 5;

/** Messages are numbered: how many this end has sent, and received. */
let [sent, received] = [0, 0];

const { cpu, batch, wire } = workerData as End;
if (cpu !== null) pinThisThread(cpu);
const { send, next, serve } = 'bell' in wire ? overRings(wire) : overPort(wire);
if (batch === null) serve(answer);
else {
  const rates: number[] = [];
  while (rates.length < SLICES) rates.push(await sendSlice(batch));
  parentPort?.postMessage(Math.max(...rates));
}

function answer(message: Message): void {
  if (message.message !== received) throw new Error(`Expected message ${received}, found ${message.message}.`);
  received++;
  if (message.isLast) send(message);
}

/** Returns messages per second. */
async function sendSlice(batch: number): Promise<number> {
  const startMs = performance.now();
  const before = sent;
  for (let tookMs = 0; ; tookMs = performance.now() - startMs) {
    if (tookMs >= SLICE_MS) return (1000 * (sent - before)) / tookMs;
    for (let nth = 1; nth <= batch; nth++) send({ type: 'broadcast', message: sent++, isLast: nth === batch });
    await next();
  }
}

/** Collects the messages that are sent at once, and passes them on together. */
function batching(sendAll: (messages: Message[]) => void): Wire['send'] {
  let unsent: Message[] = [];
  return (message) => {
    if (unsent.push(message) < MAX_BATCH && !message.isLast) return;
    sendAll(unsent);
    unsent = [];
  };
}

function overRings({ in: ring, out, bell, otherBell, isBatching, isSleeping }: Rings): Wire {
  const inbox = new Inbox(ring);
  const outbox = new Outbox('the other end', out, otherBell);
  const send = (content: Message | Message[]): void => outbox.send(content);
  const next = (): unknown => {
    for (;;) {
      const content = inbox.receive();
      if (content !== undefined) return content;
      if (outbox.flush() && isSleeping) sleepOn(bell, Number.POSITIVE_INFINITY, () => inbox.isEmpty);
      else pause();
    }
  };
  return {
    send: isBatching ? batching(send) : send,
    next,
    serve(take) {
      while (isBatching) (next() as Message[]).forEach(take);
      for (;;) take(next() as Message);
    },
  };
}

function overPort({ port, isBatching, isPolling }: Port): Wire {
  const sendInBatch = batching((messages) => port.postMessage(JSON.stringify(messages)));
  const poll = (): Message | string => {
    for (; ; pause()) {
      const found = receiveMessageOnPort(port);
      if (found) return found.message;
    }
  };
  return {
    send: isBatching ? sendInBatch : (message) => port.postMessage(message),
    next: isPolling ? poll : () => once(port, 'message'),
    serve(take) {
      const receive = (data: Message | string): void =>
        typeof data === 'string' ? JSON.parse(data).forEach(take) : take(data);
      while (isPolling) receive(poll());
      port.on('message', receive);
    },
  };
}
