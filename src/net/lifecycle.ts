/**
 * Applies crashes and pauses to one node: when it starts, and which events it handles, holds or loses. The simulated
 * network and the threads both use it, so that a fault means the same on both.
 */
import { endMsOf, type Fault, healed, isPaused } from './faults.ts';
import type { Body } from './program.ts';
import type { NodeEvent, NodeState } from './step.ts';
import type { Flight } from './trace.ts';

export interface Timer {
  readonly kind: 'timer';
  readonly name: string;
  readonly to: string;
  /** How often the node had crashed when it set the timer. A later crash cancels it. */
  readonly crashes: number;
  /** The same for cancellations of its name. */
  readonly cancellations: number;
}

export type Arrival<Message extends Body> = Flight<Message> | Timer;

export class Lifecycle<State, Message extends Body, Disk> {
  /** `state` is `undefined` from a crash until `init` sets it. */
  readonly node: NodeState<State, Disk> = { state: undefined as State, disk: null };
  readonly #self: string;
  readonly #step: (event: NodeEvent<Message>, flight?: Flight<Message>) => number;
  /** What has arrived during a pause, oldest first. */
  readonly #held: Arrival<Message>[] = [];
  /** The crashes and pauses of this node. */
  #faults: readonly Fault[];
  #nowMs = Number.NEGATIVE_INFINITY;
  /** The latest end of the crashes that have begun. */
  #downUntilMs = Number.NEGATIVE_INFINITY;
  #crashes = 0;
  readonly #cancellations = new Map<string, number>();
  #isRunning = false;
  #needsInit = true;

  /** @param step - runs the program on `node`, and returns the number of that step in the trace. */
  constructor(
    self: string,
    faults: readonly Fault[],
    step: (event: NodeEvent<Message>, flight?: Flight<Message>) => number,
  ) {
    this.#self = self;
    this.#faults = faults.filter((one) => concerns(one, self));
    this.#step = step;
  }

  /** The event for a timer that the node sets now. */
  timer(name: string): Timer {
    return {
      kind: 'timer',
      name,
      to: this.#self,
      crashes: this.#crashes,
      cancellations: this.#cancellations.get(name) ?? 0,
    };
  }

  cancelTimers(name: string): void {
    this.#cancellations.set(name, (this.#cancellations.get(name) ?? 0) + 1);
  }

  /** Adds a fault that begins at `nowMs` or later. */
  inject(fault: Fault, nowMs: number): void {
    if (!concerns(fault, this.#self)) return;
    this.#faults = [...this.#faults, fault];
    // `advance` takes a crash at an instant that it has seen for one that it has applied.
    if (fault.kind === 'crash' && fault.startMs <= this.#nowMs) this.#crash(fault.forgets === true);
    this.advance(nowMs);
  }

  /** Applies all faults up to `nowMs`. Call it at the start, and whenever a fault begins or ends. */
  advance(nowMs: number): void {
    const beforeMs = this.#nowMs;
    this.#nowMs = nowMs;
    this.#downUntilMs = Number.NEGATIVE_INFINITY;
    for (const fault of this.#faults) {
      if (fault.kind !== 'crash' || fault.startMs > nowMs) continue;
      if (fault.startMs > beforeMs) this.#crash(fault.forgets === true);
      this.#downUntilMs = Math.max(this.#downUntilMs, endMsOf(fault));
    }
    this.#isRunning = nowMs >= this.#downUntilMs && !isPaused(this.#faults, this.#self, nowMs);
    if (!this.#isRunning) return;
    if (this.#needsInit) {
      this.#needsInit = false;
      this.#step({ kind: 'init' });
    }
    // A step may end in a crash, which loses the rest.
    while (this.#isRunning && this.#held.length > 0) this.#deliver(this.#held.shift()!);
  }

  /** @param dueMs - when it reached the node. A thread may see it later, after a crash that it did not survive. */
  arrive(event: Arrival<Message>, nowMs: number, dueMs = nowMs): void {
    this.advance(nowMs);
    if (event.kind === 'timer' ? event.crashes !== this.#crashes : dueMs < this.#downUntilMs) this.#lose(event);
    else if (this.#isRunning) this.#deliver(event);
    else this.#held.push(event);
  }

  /** The network was healed at `atMs`. */
  heal(atMs: number, nowMs = atMs): void {
    this.#faults = healed(this.#faults, atMs);
    this.advance(nowMs);
  }

  #crash(erasesDisk: boolean): void {
    this.#crashes++;
    this.#needsInit = true;
    this.node.state = undefined as State;
    if (erasesDisk) this.node.disk = null;
    for (const event of this.#held.splice(0)) this.#lose(event);
  }

  #deliver(event: Arrival<Message>): void {
    if (event.kind === 'timer') {
      if (event.cancellations === (this.#cancellations.get(event.name) ?? 0))
        this.#step({ kind: 'timer', name: event.name });
    } else {
      event.arrivedMs = this.#nowMs;
      event.fate = 'delivered';
      event.arrivedStep = this.#step({ kind: 'message', from: event.from, message: event.message }, event);
    }
  }

  #lose(event: Arrival<Message>): void {
    if (event.kind === 'timer') return;
    event.arrivedMs = this.#nowMs;
    event.fate = 'lost';
  }
}

function concerns(fault: Fault, node: string): boolean {
  return (fault.kind === 'crash' || fault.kind === 'pause') && fault.nodes.includes(node);
}
