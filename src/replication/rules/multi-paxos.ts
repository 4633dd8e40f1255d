/** The rules of Lamport, Paxos made simple, 2001, for each slot, with the quorums of Flexible Paxos. */
import type { Command } from '../kv.ts';
import { firstFor, monotonic, type Rule } from '../rule.ts';
import { isSameCommand, logChanges } from './_logs.ts';

interface Accepted {
  readonly ballot: number;
  readonly command: Command | null;
}

interface Disk {
  readonly promised: number;
  readonly log: readonly Accepted[];
}

interface State {
  readonly role: string;
  readonly applied: number;
}

/** The replication quorum for a number of replicas. */
type QuorumOf = (replicas: number) => number;

/** Accepting a higher ballot must raise the promise, or a lower ballot could overwrite it. */
const keepsPromise: Rule<State, Disk> = {
  name: 'a slot changes only to the promised ballot',
  source: 'Lamport 2001, P1a and §2.5',
  watch() {
    const changesOf = logChanges<Accepted>();
    return ({ name, disk }) => {
      for (const { index, now } of changesOf(disk, disk.log)) {
        if (!now) return `${name} forgot what it had accepted as entry ${index + 1}`;
        if (now.ballot !== disk.promised)
          return `${name} has promised ballot ${disk.promised}, and accepted entry ${index + 1} in ballot ${now.ballot}`;
      }
    };
  },
};

function quorumsIntersect(quorumOf: QuorumOf): Rule<State, Disk> {
  return {
    name: "a leader's promises intersect every replication quorum",
    source: 'Howard, Malkhi & Spiegelman 2016',
    watch({ replicas: { length } }) {
      const needed = length - quorumOf(length) + 1;
      /** By ballot, without its owner. */
      const promises = new Map<number, Set<string>>();
      return ({ name, state, disk: { promised }, sent }) => {
        if (sent.some(({ message }) => message.type === 'promise')) firstFor(promises, promised, new Set()).add(name);
        const count = 1 + (promises.get(promised)?.size ?? 0);
        if (state.role === 'leader' && count < needed)
          return `${name} leads ballot ${promised} with ${count} of the ${needed} promises that it needs`;
      };
    },
  };
}

function choiceIsFinal(quorumOf: QuorumOf): Rule<State, Disk> {
  return {
    name: 'only a chosen command is learned, and later ballots propose it',
    source: 'Lamport 2001, P2b and §2.3',
    watch({ replicas }) {
      const changesOf = logChanges<Accepted>();
      /** By slot and ballot. */
      const acceptors = new Map<string, Set<string>>();
      const chosen: Accepted[] = [];
      let learned = 0;
      return ({ name, state, disk }) => {
        for (const { index, now } of changesOf(disk, disk.log)) {
          if (!now) continue;
          const { size } = firstFor(acceptors, `${index} ${now.ballot}`, new Set()).add(name);
          if (size >= quorumOf(replicas.length)) chosen[index] ??= now;
          const choice = chosen[index];
          if (choice && choice.ballot <= now.ballot && !isSameCommand(choice.command, now.command))
            return `entry ${index + 1} was chosen in ballot ${choice.ballot}, and ${name} accepted another command in ballot ${now.ballot}`;
        }
        for (; learned < state.applied; learned++)
          if (!chosen[learned])
            return `${name} applied entry ${learned + 1}, which no quorum has accepted in one ballot`;
      };
    },
  };
}

export function rulesFor(quorumOf: QuorumOf): Rule<State, Disk>[] {
  return [
    monotonic('promised ballot', 'Lamport 2001, §2.2', 'disk', ({ disk }) => disk.promised),
    monotonic('number of applied commands', 'Lamport 2001, §3', 'state', ({ state }) => state.applied),
    keepsPromise,
    quorumsIntersect(quorumOf),
    choiceIsFinal(quorumOf),
  ];
}
