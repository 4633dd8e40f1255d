/**
 * The cache lines of a simulated machine: which CPUs have a copy, who has changed it, and which requests wait for it.
 *
 * A request travels to the line's home, from there to the owner, and back with the line. Only the first, short
 * leg overlaps the previous transfer. Home serves one request that moves a line at a time. Requests from other caches queue at home, those of CPUs
 * that share the owner's last cache queue there, and are served first if they came before the line leaves.
 */
import type { Random } from '../stats/random.ts';
import type { Transfer } from './profile.ts';

/** The CPUs at one distance from a CPU, a bit each. */
export interface Ring extends Transfer {
  readonly cpus: Uint32Array;
  /** Do they share a last-level cache with the CPU? */
  readonly isNear: boolean;
}

/**
 * The share of a latency in which the request travels to the line's home. A handoff hides it, and on the gallery's machines
 * a load of a modified line takes at most a quarter longer than a handoff.
 */
export const REQUEST_LEG = 1 / 8;
/** The share of each of the other two legs. */
export const LEG = (1 - REQUEST_LEG) / 2;
/** Latencies vary by up to this share, so that threads do not run in lockstep. */
export const JITTER = 0.05;
/** Home serves the next request this much sooner than the new owner is done: before its next access. */
export const SOONER_NS = 1;

const NONE = -1;
/**
 * How long a CPU keeps a line that another cache asks for. On an EPYC 7003, two threads that add to one word add 11
 * times each before the other does, and once each if they share an L3 cache.
 */
const KEPT_NS = 25;
/** What a load needs to finish the instructions that wait for it, before the line can leave again. */
const USED_NS = 3;

export class Lines {
  /** For each CPU, the others by distance, nearest first. */
  readonly #rings: readonly (readonly Ring[])[];
  /** For each CPU. */
  readonly #memory: readonly number[];
  readonly #copyEvery: number;
  readonly #random: Random;
  readonly #atomic: number;
  /** Words of a set of CPUs. */
  readonly #width: number;
  /** For each CPU, itself and those that share its last-level cache. */
  readonly #near: Uint32Array;
  /** The CPUs with a copy: `width` words for each line. */
  readonly #copies: Uint32Array;
  /** The CPU whose copy is the only one, and may be changed without a message; NONE. */
  readonly #owner: Int16Array;
  /** Has the owner changed it? */
  readonly #isChanged: Uint8Array;
  /** The CPU that will own the line when the request that is being served has it; NONE: several have a copy, or none. */
  readonly #last: Int16Array;
  readonly #freeAt: Float64Array;
  /** Since when CPUs that share a cache have had the line in turn. */
  readonly #nearSince: Float64Array;
  /** CPUs whose requests wait, in the order of arrival, and when they arrived. */
  readonly #waiting = new Map<number, { readonly thread: number; readonly cpu: number; readonly at: number }[]>();

  constructor(
    lines: number,
    rings: readonly (readonly Ring[])[],
    costs: { memory: readonly number[]; copyEvery: number; atomic: number },
    random: Random,
  ) {
    this.#random = random;
    this.#rings = rings;
    this.#memory = costs.memory;
    this.#copyEvery = costs.copyEvery;
    this.#atomic = costs.atomic;
    this.#width = Math.ceil(rings.length / 32);
    this.#near = new Uint32Array(rings.length * this.#width);
    for (const cpu of rings.keys())
      for (const other of rings.keys())
        if (cpu === other || this.#ringOf(cpu, other)?.isNear) add(this.#near, cpu * this.#width, other);
    this.#copies = new Uint32Array(lines * this.#width);
    this.#owner = new Int16Array(lines).fill(NONE);
    this.#isChanged = new Uint8Array(lines);
    this.#last = new Int16Array(lines).fill(NONE);
    this.#freeAt = new Float64Array(lines);
    this.#nearSince = new Float64Array(lines);
  }

  /** Reads or writes the line, if `cpu` may without a message. */
  access(cpu: number, line: number, writes: boolean): boolean {
    if (this.#owner[line] === cpu) {
      if (writes) this.#isChanged[line] = 1;
      return true;
    }
    return !writes && has(this.#copies, line * this.#width, cpu);
  }

  /** From a request until the line is here, if no other request is served. */
  latency(cpu: number, line: number, writes: boolean): number {
    const last = this.#last[line];
    if (last === cpu) return 0;
    if (last !== NONE)
      return this.#ringOf(cpu, last)?.[writes || this.#isChanged[line] === 1 ? 'modified' : 'clean'] ?? 0;
    // Reading, the nearest copy serves; writing, the farthest one must be invalidated.
    const from = line * this.#width;
    let found = this.#memory[cpu];
    for (const ring of this.#rings[cpu]) {
      if (!this.#intersects(from, ring.cpus)) continue;
      found = writes ? ring.modified : ring.clean;
      if (!writes) break;
    }
    return found;
  }

  /** When the line's home can serve the next request. */
  freeAt(line: number): number {
    return this.#freeAt[line];
  }

  /** Can a request that arrives at `at` be served at once? */
  isFree(line: number, at: number): boolean {
    return this.#freeAt[line] <= at && this.firstWaiting(line) === NONE;
  }

  /** A thread's request has arrived and must wait. Returns whether it is the only one. */
  wait(thread: number, cpu: number, line: number, now: number): boolean {
    const waiting = this.#waiting.get(line);
    const entry = { thread, cpu, at: now };
    if (waiting) waiting.push(entry);
    else this.#waiting.set(line, [entry]);
    return !waiting || waiting.length === 1;
  }

  /** The thread that is served next, which waits no more. */
  next(line: number): number {
    const waiting = this.#waiting.get(line) ?? [];
    const last = this.#last[line];
    const leaves = this.#nearSince[line] + KEPT_NS;
    // Requests have no order that a program could rely on: the search begins anywhere.
    const from = this.#random.below(waiting.length);
    let place = from;
    for (let i = 0; last !== NONE && i < waiting.length; i++) {
      const { cpu, at } = waiting[(from + i) % waiting.length];
      if (at > leaves || !this.#isNear(last, cpu)) continue;
      place = (from + i) % waiting.length;
      break;
    }
    return waiting.splice(place, 1)[0].thread;
  }

  /** One of the threads whose requests wait for the line; NONE. */
  firstWaiting(line: number): number {
    return this.#waiting.get(line)?.[0]?.thread ?? NONE;
  }

  /**
   * Home serves a request; `leg`: the time of each way that is left. Returns when the previous owner loses the line;
   * `moves`: the requester will be its only owner. A changed line moves even to a CPU that reads it.
   */
  serve(cpu: number, line: number, writes: boolean, now: number, leg: number): { lostAt: number; moves: boolean } {
    const last = this.#last[line];
    const isCopied = this.#isCached(line);
    const moves = writes || (last === NONE ? !isCopied : this.#isChanged[line] === 1);
    const isNear = last === NONE || last === cpu || this.#isNear(last, cpu);
    const back = now + 2 * leg;
    this.#freeAt[line] =
      moves || last !== NONE ? back + (writes ? this.#atomic : USED_NS) - SOONER_NS : now + this.#copyEvery;
    if (!isNear || last === NONE) this.#nearSince[line] = back;
    this.#last[line] = moves ? cpu : NONE;
    this.#isChanged[line] = writes ? 1 : 0;
    return { lostAt: isNear ? now : now + Math.min(KEPT_NS, leg), moves };
  }

  /** The requester has the line, and its value of this moment. */
  take(cpu: number, line: number, moves: boolean): void {
    const from = line * this.#width;
    this.#owner[line] = moves ? cpu : NONE;
    if (moves) this.#copies.fill(0, from, from + this.#width);
    add(this.#copies, from, cpu);
  }

  /** The CPUs that have a copy. */
  holders(line: number): number[] {
    const cpus: number[] = [];
    for (let cpu = 0; cpu < this.#rings.length; cpu++) if (has(this.#copies, line * this.#width, cpu)) cpus.push(cpu);
    return cpus;
  }

  /** Written by a device or a thread outside the simulation: all copies are gone. */
  drop(line: number): void {
    this.#copies.fill(0, line * this.#width, (line + 1) * this.#width);
    this.#owner[line] = NONE;
    this.#last[line] = NONE;
  }

  #ringOf(cpu: number, other: number): Ring | undefined {
    return this.#rings[cpu].find((ring) => has(ring.cpus, 0, other));
  }

  #isNear(cpu: number, other: number): boolean {
    return has(this.#near, cpu * this.#width, other);
  }

  #isCached(line: number): boolean {
    for (let i = 0; i < this.#width; i++) if (this.#copies[line * this.#width + i] !== 0) return true;
    return false;
  }

  #intersects(from: number, cpus: Uint32Array): boolean {
    for (let i = 0; i < this.#width; i++) if ((this.#copies[from + i] & cpus[i]) !== 0) return true;
    return false;
  }
}

function add(set: Uint32Array, from: number, cpu: number): void {
  set[from + (cpu >> 5)] |= 1 << (cpu & 31);
}

function has(set: Uint32Array, from: number, cpu: number): boolean {
  return ((set[from + (cpu >> 5)] >>> (cpu & 31)) & 1) === 1;
}
