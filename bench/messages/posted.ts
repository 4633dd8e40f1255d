/** `postMessage` and a listener, with a port for each producer. A batch is one array. */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type { BufferField, MessageWay } from '../../src/contract.ts';
import { bufferAt } from './buffers.ts';

const NO_BACKPRESSURE = 'Its queue grows without limit if the receiver falls behind.';

export const posted: MessageWay = {
  isUnbounded: true,
  connect({ producers }) {
    const channels = Array.from({ length: producers }, () => new MessageChannel());
    const received = channels.map(({ port2 }) => port2);
    const sent = channels.map(({ port1 }) => ({ connection: port1, transfer: [port1] }));
    return [...sent, { connection: received, transfer: received }];
  },
  openSender(connection) {
    const port = connection as MessagePort;
    return { send: (message) => port.postMessage(message), sendMany: (batch) => port.postMessage(batch) };
  },
  openReceiver(connection) {
    const ports = connection as MessagePort[];
    return {
      listen: (onMessage) => listenOnPorts(ports, onMessage),
      listenForBatches: (onBatch) => listenOnPorts(ports, onBatch),
      hasSurplus: () => ports.some((port) => receiveMessageOnPort(port) !== undefined),
    };
  },
  code: ({ isBatched }) => ({
    send: (to, message) => `${to}.postMessage(${message})`,
    sendMany: (to) => `${to}.postMessage(batch)`,
    receive: (from) => listenerCode(from, isBatched),
    limits: [NO_BACKPRESSURE],
  }),
};

/** The buffers change hands instead of being copied, so the sender loses them. */
export const transferred: MessageWay = {
  ...posted,
  obstacle: 'transfer',
  takesBuffers: true,
  openSender(connection, { buffers }) {
    const port = connection as MessagePort;
    const buffersOf = (message: unknown): ArrayBuffer[] => buffers.map(({ path }) => bufferAt(message, path));
    return {
      send: (message) => port.postMessage(message, buffersOf(message)),
      sendMany: (batch) => port.postMessage(batch, batch.flatMap(buffersOf)),
    };
  },
  code({ shape: { buffers }, isBatched }) {
    const list = (message: string): string => `[${buffers.map((field) => message + bufferCode(field)).join(', ')}]`;
    return {
      send: (to, message) => `${to}.postMessage(${message}, ${list(message)})`,
      sendMany: (to) => `${to}.postMessage(batch, batch.flatMap((message) => ${list('message')}))`,
      receive: (from) => listenerCode(from, isBatched),
      limits: [NO_BACKPRESSURE, 'The sender loses each buffer that it sends.'],
    };
  },
};

/** Listens until the callback returns false. */
export function listenOnPorts<Message>(
  ports: readonly MessagePort[],
  onMessage: (message: Message) => boolean,
): Promise<void> {
  return new Promise((resolve) => {
    const listener = (message: Message): void => {
      if (onMessage(message)) return;
      for (const port of ports) port.off('message', listener);
      resolve();
    };
    for (const port of ports) port.on('message', listener);
  });
}

function listenerCode(from: string, isBatched: boolean): string {
  return `${from}.on('message', ${isBatched ? '(batch) => batch.forEach(handle)' : 'handle'});`;
}

function bufferCode({ path, isTypedArray }: BufferField): string {
  const steps = path.map((key) => (/^[a-z_$][\w$]*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`));
  return `${steps.join('')}${isTypedArray ? '.buffer' : ''}`;
}
