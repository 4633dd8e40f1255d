/**
 * Searches for the shortest way to a fault: fewest preemptions, then fewest steps.
 *
 * Source: Dijkstra, "A note on two problems in connexion with graphs", Numerische Mathematik 1, 1959, with a list of
 * states for each number of preemptions and steps.
 */
import type { Fault } from '../explore/fault.ts';
import { hashRange } from '../explore/hash.ts';
import { EVENT, type Machine } from '../explore/machine.ts';
import { nextRace } from '../explore/next-race.ts';
import { StateGraph } from '../explore/state-graph.ts';
import { PROGRESS, stuckFault } from '../explore/stuck.ts';
import { Visited } from '../explore/visited.ts';
import { judge, overlap } from './judge.ts';
import { Snapshots } from './snapshots.ts';
import { tryOut } from './trial-runs.ts';

export interface Way {
  readonly fault: Fault;
  /** All choices from the beginning of the program, and how many preemptions they have. */
  readonly path: readonly number[];
  readonly preemptions: number;
}

/** No thread has run yet, or the last one has paused: the next one does not preempt it. */
const NONE = 8;
const MOST_STATES = 300_000;
/** States between two clock reads. */
const SLICE = 64;

interface Reached {
  preemptions: number;
  steps: number;
  from: number;
  choice: number;
  last: number;
  /** Null once the state's successors are known. */
  snapshot: number | null;
}

export class ShortestFault {
  /** The shortest way found; null: none, or not yet. */
  way: Way | null = null;
  /** Every state that can follow has been seen, or no shorter way is left. */
  isComplete = false;
  readonly #machine: Machine;
  readonly #start: readonly number[];
  /** Preemptions before the search begins. */
  readonly #before: number;
  #snapshots: Snapshots;
  #visited = new Visited();
  #graph = new StateGraph();
  #reached: Reached[] = [];
  /** The open states for each number of preemptions, then of steps. */
  #open: number[][][] = [];
  #preemptions = 0;
  #steps = 0;
  readonly #hash = new Int32Array(2);

  /** @param machine a judge of its own. @param start where to begin. */
  constructor(machine: Machine, start: readonly number[] = []) {
    this.#machine = machine;
    this.#start = start;
    tryOut(machine);
    const { fault, path, preemptions } = judge(machine, start);
    this.#before = preemptions;
    this.#snapshots = new Snapshots(machine);
    if (fault) {
      this.way = { fault, path, preemptions };
      this.isComplete = true;
    } else this.#begin();
  }

  get states(): number {
    return this.#visited.count;
  }

  /** The search has ended: it is complete, or there are too many states. */
  get hasEnded(): boolean {
    return this.isComplete || this.states > MOST_STATES;
  }

  /** Continues for about this long. Returns whether the search has ended. */
  run(ms: number): boolean {
    const deadline = performance.now() + ms;
    while (!this.hasEnded) {
      for (let i = 0; i < SLICE && !this.isComplete; i++) this.#next();
      if (performance.now() > deadline) break;
    }
    return this.hasEnded;
  }

  /** Continues until it knows any way to a fault, or has seen this many states. */
  firstWay(maxStates: number): Way | null {
    while (!this.way && !this.isComplete && this.states <= maxStates) this.#next();
    return this.way;
  }

  /** Words that no execution has read so far stay out of the states; if one is read later, the search begins again. */
  #begin(): void {
    const machine = this.#machine;
    machine.memory.findCalm();
    machine.memory.forgetCalm();
    const { path } = judge(machine, this.#start);
    this.#snapshots = new Snapshots(machine);
    this.#visited = new Visited();
    this.#graph = new StateGraph();
    this.#reached = [];
    this.#open = [];
    this.#preemptions = 0;
    this.#steps = 0;
    this.#enter({ preemptions: 0, steps: 0, from: -1, choice: -1, last: lastOf(machine, path) });
  }

  #next(): void {
    const { way } = this;
    const level = this.#open[this.#preemptions];
    const id = level?.[this.#steps]?.pop();
    // Only the whole graph shows from which states no schedule ends.
    const mayStop = way && !this.#machine.program.mustEnd;
    if (mayStop && !this.#isShorter(way, this.#before + this.#preemptions, this.#start.length + this.#steps))
      this.isComplete = true;
    else if (id !== undefined) this.#expand(id);
    else if (level && this.#steps < level.length) this.#steps++;
    else if (this.#preemptions >= this.#open.length) this.#end();
    else {
      this.#preemptions++;
      this.#steps = 0;
    }
    if (this.#machine.memory.wasNotCalm || this.#snapshots.isOutdated) this.#begin();
  }

  /** Would a way with so many preemptions and steps be shorter than `way`? */
  #isShorter({ preemptions: most, path }: Way, preemptions: number, steps: number): boolean {
    return preemptions < most || (preemptions === most && steps < path.length);
  }

  #expand(id: number): void {
    const machine = this.#machine;
    const one = this.#reached[id];
    const { snapshot, last } = one;
    if (snapshot === null || one.preemptions !== this.#preemptions || one.steps !== this.#steps) return;
    one.snapshot = null;
    this.#snapshots.restore(snapshot);
    const choices = machine.choices();
    if ((choices & PROGRESS) === 0) {
      this.#graph.end(id);
      machine.fault = stuckFault(machine);
      if (!machine.fault) machine.checkEnd();
      if (machine.fault) this.#try(id, []);
      this.#snapshots.drop(snapshot);
      return;
    }
    const race = nextRace(machine);
    if (race) {
      this.#snapshots.check(race.threads[0]);
      for (const both of [race.threads, race.threads.toReversed()]) this.#try(id, both);
    }
    for (let left = choices; left !== 0; left &= left - 1) {
      const choice = 31 - Math.clz32(left & -left);
      this.#snapshots.restore(snapshot);
      this.#snapshots.check(choice & 7);
      machine.apply(choice);
      if (machine.fault || overlap(machine)) {
        if (choice < EVENT.SPURIOUS) this.#graph.end(id);
        this.#try(id, [choice]);
        continue;
      }
      const isStep = choice < EVENT.TIMEOUT;
      const switches = isStep && last !== NONE && last !== choice && ((choices >>> last) & 1) === 1;
      const to = this.#enter({
        preemptions: one.preemptions + (switches || choice >= EVENT.CRASH ? 1 : 0),
        steps: one.steps + 1,
        from: id,
        choice,
        last: !isStep ? last : machine.paused ? NONE : choice,
      });
      this.#graph.step(id, to, choice);
    }
    this.#snapshots.drop(snapshot);
  }

  /** Notes how the machine's current state was reached. Returns its number. */
  #enter(by: Omit<Reached, 'snapshot'>): number {
    const { state, layout, memory } = this.#machine;
    hashRange(state, layout.hashes, layout.vectors - layout.hashes, 0, this.#hash);
    const met = this.#visited.meet(
      Math.imul(this.#hash[0] ^ memory.low ^ Math.imul(by.last + 1, 0x632be5ab), 0x9e3779b1),
      Math.imul(this.#hash[1] + memory.high, 0x85ebca6b) ^ by.last,
    );
    const id = met < 0 ? -1 - met : met;
    const known = this.#reached[id];
    if (
      known &&
      (known.preemptions < by.preemptions || (known.preemptions === by.preemptions && known.steps <= by.steps))
    )
      return id;
    this.#reached[id] = { ...by, snapshot: known?.snapshot ?? this.#snapshots.save() };
    this.#open[by.preemptions] ??= [];
    const level = this.#open[by.preemptions];
    while (level.length <= by.steps) level.push([]);
    level[by.steps].push(id);
    return id;
  }

  /** Keeps the way through state `id` if it ends in a fault and is shorter than the one known. */
  #try(id: number, then: readonly number[]): void {
    const { fault, path, preemptions } = judge(this.#machine, [...this.#start, ...this.#choicesTo(id), ...then]);
    if (fault && (!this.way || this.#isShorter(this.way, preemptions, path.length)))
      this.way = { fault, path, preemptions };
  }

  #choicesTo(id: number): number[] {
    const choices: number[] = [];
    for (let at = id; this.#reached[at].from >= 0; at = this.#reached[at].from) choices.push(this.#reached[at].choice);
    return choices.reverse();
  }

  #end(): void {
    this.isComplete = true;
    const [stuck] = this.#graph
      .stuckStates(this.#reached.length, (choice) => choice < EVENT.SPURIOUS)
      .map((id) => ({ id, ...this.#reached[id] }))
      .sort((a, b) => a.preemptions - b.preemptions || a.steps - b.steps);
    if (!stuck || (this.way && !this.#machine.program.mustEnd)) return;
    const { path, preemptions } = judge(this.#machine, [...this.#start, ...this.#choicesTo(stuck.id)]);
    const fault: Fault = { kind: 'livelock', sentence: 'Livelock: from here, no schedule ends.', threads: [] };
    if (!this.way || this.#isShorter(this.way, preemptions, path.length)) this.way = { fault, path, preemptions };
  }
}

/** The thread that the next one may preempt. */
function lastOf({ paused }: Machine, path: readonly number[]): number {
  return paused ? NONE : (path.findLast((choice) => choice < EVENT.TIMEOUT) ?? NONE);
}
