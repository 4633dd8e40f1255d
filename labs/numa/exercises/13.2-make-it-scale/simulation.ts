/** Runs the program on a simulated two-socket machine with a cache per core, and counts the cache lines that move. */
import { claim, initialize, type Memory, type Plan, processItem, wordsOf } from './program.ts';
import type { Machine } from './solution.ts';

/** Within a socket and across sockets, as in the simulated machine xeon-2s, which names its sources. */
const TRANSFER_NS = { near: 44, far: 118 };
const MEMORY_NS = { near: 95, far: 137 };
/** Assumed. */
const HIT_NS = 1;
const ROUND_NS = 5;

export interface Line {
  /** The cores that have a copy, with their nodes. */
  readonly copies: Map<number, number>;
  isModified: boolean;
  /** When its last transfer ends. Transfers of one line do not overlap. */
  freeNs: number;
  /** Accesses that took the line from another core's cache, or invalidated a copy there. */
  transfers: number;
  /** Transfers with a core of the other socket, and fetches from the other node's memory. */
  crossings: number;
}

export interface Simulation {
  /** By number. */
  readonly lines: ReadonlyMap<number, Line>;
  readonly transfers: number;
  readonly crossings: number;
  readonly claims: number;
  /** By thread. */
  readonly endsNs: readonly number[];
}

/** `memory-bound`: instead of hashing, each item fetches an uncached record from the node of its input word. */
export type Work = 'compute-bound' | 'memory-bound';

export function simulate(plan: Plan, machine: Machine, work: Work = 'compute-bound'): Simulation {
  const { job, unitSize, placement } = plan;
  const words = new Int32Array(wordsOf(plan));
  initialize(words, plan);
  const lines = new Map<number, Line>();
  const threads = placement.cpus.map(
    (cpu, index) => new Thread(index, machine.cpus[cpu], { machine, plan, words, lines }),
  );
  const running = new Set(threads);
  let claims = 0;
  while (running.size > 0) {
    let [thread] = running;
    for (const other of running) if (other.nowNs < thread.nowNs) thread = other;
    if (thread.item < thread.end) {
      const input = plan.layout.input[job.teamOf[thread.index]] + thread.item;
      const rounds = processItem(thread, plan, thread.index, thread.item++);
      thread.nowNs += work === 'memory-bound' ? MEMORY_NS[thread.isRemote(input) ? 'far' : 'near'] : rounds * ROUND_NS;
      continue;
    }
    claims++;
    thread.item = claim(thread, plan, thread.index);
    thread.end = Math.min(thread.item + unitSize, job.items);
    if (thread.item >= job.items) running.delete(thread);
  }
  const total = (what: 'transfers' | 'crossings'): number =>
    [...lines.values()].reduce((sum, line) => sum + line[what], 0);
  const endsNs = threads.map(({ nowNs }) => nowNs);
  return { lines, transfers: total('transfers'), crossings: total('crossings'), claims, endsNs };
}

interface Shared {
  readonly machine: Machine;
  readonly plan: Plan;
  readonly words: Int32Array;
  readonly lines: Map<number, Line>;
}

class Thread implements Memory {
  readonly index: number;
  nowNs = 0;
  /** What is left of its unit. */
  item = 0;
  end = 0;
  readonly #cpu: Machine['cpus'][number];
  readonly #shared: Shared;

  constructor(index: number, cpu: Machine['cpus'][number], shared: Shared) {
    this.index = index;
    this.#cpu = cpu;
    this.#shared = shared;
  }

  load(word: number): number {
    this.#access(word, false);
    return this.#shared.words[word];
  }

  store(word: number, value: number): void {
    this.#access(word, true);
    this.#shared.words[word] = value;
  }

  add(word: number, amount: number): number {
    const before = this.#shared.words[word];
    this.store(word, before + amount);
    return before;
  }

  isRemote(word: number): boolean {
    const { machine, plan } = this.#shared;
    return (plan.placement.pages[Math.floor(word / machine.pageWords)] ?? 0) !== this.#cpu.node;
  }

  /** MESI, in which memory supplies unmodified lines. Caches never run out of room. */
  #access(word: number, isWrite: boolean): void {
    const { machine, lines } = this.#shared;
    const { core, node } = this.#cpu;
    const number = Math.floor(word / machine.lineWords);
    let line = lines.get(number);
    if (!line) {
      line = { copies: new Map(), isModified: false, freeNs: 0, transfers: 0, crossings: 0 };
      lines.set(number, line);
    }
    const { copies } = line;
    const hasCopy = copies.has(core);
    const others = copies.size - Number(hasCopy);
    if (others > 0 && (isWrite || line.isModified)) {
      const isFar = [...copies.values()].some((other) => other !== node);
      this.nowNs = line.freeNs = Math.max(this.nowNs, line.freeNs) + TRANSFER_NS[isFar ? 'far' : 'near'];
      line.transfers++;
      line.crossings += Number(isFar);
      line.isModified = false;
      if (isWrite) copies.clear();
    } else if (hasCopy) this.nowNs += HIT_NS;
    else {
      const isFar = this.isRemote(word);
      this.nowNs += MEMORY_NS[isFar ? 'far' : 'near'];
      line.crossings += Number(isFar);
    }
    copies.set(core, node);
    line.isModified ||= isWrite;
  }
}
