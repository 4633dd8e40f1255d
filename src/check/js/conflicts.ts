/**
 * Which atomic operations conflict with one of another thread. Only before these does a preemption matter.
 *
 * That is learned from the runs, so a search that has found a new conflict must be repeated.
 */
import type { Kind, Step } from './history.ts';
import { MAX_CELLS, MAX_WORDS, type Memory } from './memory.ts';

/** For each word, a bit for each thread that reads it, and one for each that writes it. */
const WRITERS = 8;
const THREAD_BITS = 0xffff;
/** A read of the word is allowed to race, so the order of its plain writes matters too. */
const HAS_RACY_READ = 0x10000;
const ON_PORTS: ReadonlySet<Kind> = new Set(['channel', 'send', 'receive', 'deliver', 'listen', 'close']);

export class Conflicts {
  readonly #seen = new Uint32Array(MAX_WORDS);
  /** What was seen before the last `update`. */
  readonly #known = new Uint32Array(MAX_WORDS);

  /** For each cell, a bit for each thread that accesses it in any way. */
  readonly #users = new Uint8Array(MAX_CELLS);
  readonly #memory: Memory;
  #includesPlain: boolean;

  /** @param includesPlain - plain accesses need no preemption if a data race is an error: if their order can differ, they race. */
  constructor(memory: Memory, includesPlain: boolean) {
    this.#memory = memory;
    this.#includesPlain = includesPlain;
  }

  record(thread: number, step: Step): void {
    if (step.cell >= 0) this.#users[step.cell] |= 1 << thread;
    if (!this.#counts(step)) return;
    const { word, lastWord } = this.#memory.cells[step.cell];
    const bit = 1 << (thread + (writes(step) ? WRITERS : 0));
    this.#seen[word] |= bit;
    this.#seen[lastWord] |= bit;
    if (step.kind === 'racyRead') this.#seen[word] |= HAS_RACY_READ;
  }

  has(thread: number, step: Step): boolean {
    if (step.kind === 'ghost' || step.kind === 'woken') return step.operand === 1;
    if (!this.#counts(step)) return isAlwaysVisible(step);
    const { word, lastWord } = this.#memory.cells[step.cell];
    const others = (this.#known[word] | this.#known[lastWord]) & THREAD_BITS & ~(0x101 << thread);
    return (writes(step) ? others : others >> WRITERS) !== 0;
  }

  /** Whether two threads have used the same buffer or channel. */
  get isAnyShared(): boolean {
    const users = new Map<number, number>();
    for (const [cell, { buffer }] of this.#memory.cells.entries())
      users.set(buffer, (users.get(buffer) ?? 0) | this.#users[cell]);
    return [...users.values()].some((threads) => (threads & (threads - 1)) !== 0);
  }

  /** Whether any thread has used shared memory or a channel. */
  get isAnyUsed(): boolean {
    return this.#users.some((threads) => threads !== 0);
  }

  /** For a replay, which must be able to preempt anywhere. */
  assumeAll(): void {
    this.#known.fill(THREAD_BITS);
    this.#includesPlain = true;
  }

  /** Makes `has` use all that was recorded. Returns whether there was anything new. */
  update(): boolean {
    const isNew = Buffer.compare(new Uint8Array(this.#seen.buffer), new Uint8Array(this.#known.buffer)) !== 0;
    this.#known.set(this.#seen);
    return isNew;
  }

  #counts({ kind, cell }: Step): boolean {
    if (kind === 'read') return this.#includesPlain;
    if (kind === 'write')
      return this.#includesPlain || (this.#seen[this.#memory.cells[cell].word] & HAS_RACY_READ) !== 0;
    return cell >= 0 && !ON_PORTS.has(kind);
  }
}

/** The event loop's own `listen` and `deliver` are not: it can take its ready tasks in any order. */
function isAlwaysVisible({ kind }: Step): boolean {
  return kind === 'exit' || kind === 'send' || kind === 'receive' || kind === 'close';
}

/** `wait` and `notify` change the word's list of waiters. */
function writes({ kind }: Step): boolean {
  return kind !== 'read' && kind !== 'racyRead' && kind !== 'load';
}
