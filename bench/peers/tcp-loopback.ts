/**
 * A round trip over TCP that never leaves the machine: 4 bytes to a server in another thread, and 4 bytes back.
 *
 * The server (callee/serve-socket.mjs) starts with the first request. It listens on a free port of 127.0.0.1 until this
 * thread has connected. Its thread inherits the CPUs of this one: pinned to one, both would share that one.
 *
 * Thread contract: one request at a time per thread. Progress: blocking (the kernel's network stack).
 */
import { connect, type Socket } from 'node:net';
import { Worker } from 'node:worker_threads';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { CallSpec, i32, Peer, Words } from '../../src/contract.ts';

/** The caller starts the server: there is nothing to connect before. */
const peer: Peer = {
  wraps: 'socket',
  isolation: 'visit',
  connect: (_params, ends) => ends.map(() => ({ connection: null })),
  attach() {},
};

const SERVER = new URL('callee/serve-socket.mjs', import.meta.url);
const NUMBER_BYTES = 4;

let connection: Promise<Socket> | undefined;

async function open(): Promise<Socket> {
  const server = new Worker(SERVER, { execArgv: [] });
  const port = await new Promise<number>((resolve, reject) => {
    server.once('message', resolve);
    server.once('error', reject);
  });
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  await new Promise((resolve, reject) => {
    socket.once('connect', resolve);
    socket.once('error', reject);
  });
  socket.on('error', () => {}); // the connection then closes, which ends a pending request
  return socket;
}

export async function request(words: Words, self: i32, value: i32): Promise<i32> {
  connection ??= open();
  return exchange(await connection, value);
}

/** Sends a number and resolves to the one that comes back. Rejects if the connection closes first. */
export function exchange(socket: Socket, value: i32): Promise<i32> {
  return new Promise((resolve, reject) => {
    let reply: Buffer = Buffer.alloc(0);
    const receive = (data: Buffer) => {
      reply = reply.length === 0 ? data : Buffer.concat([reply, data]); // it may arrive in two parts
      if (reply.length < NUMBER_BYTES) return;
      socket.off('data', receive).off('close', fail);
      resolve(reply.readInt32LE());
    };
    const fail = () => reject(new Error('Expected a reply over TCP, found a closed connection; repeat the run.'));
    if (socket.destroyed) return fail();
    socket.on('data', receive).once('close', fail);
    const bytes = Buffer.alloc(NUMBER_BYTES);
    bytes.writeInt32LE(value);
    socket.write(bytes);
  });
}

export async function settled(words: Words, self: i32): Promise<void> {} // the reply is the last thing that happens

export default {
  kind: 'call',
  name: 'tcp-loopback',
  title: 'TCP round trip on 127.0.0.1',
  family: 'peer',
  callee: 'socket',
  progress: 'blocking',
  useWhen: 'the other side is another process, or may move to another machine',
  restrictions: ['JavaScript only', 'the calling thread must return to its event loop'],
  sources: [
    { who: 'Node.js contributors', year: 2026, what: 'net: Socket, Server', url: 'https://nodejs.org/api/net.html' },
  ],
  layout: {},
  freeRunning: [],
  backends: ['js'],
  peer,
  sizeWords: () => LINE_WORDS,
  request,
  settled,
} satisfies CallSpec;
