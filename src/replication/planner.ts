/** The ingredients of mix.ts. Times are in round trips, unless their names end in `Ms`. */
import type { Random } from '../stats/random.ts';
import type { FaultKind, PlannedFault, Trigger } from './nemesis.ts';
import type { Activity } from './observer.ts';
import type { Scenario } from './trial.ts';

const ACTIVITIES: readonly Activity[] = ['campaign', 'vote', 'lead', 'follow'];

/** The start and duration of link faults. They begin after the first election, and again for the message types seen since. */
const PERIODS = [
  [10, 30],
  [40, 60],
] as const;

/** The mean duration of a partition that the next one is meant to replace. */
const CUT = 16;

/** Each method draws its own rates and durations, and leaves out the faults that the protocol does not tolerate. */
export class Planner {
  readonly #random: Random;
  readonly #scenario: Scenario;
  readonly #tolerated: readonly FaultKind[];

  constructor(random: Random, scenario: Scenario, tolerated: readonly FaultKind[]) {
    this.#random = random;
    this.#scenario = scenario;
    this.#tolerated = tolerated;
  }

  /** Delays, duplicates and losses on all links. Those of one activity can be severe without stopping the cluster. */
  linkFaults(): PlannedFault[] {
    const plan = (kind: FaultKind, chances: readonly number[], activity?: Activity): PlannedFault[] => {
      const strength = { chance: this.#pick(chances), byMs: this.#ms(this.#pick([2, 4, 8, 24])) };
      const scope = { target: 'any', count: this.#scenario.replicas, ...(activity && { activity }) } as const;
      return PERIODS.flatMap(([at, duration]) => this.#fault(kind, at, duration, { ...strength, ...scope }));
    };
    return [
      ...this.#sometimes(0.3, () => plan('delay', [0.1, 0.3, 0.6, 1])),
      ...this.#sometimes(0.3, () => plan('duplicate', [0.3, 0.6])),
      ...this.#sometimes(0.2, () => plan('drop', [0.1, 0.3])),
      ...ACTIVITIES.flatMap((activity) => [
        ...this.#sometimes(0.25, () => plan('delay', [0.3, 0.6, 0.9], activity)),
        ...this.#sometimes(0.15, () => plan('duplicate', [0.9], activity)),
        ...this.#sometimes(0.1, () => plan('drop', [0.3, 0.6], activity)),
      ]),
    ];
  }

  /** Takes the leader away again and again, alone or with others. Replicas that resume together campaign together. */
  leaderFaults(): PlannedFault[] {
    const kind = this.#pick(['partition', 'crash', 'pause']);
    const [longest, maxCount] = [
      this.#pick([4, 12]),
      this.#pick([1, this.#scenario.replicas - 1, this.#scenario.replicas]),
    ];
    return this.#times([6, 12, 24]).flatMap((at) =>
      this.#fault(kind, at, longest * this.#random.next(), { count: 1 + this.#random.below(maxCount) }),
    );
  }

  /** Cuts off the leader now and then, which starts a series of `shortReigns`. */
  leaderCuts(): PlannedFault[] {
    return this.#times([12, 24]).flatMap((at) => this.#fault('partition', at, CUT, { isAbrupt: true, isolates: true }));
  }

  /** An operator's requests, from rare to overlapping. */
  requests(): PlannedFault[] {
    return this.#sometimes(0.4, () => this.#times([0.5, 2, 8]).flatMap((at) => this.#fault('administer', at, 0)));
  }

  clockJumps(): PlannedFault[] {
    return this.#sometimes(0.25, () =>
      this.#times([4, 12]).flatMap((at) => this.#fault('skew', at, 12, { target: this.#pick(['leader', 'any']) })),
    );
  }

  /**
   * Cuts off each new leader, alone or with others, and lets the last one return. Logs then diverge as in figure 8 of the
   * Raft paper, and so do the configurations if each leader gets an operator's request.
   */
  shortReigns(): Trigger[] {
    const [wait, half] = [this.#pick([1.5, 3]), this.#scenario.replicas >> 1];
    const shape = {
      count: this.#pick([1, half, half]),
      ...(this.#random.below(4) > 0 && ({ isolates: true } as const)),
    };
    const cut = this.#fault('partition', wait, CUT, { ...shape, isAbrupt: true });
    const request = this.#sometimes(0.5, () => this.#fault('administer', wait, 0));
    return cut.length > 0 ? [{ activity: 'lead', faults: [...request, ...cut], chance: 1 }] : [];
  }

  /** Hits replicas just after they campaign, vote, or begin to lead or to follow. A crash of no duration is a restart. */
  electionFaults(): Trigger[] {
    const plan = (activity: Activity, kinds: readonly FaultKind[], durations: readonly number[]): Trigger[] => {
      const faults = this.#fault(this.#pick(kinds), this.#pick([0, 1, 3]), this.#pick(durations));
      return faults.length > 0 ? [{ activity, faults, chance: this.#pick([0.4, 0.9]) }] : [];
    };
    return [
      ...this.#sometimes(0.4, () => plan('lead', ['partition', 'crash', 'crash while sending', 'pause'], [0, 4, 8])),
      ...this.#sometimes(0.25, () => plan('campaign', ['partition', 'crash', 'pause', 'pause'], [0, 2, 6])),
      ...this.#sometimes(0.3, () => plan('vote', ['crash'], [0])),
      ...this.#sometimes(0.15, () => plan('follow', ['crash'], [0])),
    ];
  }

  #sometimes<Item>(chance: number, plan: () => Item[]): Item[] {
    return this.#random.next() < chance ? plan() : [];
  }

  #fault(kind: FaultKind, at: number, duration: number, more: Partial<PlannedFault> = {}): PlannedFault[] {
    const fault = { kind, atMs: this.#ms(at), durationMs: this.#ms(duration), seed: this.#random.below(2 ** 32) };
    return this.#tolerated.includes(kind) ? [{ ...fault, target: 'leader', ...more }] : [];
  }

  /** Random times throughout the run, at one of these mean intervals. */
  #times(intervals: readonly number[]): number[] {
    const [times, interval] = [[] as number[], this.#pick(intervals)];
    const next = (at: number): number => at + 2 * interval * this.#random.next();
    for (let at = next(0); this.#ms(at) < this.#scenario.workload.untilMs; at = next(at)) times.push(at);
    return times;
  }

  #ms(roundTrips: number): number {
    return roundTrips * this.#scenario.roundTripMs;
  }

  #pick<const Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)];
  }
}
