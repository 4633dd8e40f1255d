/** What other programs do on the machine during a run. */
import { type CpuReading, loadOn } from '../../machine/environment/other-load.ts';
import { withOtherLoad } from '../../machine/environment.ts';
import { place } from '../../machine/placement.ts';
import type { Environment, Topology } from '../../machine/types.ts';
import type { Cell, Trial } from '../../results/format/schema.ts';
import { mean } from '../../stats/mean.ts';
import { trimmedOfEstimate } from '../../stats/paired-blocks.ts';
import { HiddenSteal } from './hidden-steal.ts';
import type { MeasuredTrial } from './measured.ts';

/** A CPU that was busier than this while the run slept is not free. */
const MAX_FREE_LOAD = 0.15;
/** If a case's own threads compete for this share of its time, the counters of its trials say little about others. */
const MAX_RIVAL_SHARE = 0.25;

type Window = readonly [from: CpuReading, to: CpuReading];

export interface CpuCounters {
  read(): CpuReading;
  /** Sleeps for a few ticks of the counters. */
  sleep(): Promise<void>;
}

export class OtherPrograms {
  readonly #counters: CpuCounters;
  readonly #topology: Topology;
  readonly #cpus: readonly number[] | undefined;
  readonly #isInProcess: boolean;
  /** Only while the run sleeps can a single CPU's time be attributed to others. */
  readonly #sleeps: Window[] = [];
  readonly #blocks: Window[] = [];
  readonly #hiddenSteal = new HiddenSteal();
  #blockStart: CpuReading | undefined;

  /**
   * @param cpus - those of the run; absent: all.
   * @param isInProcess - false if a child process runs the trials, which would count as another program during a block.
   */
  constructor(counters: CpuCounters, topology: Topology, cpus: readonly number[] | undefined, isInProcess: boolean) {
    this.#counters = counters;
    this.#topology = topology;
    this.#cpus = cpus;
    this.#isInProcess = isInProcess;
  }

  async beginBlock(): Promise<void> {
    const before = this.#counters.read();
    await this.#counters.sleep();
    this.#blockStart = this.#counters.read();
    this.#sleeps.push([before, this.#blockStart]);
  }

  /** Call it with every attempt, including those that do not count. */
  observe({ threads }: MeasuredTrial): void {
    for (const { loss } of threads) if (loss?.steal) this.#hiddenSteal.add(loss.steal);
  }

  endBlock(): void {
    if (this.#blockStart && this.#isInProcess) this.#blocks.push([this.#blockStart, this.#counters.read()]);
    this.#blockStart = undefined;
  }

  addTo(environment: Environment): Environment {
    const windows = this.#blocks.length > 0 ? this.#blocks : this.#sleeps;
    const loads = windows.map(([from, to]) => loadOn(this.#cpus, from, to));
    const freeCpus = this.#freeCpus();
    return { ...withOtherLoad(environment, loads), ...(freeCpus && { freeCpus }) };
  }

  /** Adds the share of its time that a case still lost in the trials that count, if these have the evidence. */
  withLostShare(cell: Cell, { otherLoadPct, after }: Environment): Cell {
    const { trials, placement } = cell;
    if (trials.length === 0 || trials.some(({ lostNs }) => lostNs === undefined)) return cell;
    let share = trimmedMean(trials.map(({ lostNs = 0, durationNs }) => lostNs / durationNs));
    if (trimmedMean(trials.map(({ rivalNs = 0, durationNs }) => rivalNs / durationNs)) > MAX_RIVAL_SHARE) {
      // Beside a running thread, another program's bursts take twice as long, so a constant load gets half of the CPU.
      const busiest = this.busiestLoad(placement.cpus);
      const load = Math.max((otherLoadPct ?? 0) / 100, busiest / (1 + busiest)) + (after.stealPct ?? 0) / 100;
      share = Math.max(share, Math.min(load, trimmedMean(trials.map(offCpuShare))));
    }
    // The trials may have counted some of that steal time already.
    share = Math.max(share, this.#hiddenSteal.shareOn(placement.cpus));
    return { ...cell, lostShare: Number(Math.min(1, share).toFixed(3)) };
  }

  /** Returns the highest load on the CPUs of a case's pinned threads. A mean would hide one busy CPU among many. */
  busiestLoad(cpus: readonly (number | null)[]): number {
    const pinned = new Set(cpus.filter((cpu) => cpu !== null));
    const sampled = Math.max(0, ...[...pinned].map((cpu) => this.#sleepingLoad(cpu) ?? 0));
    // In a series, the previous run may still be ending its turn during a sample. A real load also gets at least half of its time during blocks.
    const cpusInBlocks = (this.#meanLoad(this.#cpus, this.#blocks) ?? 1) * (this.#cpus ?? this.#topology.cpus).length;
    return Math.min(sampled, 2 * cpusInBlocks);
  }

  /** Returns the allowed CPUs of idle cores, in the order of the default policy; nothing if all are idle. */
  #freeCpus(): number[] | undefined {
    const { cpus, trust } = this.#topology;
    if (trust === 'unknown' || this.#sleeps.length === 0) return undefined;
    const busyCores = new Set(
      cpus.filter(({ id }) => (this.#sleepingLoad(id) ?? 1) > MAX_FREE_LOAD).map(({ core }) => core),
    );
    const allowed = cpus.filter((cpu) => cpu.allowed);
    const free = new Set(allowed.filter(({ core }) => !busyCores.has(core)).map(({ id }) => id));
    if (free.size === allowed.length) return undefined;
    return place(this.#topology, 'cores', allowed.length).cpus.filter((id): id is number => free.has(id ?? -1));
  }

  #sleepingLoad(cpu: number): number | null {
    return this.#meanLoad([cpu], this.#sleeps);
  }

  #meanLoad(cpus: readonly number[] | undefined, windows: readonly Window[]): number | null {
    const loads = windows.flatMap(([from, to]) => loadOn(cpus, from, to) ?? []);
    return loads.length > 0 ? mean(loads) : null;
  }
}

/** No thread can have lost more than the time for which it did not run. */
function offCpuShare({ perThread, durationNs }: Trial): number {
  return 1 - Math.min(...perThread.map(({ cpuNs }) => (cpuNs ?? 0) / durationNs));
}

/** A case's value leaves out a tenth of its trials at each end, so a loss in so few does not reach it. */
function trimmedMean(shares: readonly number[]): number {
  const cut = trimmedOfEstimate(shares.length);
  return mean(shares.toSorted((a, b) => a - b).slice(cut, shares.length - cut));
}
