/** Raft's rules, from Ongaro, Consensus: Bridging Theory and Practice, 2014. The types have only the fields that they read. */
import type { Command } from '../kv.ts';
import { majorityOf } from '../protocols/_log.ts';
import { firstFor, isOfType, monotonic, type Rule, type Step } from '../rule.ts';
import { isSameCommand, logChanges } from './_logs.ts';

interface Entry {
  readonly term: number;
  readonly command?: Command;
  readonly members?: readonly string[];
}

interface Disk {
  readonly term: number;
  readonly votedFor: string | null;
  readonly log: readonly Entry[];
}

interface State {
  readonly role: string;
  readonly commitIndex: number;
  readonly followers: ReadonlyMap<string, { readonly match: number }>;
}

interface AppendResult {
  readonly type: 'append_result';
  readonly success: boolean;
  readonly index: number;
}

function membersOf({ log }: Disk): readonly string[] {
  return log.findLast(({ members }) => members)?.members ?? [];
}

/** The candidate for whom the step has voted. To ask for votes is to vote for oneself. */
function voteOf({ name, sent }: Step<State, Disk>): string | undefined {
  for (const { to, message } of sent) {
    if (message.type === 'vote') return to;
    if (message.type === 'request_vote') return name;
  }
}

const oneVote: Rule<State, Disk> = {
  name: 'a vote is stored for its whole term',
  source: 'Ongaro 2014, §3.4 and §3.8',
  watch() {
    const votes = new Map<Disk, { term: number; candidate: string }>();
    return (step) => {
      const { name, disk } = step;
      const candidate = voteOf(step);
      if (candidate && votes.get(disk)?.term !== disk.term) votes.set(disk, { term: disk.term, candidate });
      const vote = votes.get(disk);
      if (vote?.term === disk.term && disk.votedFor !== vote.candidate)
        return `${name} voted for ${vote.candidate} in term ${disk.term}, but its disk names ${disk.votedFor ?? 'nobody'}`;
    };
  },
};

const electionRestriction: Rule<State, Disk> = {
  name: 'only an up-to-date candidate gets a vote',
  source: 'Ongaro 2014, §3.6.1',
  watch() {
    /** By candidate and term: how its log ended. */
    const ends = new Map<string, { index: number; term: number }>();
    return (step) => {
      const { name, disk } = step;
      const candidate = voteOf(step);
      if (!candidate) return;
      const own = { index: disk.log.length - 1, term: disk.log.at(-1)!.term };
      const { index, term } = firstFor(ends, `${candidate} ${disk.term}`, own);
      if (term < own.term || (term === own.term && index < own.index))
        return `${name} has entry ${own.index} of term ${own.term}, and voted for ${candidate}, whose log ended with entry ${index} of term ${term}`;
    };
  },
};

const elected: Rule<State, Disk> = {
  name: 'a majority elects each leader',
  source: 'Ongaro 2014, §3.4',
  watch() {
    const votes = new Map<string, string>();
    const checkedTerms = new Set<number>();
    return (step) => {
      const { name, state, disk } = step;
      const candidate = voteOf(step);
      if (candidate) votes.set(`${name} ${disk.term}`, candidate);
      if (state.role !== 'leader' || checkedTerms.has(disk.term)) return;
      checkedTerms.add(disk.term);
      const members = membersOf(disk);
      const voters = members.filter((member) => member === name || votes.get(`${member} ${disk.term}`) === name);
      if (voters.length < majorityOf(members))
        return `${name} leads term ${disk.term} with ${voters.length} of ${members.length} votes`;
    };
  },
};

const appendOnly: Rule<State, Disk> = {
  name: 'only a follower removes entries, and only after a conflict',
  source: 'Ongaro 2014, figures 3.1 and 3.2',
  watch() {
    const changesOf = logChanges<Entry>();
    return ({ name, state, disk }) => {
      const first = changesOf(disk, disk.log).find(({ before, now }) => before && before.term !== now?.term);
      if (first && (state.role !== 'follower' || !first.now))
        return `the ${state.role} ${name} removed entry ${first.index}`;
    };
  },
};

/** By induction, it is enough to compare each entry and the term before it. */
const logMatching: Rule<State, Disk> = {
  name: 'log matching',
  source: 'Ongaro 2014, figure 3.2',
  watch() {
    const changesOf = logChanges<Entry>();
    const firsts = new Map<string, { name: string; entry: Entry; previousTerm: number | undefined }>();
    return ({ name, disk }) => {
      for (const change of changesOf(disk, disk.log)) {
        // The next entry has a new predecessor.
        for (const index of [change.index, change.index + 1].filter((at) => disk.log[at])) {
          const [entry, previousTerm] = [disk.log[index], disk.log[index - 1]?.term];
          const first = firstFor(firsts, `${index} ${entry.term}`, { name, entry, previousTerm });
          if (first.previousTerm !== previousTerm || !isSameCommand(first.entry.command, entry.command))
            return `${first.name} and ${name} stored entry ${index} of term ${entry.term} in logs that differ up to there`;
        }
      }
    };
  },
};

const matchAcknowledged: Rule<State, Disk> = {
  name: 'a match index is acknowledged in its term',
  source: 'Ongaro 2014, figure 3.1',
  watch() {
    /** By term and follower. */
    const acknowledged: Map<string, number>[] = [];
    return ({ name, state, disk: { term }, sent }) => {
      acknowledged[term] ??= new Map();
      const indexOf = (node: string): number => acknowledged[term].get(node) ?? 0;
      for (const { message } of sent)
        if (isOfType<AppendResult>(message, 'append_result') && message.success)
          acknowledged[term].set(name, Math.max(indexOf(name), message.index));
      if (state.role !== 'leader') return;
      for (const [peer, { match }] of state.followers)
        if (match > indexOf(peer))
          return `${name} has ${match} for ${peer}, which has acknowledged ${indexOf(peer)} in term ${term}`;
    };
  },
};

const matchMonotonic: Rule<State, Disk> = {
  name: 'a match index never decreases in a term',
  source: 'Ongaro 2014, figure 3.1',
  watch() {
    /** By term and follower. */
    const matches: Map<string, number>[] = [];
    return ({ name, state, disk: { term } }) => {
      if (state.role !== 'leader') return;
      matches[term] ??= new Map();
      for (const [peer, { match }] of state.followers) {
        const before = matches[term].get(peer) ?? 0;
        if (match < before) return `${name} lowered that of ${peer} from ${before} to ${match}`;
        matches[term].set(peer, match);
      }
    };
  },
};

const commitRule: Rule<State, Disk> = {
  name: 'a commit needs an entry of the current term on a majority',
  source: 'Ongaro 2014, §3.6.2',
  watch({ disks }) {
    let committed = 0;
    return ({ name, state: { commitIndex }, disk }) => {
      if (commitIndex <= committed) return;
      committed = commitIndex;
      const { term } = disk.log[committed];
      if (term !== disk.term) return `in term ${disk.term}, ${name} committed up to entry ${committed} of term ${term}`;
      const members = membersOf(disk);
      const holders = members.filter((member) => disks.get(member)?.log[committed]?.term === term);
      if (holders.length < majorityOf(members))
        return `${name} committed entry ${committed}, which is on ${holders.length} of ${members.length} members`;
    };
  },
};

const oneChange: Rule<State, Disk> = {
  name: 'membership changes one at a time',
  source: 'Ongaro 2014, §4.1, and raft-dev mailing list, July 2015',
  watch() {
    return ({ name, state: { role, commitIndex }, disk: { term, log } }) => {
      const last = log[log.length - 1];
      if (role !== 'leader' || !last.members || last.term !== term) return;
      if (log.slice(commitIndex + 1, -1).some(({ members }) => members))
        return `${name} began a change before the last one was committed`;
      if (log[commitIndex].term !== term) return `${name} began a change before its first commit in term ${term}`;
    };
  },
};

export const RULES: readonly Rule<State, Disk>[] = [
  monotonic('term', 'Ongaro 2014, §3.3', 'disk', ({ disk }) => disk.term),
  monotonic('commit index', 'Ongaro 2014, figure 3.1', 'state', ({ state }) => state.commitIndex),
  oneVote,
  electionRestriction,
  elected,
  appendOnly,
  logMatching,
  matchAcknowledged,
  matchMonotonic,
  commitRule,
  oneChange,
];
