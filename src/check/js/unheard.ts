/**
 * A partial-order reduction for the events of workers that the code cannot notice, which commute with all others.
 *
 * Like conflicts, listeners are learned from the runs. It only restricts the moves, so a replay needs none of it.
 */
import type { Step } from './history.ts';
import type { Machine, Thread } from './machine.ts';
import { type MailState, type Message, WORKER_QUEUE, workerBuffer } from './mailboxes.ts';

/** A move can select one of so many ready tasks. */
export const MAX_POSITIONS = 24;
const ALL_POSITIONS = -1;

/** Positions among a thread's ready tasks, and what they depend on. */
interface Sorted extends Pick<Thread, 'next' | 'events'> {
  readonly mail: MailState;
  readonly heard: number;
  readonly due: number;
}

export class Unheard {
  isEnabled: boolean;
  readonly #machine: Machine;
  /** The last of each thread. */
  #sorted: Sorted[] = [];
  #heard: ReadonlySet<number> = new Set();

  constructor(machine: Machine) {
    this.#machine = machine;
    this.isEnabled = machine.threads.some(({ isWorker }) => isWorker);
  }

  /** Returns whether the runs have found a new listener since the last call. */
  update(): boolean {
    const known = this.#heard.size;
    this.#sorted = [];
    this.#heard = new Set(this.#machine.mailboxes.heard);
    return this.isEnabled && this.#heard.size > known;
  }

  /** Whether a step only causes such events. */
  hasStep(thread: Thread, { kind, cell, detail }: Step): boolean {
    if (!this.isEnabled || !thread.isWorker) return false;
    if (kind === 'send') return (detail as Message).event === 'online' && !this.#heard.has(cell);
    const machine = this.#machine;
    if (kind !== 'exit' || this.#heard.has(machine.queueOf(thread, WORKER_QUEUE.END))) return false;
    const parentPort = machine.queueOf(thread, WORKER_QUEUE.CHILD);
    const hasPorts = [...machine.mailboxes.state.owners].some(
      ([port, owner]) => owner === thread.id && port !== parentPort,
    );
    return !hasPorts && !machine.threads.some(({ parent }) => parent === thread);
  }

  /** Whether a ready task is such an event. Those of an unreferenced worker race with the end of its parent. */
  #hasEvent(thread: Thread, event: number): boolean {
    const machine = this.#machine;
    const queue = machine.queueBehind(thread, event);
    if (queue === undefined) return false;
    const { buffer, byte } = machine.memory.cells[queue];
    const worker = machine.threads.find(({ id }) => workerBuffer(id) === buffer);
    if (!worker || !keepsAlive(worker, thread)) return false;
    const name = machine.mailboxes.first(queue)?.event;
    if (name === 'close') return byte === WORKER_QUEUE.PARENT;
    if (name !== 'exit' || this.#heard.has(queue)) return false;
    // An exit emits the remaining messages at once, with or without a listener.
    const left = this.#messagesOf(worker);
    return left === 0 || (left === 1 && this.#positionOf(thread, worker, WORKER_QUEUE.PARENT) >= 0);
  }

  /** A bit for the position of each ready task that the code can notice. */
  heard(thread: Thread): number {
    return this.#sort(thread)?.heard ?? ALL_POSITIONS;
  }

  /** Likewise, of each that is worth running now. */
  positions(thread: Thread): number {
    return this.#sort(thread)?.due ?? ALL_POSITIONS;
  }

  #sort(thread: Thread): Sorted | undefined {
    const { id, next, events } = thread;
    if (!this.isEnabled || next?.kind !== 'idle' || !next.detail || events.length > MAX_POSITIONS) return undefined;
    const mail = this.#machine.mailboxes.state;
    const last = this.#sorted[id];
    if (last?.next === next && last.events === events && last.mail === mail) return last;
    const heard = events.reduce((bits, event, at) => (this.#hasEvent(thread, event) ? bits : bits | (1 << at)), 0);
    this.#sorted[id] = { next, events, mail, heard, due: this.#due(thread, heard) };
    return this.#sorted[id];
  }

  #due(thread: Thread, heard: number): number {
    if (heard === (1 << thread.events.length) - 1) return ALL_POSITIONS;
    // The exits matter once they can let the thread end, and then one order stands for all.
    const workers = this.#machine.threads.filter((worker) => keepsAlive(worker, thread));
    if (workers.some((worker) => !worker.hasEnded || this.#messagesOf(worker) > 0)) return heard;
    return heard | (1 << this.#positionOf(thread, workers[0], WORKER_QUEUE.END));
  }

  #positionOf(thread: Thread, worker: Thread, byte: number): number {
    const queue = this.#machine.queueOf(worker, byte);
    return thread.events.findIndex((event) => this.#machine.queueBehind(thread, event) === queue);
  }

  #messagesOf(worker: Thread): number {
    const { mailboxes } = this.#machine;
    const port = this.#machine.queueOf(worker, WORKER_QUEUE.PARENT);
    let count = 0;
    for (const { queue, id } of mailboxes.state.envelopes)
      if (queue === port && mailboxes.messageOf(id)!.event === 'message') count++;
    return count;
  }
}

function keepsAlive({ id, isWorker }: Thread, idle: Thread): boolean {
  return isWorker && ((idle.next!.detail as number) & (1 << id)) !== 0;
}
