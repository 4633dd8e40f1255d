/** Saves states of a machine, with the clocks that detect races, and returns to them. */
import type { Machine } from '../explore/machine.ts';
import { OP, SLOT } from '../explore/thread-code.ts';

/** Snapshots in one array. */
const CHUNK = 1 << 10;

export class Snapshots {
  /** A step accesses a word that no earlier execution has accessed: snapshots would lack it, so begin with new ones. */
  isOutdated = false;
  readonly #machine: Machine;
  /** The words of memory that can change. */
  readonly #words: readonly number[];
  readonly #isKnown: Uint8Array;
  readonly #entry: number;
  readonly #frame: number;
  readonly #chunks: Int32Array[] = [];
  readonly #free: number[] = [];
  #count = 0;

  /** @param machine has run the program a few times, which shows what threads access. */
  constructor(machine: Machine) {
    const { layout, memory, races } = machine;
    this.#machine = machine;
    this.#words = Array.from({ length: layout.memoryWords }, (_, at) => at).filter((at) => memory.isUsed(at));
    this.#isKnown = new Uint8Array(layout.memoryWords);
    for (const at of this.#words) this.#isKnown[at] = 1;
    this.#entry = races?.entryWords ?? 0;
    this.#frame = this.#words.length * (1 + this.#entry) + layout.end - layout.memoryWords + 2;
  }

  /** Call before each step of `thread`. */
  check(thread: number): void {
    const { state, layout } = this.#machine;
    const base = layout.threads[thread].at;
    const op = state[base + SLOT.OP];
    if (op >= OP.READ && op <= OP.NOTIFY && this.#isKnown[state[base + SLOT.AT]] === 0) this.isOutdated = true;
  }

  /** Returns the snapshot's number. */
  save(): number {
    const { state, layout, races, memory } = this.#machine;
    const number = this.#free.pop() ?? this.#count++;
    const chunk = this.#chunkOf(number);
    let to = (number % CHUNK) * this.#frame;
    for (const at of this.#words) {
      chunk[to++] = state[at];
      if (races) for (let i = at * this.#entry; i < (at + 1) * this.#entry; i++) chunk[to++] = races.shadow[i];
    }
    for (let at = layout.memoryWords; at < layout.end; at++) chunk[to++] = state[at];
    chunk[to++] = memory.low;
    chunk[to] = memory.high;
    return number;
  }

  restore(number: number): void {
    const machine = this.#machine;
    const { state, layout, races, memory } = machine;
    const chunk = this.#chunkOf(number);
    let from = (number % CHUNK) * this.#frame;
    for (const at of this.#words) {
      state[at] = chunk[from++];
      if (races) for (let i = at * this.#entry; i < (at + 1) * this.#entry; i++) races.shadow[i] = chunk[from++];
    }
    for (let at = layout.memoryWords; at < layout.end; at++) state[at] = chunk[from++];
    memory.logged = 0; // there is nothing to undo
    memory.low = chunk[from++];
    memory.high = chunk[from];
    machine.fault = null;
  }

  /** Its number may be used again. */
  drop(number: number): void {
    this.#free.push(number);
  }

  #chunkOf(number: number): Int32Array {
    const at = Math.floor(number / CHUNK);
    this.#chunks[at] ??= new Int32Array(CHUNK * this.#frame);
    return this.#chunks[at];
  }
}
