/** One thread as its pool sees it: the pool's side of the protocol in pool-messages.ts. */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { allocateWords } from '../memory/blocks.ts';
import { describe, uncloneableItem } from './pool-errors.ts';
import type { Range } from './pool-job.ts';
import { type Chunk, claim, nextTicket, type Reply, type Seat, unreadable } from './pool-messages.ts';

/** A thread has one chunk to run and one to start next, so that it need not wait for the pool in between. */
const MAX_CHUNKS = 2;

interface Sent {
  readonly range: Range;
  readonly ticket: number;
  /** Its word of `offers`. */
  readonly slot: number;
}

export interface ThreadListener {
  /** The thread has finished a chunk. */
  onReply(): void;
  /** The thread has ended without starting `unstarted`. */
  onExit(thread: PoolThread, unstarted: readonly Range[]): void;
}

export class PoolThread {
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #offers = allocateWords(MAX_CHUNKS);
  readonly #item = allocateWords(1);
  /** The chunks that are neither answered nor withdrawn, oldest first. */
  readonly #sent: Sent[] = [];
  #ticket = 0;
  #hasReplied = false;
  #isEnding = false;
  #keepsAlive = true;

  constructor(listener: ThreadListener) {
    const { port1, port2 } = new MessageChannel();
    const workerData: Seat = { port: port2, offers: this.#offers, item: this.#item };
    this.#worker = new Worker(entryPoint(), { workerData, transferList: [port2] });
    this.#port = port1;
    port1.on('message', (reply: Reply) => {
      this.#receive(reply);
      listener.onReply();
    });
    port1.on('messageerror', (error) => {
      this.#receive(unreadable(error));
      listener.onReply();
    });
    port1.unref(); // after the listeners, which ref it
    let error: unknown;
    this.#worker.on('error', (cause) => {
      error = cause;
    });
    this.#worker.on('exit', (code) =>
      listener.onExit(this, this.#exited(error ?? new Error(`its thread ended with exit code ${code}`))),
    );
  }

  get isIdle(): boolean {
    return this.#sent.length === 0;
  }

  /** Whether it has a chunk of a pending map. */
  get isActive(): boolean {
    return this.#sent.some(({ range }) => !range.job.isOver);
  }

  /** Whether it runs an item of a map that was rejected. The item may never end. */
  get isAbandoned(): boolean {
    return !this.isIdle && !this.isActive;
  }

  get isFull(): boolean {
    return this.#sent.length === MAX_CHUNKS;
  }

  /** Posts a chunk to a thread that is not full. Rejects its map if an item cannot be cloned. */
  send(range: Range): void {
    const { job, first, end } = range;
    const chunk: Chunk = { module: job.module, stop: job.stop, first, items: job.items.slice(first, end) };
    const ticket = nextTicket(this.#ticket);
    let slot = 0;
    while (this.#sent.some((sent) => sent.slot === slot)) slot++;
    Atomics.store(this.#offers, slot, ticket); // [relaxed] pairs with claim; the message orders the two
    try {
      this.#port.postMessage(chunk);
    } catch (cause) {
      claim(this.#offers, ticket);
      job.fail(uncloneableItem(chunk.items, first) ?? range, cause);
      return;
    }
    this.#ticket = ticket;
    this.#sent.push({ range, ticket, slot });
  }

  /** Withdraws the chunk that waits behind another one, unless the thread has started it. */
  steal(): Range | undefined {
    return this.isFull ? this.#withdraw(MAX_CHUNKS - 1) : undefined;
  }

  /** If it has a chunk of a rejected map, withdraws all that it has not started: they could wait forever. */
  reclaim(): Range[] {
    return this.#sent.some(({ range }) => range.job.isOver) ? this.#withdrawAll() : [];
  }

  /** Sets whether the thread keeps the process alive. */
  keepAlive(isNeeded: boolean): void {
    if (isNeeded === this.#keepsAlive) return; // asked after each reply
    this.#keepsAlive = isNeeded;
    if (isNeeded) this.#worker.ref();
    else this.#worker.unref();
  }

  /** Asks an idle thread to exit; its `exit` listeners run. */
  end(): void {
    if (!this.#isEnding) this.#port.postMessage(null);
    this.#isEnding = true;
  }

  /** Returns whether this call interrupts an item. */
  terminate(): boolean {
    const interrupts = !this.#isEnding && !this.isIdle;
    this.#isEnding = true;
    void this.#worker.terminate();
    return interrupts;
  }

  #withdraw(at: number): Range | undefined {
    return claim(this.#offers, this.#sent[at].ticket) ? this.#sent.splice(at, 1)[0].range : undefined;
  }

  #withdrawAll(): Range[] {
    const ranges: Range[] = [];
    for (let at = this.#sent.length - 1; at >= 0; at--) {
      const range = this.#withdraw(at);
      if (range) ranges.unshift(range);
    }
    return ranges;
  }

  #receive(reply: Reply): void {
    const { range } = this.#sent.shift()!;
    this.#hasReplied = true;
    range.job.receive(range, reply);
  }

  /** Rejects the map that the thread was running, and returns the chunks for other threads. */
  #exited(cause: unknown): Range[] {
    for (let reply = this.#unreadReply(); reply; reply = this.#unreadReply()) this.#receive(reply);
    this.#port.close();
    const unstarted = this.#withdrawAll();
    // At most one chunk is left, as the thread replies before it claims the next.
    // A thread that could not start fails its first chunk, or the pool would start new threads forever.
    const failed = this.#sent.pop()?.range ?? (this.#hasReplied ? undefined : unstarted[0]);
    const [item] = this.#item; // plain: the thread has ended
    if (failed) failed.job.fail(item === 0 ? failed.job.module : `item ${item - 1}`, cause);
    else if (!this.#isEnding) process.emitWarning(`A thread of the pool has ended after its work: ${describe(cause)}`);
    return unstarted;
  }

  /** The `exit` event may arrive before the thread's last replies. */
  #unreadReply(): Reply | undefined {
    try {
      return receiveMessageOnPort(this.#port)?.message;
    } catch (error) {
      return unreadable(error);
    }
  }
}

let workerFile: URL | undefined;

/** The module that the threads run. Throws if a bundler has left it behind. */
export function findWorkerFile(): URL {
  if (workerFile) return workerFile;
  const url: string | undefined = import.meta.url; // undefined in a CommonJS bundle
  const file = url?.startsWith('file:') ? new URL(`./pool-worker${extname(new URL(url).pathname)}`, url) : undefined;
  if (!file || !existsSync(file))
    throw new Error(
      "pool() starts its threads from a file of the package, which this bundle lacks. Mark 'crosscore' as external: --external:crosscore for esbuild, ssr.external for Vite, externals for webpack.",
    );
  workerFile = file;
  return file;
}

function entryPoint(): URL {
  const file = findWorkerFile();
  // Threads inherit --input-type, with which Node.js rejects a file as entry point. Passing `execArgv` without it does
  // not help: Worker then rejects V8's options, such as --max-old-space-size.
  if (!/--input[-_]type/.test(`${process.execArgv} ${process.env.NODE_OPTIONS}`)) return file;
  return new URL(`data:text/javascript,${encodeURIComponent(`import ${JSON.stringify(file.href)};`)}`);
}
