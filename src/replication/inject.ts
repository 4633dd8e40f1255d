/** Runs a network through the faults of a scenario, and aims each one when it is due. */
import type { Network } from '../net/network.ts';
import { createRandom } from '../stats/random.ts';
import { type PlannedFault, strike, type Trigger, type Victims } from './nemesis.ts';
import type { Observer, Transition } from './observer.ts';

export interface FaultPlan {
  /** In order of time. */
  readonly faults: readonly PlannedFault[];
  /** They cause further faults. */
  readonly triggers?: readonly Trigger[];
  /** The faults end early after so many messages: duplicates multiply the traffic of a protocol that answers every copy. */
  readonly maxFaultMessages?: number;
}

/** In round trips: how long a fault waits for the next leader. */
const MAX_WAIT = 12;

/**
 * Returns when the network is due to heal, at `untilMs` at the latest.
 *
 * @param onStrike - gets each fault as it begins, those of triggers too.
 */
export function injectFaults(
  network: Network,
  { faults, triggers = [], maxFaultMessages = Number.POSITIVE_INFINITY }: FaultPlan,
  untilMs: number,
  observer: Observer,
  victims: Victims,
  onStrike: (fault: PlannedFault) => void,
): void {
  const { roundTripMs } = victims;
  const armed = triggers.map((trigger) => ({ ...trigger, random: createRandom(trigger.faults[0].seed) }));
  /** Triggered faults, in order of time. */
  const due: PlannedFault[] = [];

  const isOverloaded = (): boolean => network.counts.messages > maxFaultMessages;

  function begin(fault: PlannedFault): void {
    onStrike(fault);
    for (const type of fault.activity ? observer.typesOf(fault.activity) : [undefined])
      strike(network, fault, observer.leader, victims, type);
  }

  function setOff({ node, activity }: Transition): void {
    for (const { faults, chance, random } of armed.filter((trigger) => trigger.activity === activity)) {
      if (random.next() >= chance) continue;
      // Only a fault that strikes at once catches the messages of that step.
      const share = random.below(3) === 0 ? 0 : random.next();
      for (const fault of faults) {
        const [atMs, durationMs] = [network.nowMs + share * fault.atMs, (0.5 + random.next()) * fault.durationMs];
        const count = 1 + random.below(fault.count ?? 1);
        due.push({ ...fault, node, atMs, durationMs, count, seed: random.below(2 ** 32) });
      }
      due.sort((a, b) => a.atMs - b.atMs);
    }
  }

  /** Runs one instant at a time, so that a fault can follow a step at once. */
  function runUntil(endMs: number): void {
    while (network.nowMs < endMs) {
      if (isOverloaded()) return;
      network.run(Math.min(network.nextMs, due[0]?.atMs ?? endMs, endMs));
      while (observer.transitions.length > 0) setOff(observer.transitions.shift()!);
      while (due.length > 0 && due[0].atMs <= network.nowMs) {
        begin(due.shift()!);
        network.run(network.nowMs);
      }
    }
    network.run(endMs);
  }

  for (const planned of faults) {
    if (Math.max(planned.atMs, network.nowMs) >= untilMs) break;
    runUntil(planned.atMs);
    if (planned.target === 'next leader') {
      const [last, endMs] = [observer.leader, Math.min(network.nowMs + MAX_WAIT * roundTripMs, untilMs)];
      while (observer.leader === last && network.nowMs < endMs && !isOverloaded())
        runUntil(network.nowMs + roundTripMs / 10);
      runUntil(network.nowMs + 2 * roundTripMs * (planned.seed / 2 ** 32));
    }
    if (isOverloaded()) return;
    begin(planned);
  }
  runUntil(untilMs);
}
