/** A cell of a plan on a simulated machine: lab/harness/cell.ts with virtual time. */
import type { Words } from '../contract.ts';
import type { CellSetup, LineWaits, MeasuredCell, ThreadTrial } from '../lab/harness/cell.ts';
import { CannotMeasure, CellFailed } from '../lab/harness/errors.ts';
import { skipSubjectNaps } from '../lab/harness/naps.ts';
import { outcomeOf } from '../lab/harness/outcome.ts';
import * as at from '../lab/harness/protocol.ts';
import { setUpInstance, setUpOwn } from '../lab/harness/set-up.ts';
import type { ThreadReport } from '../lab/harness/task.ts';
import { createRandom, type Random } from '../stats/random.ts';
import { simulatedCpus } from './cores.ts';
import { lineNamer } from './line-names.ts';
import type { SimulatedMachine } from './machine.ts';
import { type CellProgram, programOf, type Region } from './program.ts';
import { ringsOf } from './rings.ts';
import { type IsEnough, Simulation } from './simulation.ts';
import type { Trace } from './trace.ts';

/**
 * Time slices in a trial whose threads share a CPU: about as many as in a real one. With one slice each, a spin lock's
 * holder is often never preempted, and FIFO locks look unfair.
 */
const SLICES = 16;

/** Virtual time at a pair of CPUs: hundreds of handoffs, which suffice without noise. */
const MAX_STOP_MS = 0.02;

export class SimulatedCell implements MeasuredCell {
  readonly #setup: CellSetup;
  readonly #machine: SimulatedMachine;
  readonly #program: CellProgram;
  readonly #random: Random;
  readonly #trace: Trace | undefined;
  #cpus: readonly number[] = [];
  #simulation!: Simulation;
  #state = new Int32Array(0);
  #trial = 0;

  constructor(setup: CellSetup, machine: SimulatedMachine, seed: number, trace?: Trace) {
    this.#setup = setup;
    this.#machine = machine;
    this.#program = programOf(setup, trace?.operation);
    this.#trace = trace;
    this.#random = createRandom(seed);
    this.#begin(setup.cpus);
  }

  get threads(): number {
    return this.#program.threads.length;
  }

  async trial(durationMs: number, isEnough?: IsEnough): Promise<ThreadTrial[]> {
    const control = this.#words(this.#program.control);
    const own = this.#program.threads.map((thread) => this.#words(thread.own));
    for (const word of [at.STOP, at.ARRIVED, at.FINISHED, at.PRODUCING]) control[word] = 0;
    control[at.TRIAL] = ++this.#trial;
    for (const words of own) words.fill(0, at.OPS, at.NAP);
    const sharing = this.#mostPerCpu();
    // Threads that share a CPU need a turn each, or the order of turns decides the figure.
    const sliceNs = sharing > 1 ? this.#machine.profile.system.slice : 0;
    const durationNs = Math.max(durationMs * 1e6, Math.max(sharing, SLICES) * sliceNs);
    const threads = await this.#run(durationNs, sharing * sliceNs, isEnough);
    return threads.map((times, rank) => ({
      ...outcomeOf(own[rank], rank, this.#program.threads[rank].role),
      times: { ...times, cpu: BigInt(this.#cpus[rank]) },
    }));
  }

  async move(cpus: readonly number[], durationMs: number): Promise<ThreadTrial[]> {
    this.#begin(cpus);
    const { skipLeadInWord } = this.#setup.scenario.spec;
    if (skipLeadInWord === undefined) return this.trial(durationMs);
    for (const { own } of this.#program.threads) this.#words(own)[skipLeadInWord] = 1; // plain: no thread runs yet
    return this.trial(Math.min(durationMs, MAX_STOP_MS));
  }

  /** Lines of the subject and the data that it protects; those that only the scenario needs are left out. */
  lines(): readonly LineWaits[] {
    const { transfers, stalledNs } = this.#simulation.stalls;
    const words = this.#machine.profile.lineBytes / 4;
    const { instances, control } = this.#program;
    const found = new Map<string, { transfers: number; ns: number }>();
    const count = (name: string, line: number) => {
      const sum = found.get(name) ?? { transfers: 0, ns: 0 };
      found.set(name, { transfers: sum.transfers + transfers[line], ns: sum.ns + stalledNs[line] });
    };
    for (const { at: start, length } of instances) {
      const nameOf = lineNamer(this.#setup.subject.spec.layout, words, length);
      for (let line = 0; line * words < length; line++)
        if (transfers[start / words + line] > 0) count(nameOf(line), start / words + line);
    }
    const guarded = Math.floor((control.at + at.GUARDED) / words);
    if (transfers[guarded] > 0) count('protected data', guarded);
    return [...found].map(([name, sum]) => ({ name, ...sum })).sort((a, b) => b.ns - a.ns);
  }

  async close(): Promise<readonly ThreadReport[]> {
    const node = this.#setup.memory?.node;
    const memory = node === undefined ? null : { node, pages: 1, touched: 1, verified: true, reason: null };
    return this.#cpus.map(() => ({ pinned: true, verified: true, reason: null, memory }));
  }

  /** New threads, and structures in new memory. */
  #begin(cpus: readonly (number | null)[]): void {
    const { scenario, subject, params, nodes } = this.#setup;
    const { threads, instances, control, sharedWords, stateWords } = this.#program;
    const { profile, topology } = this.#machine;
    this.#cpus = cpus.map((cpu, rank) => cpu ?? topology.cpus[rank % topology.cpus.length].id);
    this.#state = new Int32Array(stateWords);
    const selves = threads.map(({ self }) => self);
    for (const instance of instances)
      setUpInstance(scenario.spec, subject.spec, this.#words(instance), {
        params,
        selves,
        nodes: nodes ?? selves.map(() => null),
      });
    if (this.#mostPerCpu() === 1)
      for (const instance of instances) skipSubjectNaps(subject.spec, this.#words(instance));
    for (const { own } of threads) setUpOwn(scenario.spec, this.#words(own), params);
    const used = [...new Set(this.#cpus)];
    const known = new Map(topology.cpus.map((cpu) => [cpu.id, cpu]));
    const home = this.#setup.memory?.node ?? known.get(used[0])?.numa;
    const places = used.flatMap((id) => known.get(id) ?? []);
    const { near, far } = profile.costs.memory;
    const isFifoLock = subject.spec.kind === 'lock' && subject.spec.fairness === 'fifo';
    // Waiters that can sleep would do so at the gate, which starts a lock convoy.
    const hasGate = isFifoLock && 'waiting' in subject.spec && subject.spec.waiting === 'spin';
    const protectedWord = scenario.spec.protectedWord?.(params);
    const protectedAt = protectedWord === undefined ? control.at + at.GUARDED : instances[0].at + protectedWord;
    this.#simulation = new Simulation({
      steadyControlAt: scenario.spec.steadyState && control.at,
      // Without a steady state, the spread of the starts may count as part of the job, so only a queue justifies it.
      startsOneByOne: scenario.spec.steadyState || isFifoLock,
      gateLineAt: hasGate ? protectedAt : undefined,
      freeLineAt: scenario.spec.rareChecks && control.at + at.GUARDED,
      profile,
      threads: threads.map(({ code, self, slots, own }, rank) => ({
        code,
        self,
        slots,
        own,
        cpu: used.indexOf(this.#cpus[rank]),
      })),
      state: this.#state,
      sharedWords,
      cpus: simulatedCpus(places, this.#machine),
      rings: ringsOf(places, profile),
      memory: places.map(({ numa }) => (numa === home ? near : far)),
      random: this.#random,
      trace: this.#trace,
    });
  }

  #mostPerCpu(): number {
    return Math.max(
      ...Map.groupBy(this.#cpus, (cpu) => cpu)
        .values()
        .map(({ length }) => length),
    );
  }

  async #run(durationNs: number, leastNs: number, isEnough?: IsEnough): ReturnType<Simulation['run']> {
    try {
      return await this.#simulation.run(durationNs, leastNs, this.#program.control.at + at.STOP, isEnough);
    } catch (cause) {
      if (cause instanceof CannotMeasure) throw cause;
      throw new CellFailed((cause as Error).message, { cause });
    }
  }

  #words({ at: from, length }: Region): Words {
    return this.#state.subarray(from, from + length);
  }
}
