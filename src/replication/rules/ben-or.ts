/** The rules of Ben-Or, Another advantage of free choice, 1983, for each slot. Odd steps report a bit, and even ones ratify it. */
import type { Command } from '../kv.ts';
import { majorityOf } from '../protocols/_log.ts';
import { firstFor, isOfType, type Rule, type Step } from '../rule.ts';
import { isSameCommand } from './_logs.ts';

interface Vote {
  readonly type: 'vote';
  readonly slot: number;
  readonly step: number;
  readonly bit: boolean | null;
  readonly command: Command | null;
}

interface Disk {
  readonly log: readonly (Command | null)[];
  readonly votes: readonly Vote[];
}

const PAPER = 'Ben-Or 1983, protocol A';

/** The votes that the replicas have sent. */
class Tally {
  /** By slot, step and sender. */
  readonly slots: Map<string, Vote>[][] = [];

  /** Returns the votes of this step. Only a sender's first one for a slot and step is counted. */
  add({ name, sent }: Step<object, Disk>): Vote[] {
    const votes = sent.map(({ message }) => message).filter((message) => isOfType<Vote>(message, 'vote'));
    for (const vote of votes) firstFor(this.at(vote.slot, vote.step), name, vote);
    return votes;
  }

  at(slot: number, step: number): Map<string, Vote> {
    this.slots[slot] ??= [];
    this.slots[slot][step] ??= new Map();
    return this.slots[slot][step];
  }

  /** The most votes for `bit` that a replica can have counted. A crash may have kept its own from being sent. */
  support(name: string, slot: number, step: number, bit: boolean): number {
    const votes = this.at(slot, step);
    return [...votes.values()].filter((vote) => vote.bit === bit).length + (votes.has(name) ? 0 : 1);
  }
}

const isRatification = (step: number): boolean => step > 0 && step % 2 === 0;

const votesAreJustified: Rule<object, Disk> = {
  name: 'a replica votes once per step, and ratifies only what a majority reported',
  source: `${PAPER}, steps 1 and 2`,
  watch({ replicas }) {
    const tally = new Tally();
    return (stepped) => {
      const { name } = stepped;
      for (const { slot, step, bit, command } of tally.add(stepped)) {
        const first = tally.at(slot, step).get(name)!;
        if (first.bit !== bit || !isSameCommand(first.command, command))
          return `${name} changed its vote in step ${step} of slot ${slot}`;
        if (isRatification(step) && bit !== null && tally.support(name, slot, step - 1, bit) < majorityOf(replicas))
          return `${name} ratified ${bit} in step ${step} of slot ${slot}`;
      }
    };
  },
};

const adoptsRatified: Rule<object, Disk> = {
  name: 'a ratified bit is adopted',
  source: `${PAPER}, step 3`,
  watch() {
    return ({ name, disk: { votes } }) => {
      for (const { slot, step, bit } of votes)
        if (isRatification(step) && bit !== null && votes[step + 1]?.bit === !bit)
          return `${name} ratified ${bit} in step ${step} of slot ${slot}, and then reported ${!bit}`;
    };
  },
};

const decisionIsRatified: Rule<object, Disk> = {
  name: 'a decision needs more ratifications than replicas may fail',
  source: `${PAPER}, step 3`,
  watch({ replicas }) {
    const maxFailures = replicas.length - majorityOf(replicas);
    const tally = new Tally();
    let slot = 0;
    return (stepped) => {
      const { name, disk } = stepped;
      if (maxFailures === 0) return; // its own ratification is enough, which it need not have sent
      tally.add(stepped);
      for (; slot < disk.log.length; slot++) {
        const bit = disk.log[slot] !== null;
        const isRatified = tally.slots[slot]?.some(
          (_, step) => isRatification(step) && tally.support(name, slot, step, bit) > maxFailures,
        );
        if (!isRatified) return `${name} decided slot ${slot} with fewer than ${maxFailures + 1}`;
      }
    };
  },
};

export const RULES: readonly Rule<object, Disk>[] = [votesAreJustified, adoptsRatified, decisionIsRatified];
