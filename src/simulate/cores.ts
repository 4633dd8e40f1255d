/** What a CPU's own instructions cost: that depends on the kind of core and on whether its other hardware threads run. */
import type { Cpu } from '../machine/types.ts';
import type { SimulatedMachine } from './machine.ts';
import type { MachineProfile } from './profile.ts';
import type { RunQueues } from './run-queues.ts';

export interface OwnCosts extends Pick<MachineProfile['costs'], 'access' | 'atomic' | 'turn' | 'pause' | 'clock'> {
  /** A step of work(). */
  readonly work: number;
}

export interface SimulatedCpu {
  /** The other hardware threads of its core: indexes among the CPUs that the threads use. */
  readonly siblings: readonly number[];
  /** By how many of them run. */
  readonly costs: readonly OwnCosts[];
}

export class Cores {
  readonly #cpus: readonly SimulatedCpu[];
  readonly #queues: RunQueues;
  /** By CPU. Every event reads them, and they change only when a CPU becomes busy or idle. */
  readonly #current: OwnCosts[];

  constructor(cpus: readonly SimulatedCpu[], queues: RunQueues) {
    this.#cpus = cpus;
    this.#queues = queues;
    this.#current = cpus.map(({ costs }) => costs[0]);
    queues.onSwitch = (cpu) => {
      for (const sibling of cpus[cpu].siblings) this.#update(sibling);
    };
  }

  /** What the CPU's own instructions cost at this moment. */
  costs(cpu: number): OwnCosts {
    return this.#current[cpu];
  }

  #update(cpu: number): void {
    const { siblings, costs } = this.#cpus[cpu];
    let running = 0;
    for (const sibling of siblings) if (this.#queues.isBusy(sibling)) running++;
    this.#current[cpu] = costs[running];
  }
}

export function simulatedCpus(used: readonly Cpu[], { profile, topology }: SimulatedMachine): readonly SimulatedCpu[] {
  return used.map(({ id, core, kind }) => {
    const siblings = used.flatMap((other, index) => (other.core === core && other.id !== id ? index : []));
    const name = kind === undefined ? undefined : topology.kinds[kind].name;
    const speed = profile.kinds?.[name as keyof typeof profile.kinds]?.speed ?? 1;
    return {
      siblings,
      costs: [1, ...siblings.map((_, others) => (others + 2) / (2 * profile.smtSpeed))].map((share) =>
        ownCosts(profile.costs, 1 / speed, share),
      ),
    };
  });
}

/**
 * @param sharing - how much longer instructions take beside those of another thread. Atomic operations, pauses and work()
 * are not slower, as they mostly wait for their own results. That is simplified: in lockhammer's data, loops of such work
 * take 7 to 49 % longer on both hardware threads of a core, the longest loops least.
 */
function ownCosts(costs: MachineProfile['costs'], slowness: number, sharing: number): OwnCosts {
  return {
    access: costs.access * slowness * sharing,
    turn: costs.turn * slowness * sharing,
    clock: costs.clock * slowness * sharing,
    atomic: costs.atomic * slowness,
    pause: costs.pause * slowness,
    work: slowness,
  };
}
