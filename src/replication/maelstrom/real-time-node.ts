/** Runs a node program on the event loop, with real timers. Its disk is memory, because it never restarts. */
import type { Body, NodeProgram } from '../../net/program.ts';
import { type NodeEvent, type NodeState, type Surroundings, step } from '../../net/step.ts';

/** Node.js runs a longer timeout at once. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export interface Wiring {
  readonly self: string;
  readonly peers: readonly string[];
  now(): number;
  send(to: string, message: Body): void;
  note?(text: string): void;
  /** The program has thrown, and takes no more steps. */
  fail(error: unknown): void;
}

export class RealTimeNode<State = unknown> {
  /** May be replaced by a program with the same state. */
  program: NodeProgram<State>;
  readonly #wiring: Wiring;
  readonly #surroundings: Surroundings;
  readonly #node = { state: undefined, disk: null } as NodeState<State>;
  readonly #timers = new Map<NodeJS.Timeout, string>();
  #isStopped = false;

  constructor(program: NodeProgram<State>, wiring: Wiring) {
    this.program = program;
    this.#wiring = wiring;
    this.#surroundings = { ...wiring, wallClock: Date.now, choose: (count) => Math.floor(Math.random() * count) };
  }

  get state(): State {
    return this.#node.state;
  }

  handle(event: NodeEvent): void {
    if (this.#isStopped) return;
    try {
      const { sent, cancelled, timers, notes } = step(this.program, this.#node, event, this.#surroundings);
      if (cancelled.length > 0) this.#cancel((name) => cancelled.includes(name));
      for (const { name, leastMs, mostMs } of timers)
        this.#setTimer(name, leastMs + Math.random() * (mostMs - leastMs));
      for (const text of notes) this.#wiring.note?.(text);
      for (const { to, message } of sent) this.#wiring.send(to, message);
    } catch (error) {
      this.stop();
      this.#wiring.fail(error);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel(() => true);
  }

  #setTimer(name: string, delayMs: number): void {
    const fire = (): void => {
      this.#timers.delete(timer);
      this.handle({ kind: 'timer', name });
    };
    const timer = setTimeout(fire, Math.min(delayMs, MAX_DELAY_MS));
    this.#timers.set(timer, name);
  }

  #cancel(isCancelled: (name: string) => boolean): void {
    for (const [timer, name] of this.#timers) {
      if (!isCancelled(name)) continue;
      clearTimeout(timer);
      this.#timers.delete(timer);
    }
  }
}
