/** Structured cloning without the global `structuredClone`, which test set-ups often replace with a JSON round trip. */
import Module from 'node:module';
import { MessageChannel, type MessagePort, receiveMessageOnPort, type Transferable } from 'node:worker_threads';

/** Its ports have no listeners, so they do not keep the thread alive. */
let channel: MessageChannel | undefined;

let v8: typeof import('node:v8') | undefined;

/** A static import would slow down the start of every thread. Node.js has `getBuiltinModule` since 20.16. */
export function loadV8(): typeof import('node:v8') {
  v8 ??= process.getBuiltinModule?.('node:v8') ?? Module.createRequire(process.execPath)('node:v8');
  return v8!;
}

/** Returns what another thread would receive. A getter of the value may clone too: its message is gone before this one is queued. */
export function cloneValue<T>(value: T, transfer: readonly Transferable[] = []): T {
  if (typeof value === 'number') return value;
  channel ??= new MessageChannel();
  channel.port1.postMessage(value, transfer as Transferable[]);
  return takeLastMessage(channel.port2) as T;
}

/** A `vm` timeout or Ctrl-C in the REPL can end a call between its post and its receive, which leaves an older message. */
function takeLastMessage(port: MessagePort): unknown {
  let last: unknown;
  for (let received = receiveMessageOnPort(port); received; received = receiveMessageOnPort(port))
    last = received.message;
  return last;
}
