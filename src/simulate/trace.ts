/** What the CPUs of a simulated trial did, with one thread on each: transfers, stalls, atomic writes and operations. */
import type { Operation } from './role-code.ts';
import { isPlain, isWrite } from './steps.ts';

export interface TracedTransfer {
  readonly line: number;
  readonly from: number;
  readonly to: number;
  readonly sentNs: number;
  readonly arrivedNs: number;
  /** The CPUs besides `from` that lose their copy. */
  readonly invalidated: readonly number[];
}

export interface TracedCpu {
  readonly completedNs: number[];
  readonly milestonesNs: number[];
  readonly atomicWritesNs: number[];
  readonly stalls: { readonly fromNs: number; toNs: number }[];
}

interface TracedWord {
  readonly firstCpu: number;
  isShared: boolean;
  isWritten: boolean;
}

/** Limits in events instead of host time make a trace reproducible. */
export interface TraceLength {
  /** After its first call, which fills its cache, a thread waits until this time. */
  readonly startNs: number;
  readonly minEvents: number;
  readonly maxEvents: number;
  /** Completed calls of all threads together. */
  readonly minCalls: number;
}

export class Trace {
  readonly operation: Operation;
  readonly cpus: readonly TracedCpu[];
  readonly transfers: TracedTransfer[] = [];
  /** By address. */
  readonly words = new Map<number, TracedWord>();
  /** From this time on, all threads take part. */
  countsFromNs = 0;
  readonly #length: TraceLength;
  /** By line: the last CPU that had the only copy. */
  readonly #owners = new Map<number, number>();
  /** By CPU: how long the line that it has requested travels. */
  readonly #travelNs: Float64Array;
  #calls = 0;

  constructor(operation: Operation, cpus: number, length: TraceLength) {
    this.operation = operation;
    this.cpus = Array.from({ length: cpus }, () => ({
      completedNs: [],
      milestonesNs: [],
      atomicWritesNs: [],
      stalls: [],
    }));
    this.#length = length;
    this.#travelNs = new Float64Array(cpus);
  }

  allStarted(atNs: number): void {
    this.countsFromNs = Math.max(atNs, this.#length.startNs);
    this.#calls = 0;
  }

  isComplete(events: number): boolean {
    const { minEvents, maxEvents, minCalls } = this.#length;
    return events >= maxEvents || (events >= minEvents && this.#calls >= minCalls);
  }

  stall(cpu: number, fromNs: number): void {
    this.cpus[cpu].stalls.push({ fromNs, toNs: Number.POSITIVE_INFINITY });
  }

  resume(cpu: number, atNs: number): void {
    const { stalls } = this.cpus[cpu];
    stalls[stalls.length - 1].toNs = atNs;
  }

  /** @param travelNs - includes what speculation hides, so a line that was requested early also leaves early. */
  send(to: number, travelNs: number): void {
    this.#travelNs[to] = travelNs;
  }

  /** A line from memory is no transfer. Taking ownership of a shared line is one, however many copies it invalidates. */
  receive(to: number, line: number, holders: readonly number[], moves: boolean, arrivedNs: number): void {
    const others = holders.filter((cpu) => cpu !== to);
    const owner = this.#owners.get(line);
    const from = others.find((cpu) => cpu === owner) ?? others.at(0);
    if (moves) this.#owners.set(line, to);
    if (from === undefined) return;
    const invalidated = moves ? others.filter((cpu) => cpu !== from) : [];
    this.transfers.push({ line, from, to, sentNs: arrivedNs - this.#travelNs[to], arrivedNs, invalidated });
  }

  access(cpu: number, address: number, op: number, atNs: number): void {
    if (isWrite(op) && !isPlain(op)) this.cpus[cpu].atomicWritesNs.push(atNs);
    let word = this.words.get(address);
    if (word === undefined) {
      word = { firstCpu: cpu, isShared: false, isWritten: false };
      this.words.set(address, word);
    }
    word.isShared ||= cpu !== word.firstCpu;
    word.isWritten ||= isWrite(op);
  }

  /** Notes how many calls and milestones the CPU's thread has completed so far. Returns when it may go on. */
  progress(cpu: number, completed: number, milestones: number, atNs: number): number {
    const { completedNs, milestonesNs } = this.cpus[cpu];
    while (milestonesNs.length < milestones) milestonesNs.push(atNs);
    while (completedNs.length < completed) {
      completedNs.push(atNs);
      this.#calls++;
    }
    return completed === 0 ? atNs : Math.max(atNs, this.#length.startNs);
  }
}
