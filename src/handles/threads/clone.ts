/** Structured cloning without the global `structuredClone`, which test set-ups often replace with a JSON round trip. */
import { MessageChannel, receiveMessageOnPort, type Transferable } from 'node:worker_threads';

/** Its ports have no listeners, so they do not keep the thread alive. */
let channel: MessageChannel | undefined;

/** Returns what another thread would receive. A getter of the value may clone too: its message is gone before this one is queued. */
export function cloneValue<T>(value: T, transfer: readonly Transferable[] = []): T {
  if (typeof value === 'number') return value;
  channel ??= new MessageChannel();
  channel.port1.postMessage(value, transfer as Transferable[]);
  return receiveMessageOnPort(channel.port2)!.message;
}
